package io.clusterjar.api.faults;

import static io.clusterjar.RequestPattern.anyRequest;
import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Journal;
import io.clusterjar.Moment;
import io.clusterjar.NodeState;
import io.clusterjar.RequestFault;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Request faults for the commands and subcommands that the node does not have. */
class UnknownCommandFaultsTest {
    private static final String SUBCOMMAND = "CLIENT MAINT_NOTIFICATIONS";
    private static final String UNKNOWN = "-ERR unknown subcommand";

    private final EmbeddedRedis redis =
            EmbeddedRedis.builder().version(ServerVersion.REDIS_7_2).startStepped(1);
    private RespClient client;

    @BeforeEach
    void connect() throws IOException {
        Socket socket = redis.clientView("shop").socket();
        socket.connect(new InetSocketAddress(redis.node(0).host(), redis.port()));
        client = new RespClient(socket);
    }

    @AfterEach
    void close() {
        client.close();
        redis.close();
    }

    private String call(String request) {
        return client.call(request.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {SUBCOMMAND, "client capa", "COMMANDLOG GET", "JSON.DEBUG MEMORY", "HEXPIRE"})
    void shouldAnswerWhenAClientOrScriptSendsTheStubbedCommand(String name) {
        RequestFault stub = redis.when(command(name)).answerOk();

        assertThat(call(name + " on")).isEqualTo("+OK\r\n");
        assertThat(call("EVAL return(redis.call(unpack(ARGV))) 0 " + name)).isEqualTo("+OK\r\n");
        assertThat(stub.matched()).isEqualTo(2);
    }

    @Test
    void shouldNotMatchWhenTheSubcommandIsAnotherOne() {
        RequestFault stub = redis.when(command(SUBCOMMAND)).answerOk();

        assertThat(call("CLIENT CAPA MAINT_NOTIFICATIONS")).startsWith(UNKNOWN);
        assertThat(call("CLIENT")).startsWith("-ERR wrong number");
        assertThat(call("CLIENT ID")).startsWith(":");
        assertThat(stub.matched()).isZero();
    }

    @Test
    void shouldDelayAndRejectWhenTheSubcommandIsUnknown() {
        redis.when(command(SUBCOMMAND)).delay(Duration.ofSeconds(3));
        redis.when(command(SUBCOMMAND).with("on")).answerError("ERR not today");
        Instant start = redis.clock().now();

        assertThat(call(SUBCOMMAND + " ON")).isEqualTo("-ERR not today\r\n");
        assertThat(redis.clock().now()).isAfterOrEqualTo(start.plusSeconds(3));
    }

    @ParameterizedTest
    @EnumSource
    void shouldDropTheConnectionAtAnyMomentWhenTheSubcommandIsUnknown(Moment moment) {
        RequestFault fault = redis.when(command(SUBCOMMAND)).dropConnection(moment);

        assertDisconnects(moment);
        assertThat(fault.matched()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void shouldCrashTheNodeAtAnyMomentWhenTheSubcommandIsUnknown(Moment moment) {
        redis.when(command(SUBCOMMAND)).crashNode(moment);

        assertDisconnects(moment);
        assertThat(redis.node(0).state()).isNotEqualTo(NodeState.RUNNING);
    }

    private void assertDisconnects(Moment moment) {
        if (moment == Moment.AFTER_REPLY) {
            assertThat(call(SUBCOMMAND)).startsWith(UNKNOWN);
        }
        assertThatThrownBy(() -> call(SUBCOMMAND)).isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void shouldRunALaterActionOnlyWhenItsPatternNamesTheUnknownCommand() {
        List<String> ran = new ArrayList<>();
        redis.when(anyRequest()).run(Moment.BEFORE_REPLY, () -> ran.add("any"));
        for (String name : List.of("CLIENT", SUBCOMMAND, "HEXPIRE")) {
            redis.when(command(name)).run(Moment.BEFORE_REPLY, () -> ran.add(name));
        }

        call(SUBCOMMAND);
        call("HEXPIRE h");

        assertThat(ran).containsExactly(SUBCOMMAND, "HEXPIRE");
    }

    @Test
    void shouldCountInTheJournalWhenTheSubcommandIsUnknown() {
        try (Journal journal = redis.journal()) {
            call(SUBCOMMAND + " ON");
            call("CLIENT CAPA redirect");

            assertThat(journal.requests(command(SUBCOMMAND))).hasSize(1);
        }
    }
}
