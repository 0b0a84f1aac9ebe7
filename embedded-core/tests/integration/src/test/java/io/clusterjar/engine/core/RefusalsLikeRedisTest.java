package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares which requests each version accepts in the states that refuse some. Error texts are ignored, because they
 * can differ, and so can the choice between two applicable errors.
 */
@Tag("slow")
@BesideRedis(
        servers = {
            RealServer.REDIS_7_2,
            RealServer.REDIS_7_4,
            RealServer.REDIS_8_8,
            RealServer.VALKEY_8_1,
            RealServer.VALKEY_9_1
        })
class RefusalsLikeRedisTest {
    /** Reads, writes that need memory, writes that need none, and commands without keys. */
    private static final List<String> COMMANDS = List.of(
            "GET k",
            "EXISTS k",
            "PFCOUNT missing",
            "SET k v",
            "RPUSH list v",
            "DEL missing",
            "EXPIRE missing 100",
            "LPOP list",
            "PING",
            "ECHO text",
            "SELECT 0",
            "PUBLISH other text",
            "CLIENT SETNAME name",
            "CONFIG SET maxmemory-samples 5");

    /** The requests that run a command from a script. The command follows as their arguments. */
    private static final List<String> SCRIPTS = List.of(
            "EVAL \"return redis.call(unpack(ARGV))\" 0",
            "EVAL_RO \"return redis.call(unpack(ARGV))\" 0",
            "EVAL \"redis.call('DEL', 'missing') return redis.call(unpack(ARGV))\" 0",
            "EVAL \"#!lua\\nreturn redis.call(unpack(ARGV))\" 0",
            "EVAL \"#!lua flags=allow-oom\\nreturn redis.call(unpack(ARGV))\" 0",
            "EVAL \"#!lua flags=no-writes,allow-stale\\nreturn redis.call(unpack(ARGV))\" 0",
            "FCALL plain 0",
            "FCALL allow_oom 0",
            "FCALL_RO no_writes 0");

    private static final String LIBRARY = """
            #!lua name=lib
            local function call(keys, args) return redis.call(unpack(args)) end
            redis.register_function('plain', call)
            redis.register_function{function_name='allow_oom', callback=call, flags={'allow-oom'}}
            redis.register_function{function_name='no_writes', callback=call, flags={'no-writes'}}
            """;

    /** A state, with the error that {@code SET} gets in it and the parameters that it needs. */
    enum State {
        FULL("-OOM", "maxmemory 1"),
        TOO_FEW_REPLICAS("-NOREPLICAS", "min-replicas-to-write 1"),
        REPLICA("-READONLY", "replica-read-only yes"),
        STALE_REPLICA("-READONLY", "replica-serve-stale-data no"),
        FULL_WRITABLE_REPLICA("-OOM", "replica-read-only no replica-ignore-maxmemory no maxmemory 1"),
        NO_PERMISSION("-NOPERM", ""),
        FAILED_SAVE("-MISCONF", "save \"3600 1\""),
        SUBSCRIBER("-ERR Can't execute", ""),
        NO_LOGIN("-NOAUTH", "requirepass secret"),
        BUSY_SCRIPT("-BUSY", "busy-reply-threshold 1");

        final String error;
        final String parameters;

        State(String error, String parameters) {
            this.error = error;
            this.parameters = parameters;
        }
    }

    @AutoClose
    private final RealRedis real;

    @AutoClose
    private final EmbeddedRedis embedded;

    /** Starts new servers for each test, so that no state needs to be undone. */
    RefusalsLikeRedisTest(RealRedis shared) {
        real = RealRedis.start(shared.server());
        embedded = EmbeddedRedis.builder()
                .version(ServerVersion.valueOf(shared.server().profileName()))
                .start();
    }

    @ParameterizedTest
    @EnumSource
    void shouldAcceptTheSameRequests(State state) throws IOException {
        if (state == State.FAILED_SAVE) {
            embedded.node(0).disk().full();
            Files.createDirectory(real.directory().resolve("dump.rdb"));
        }
        assertSame(transcript(embedded.port(), state), transcript(real.port(), state));
    }

    @Test
    void shouldAcceptTheSameRequestsWhenTheNodeFillsDuringATransaction() throws IOException {
        assertSame(fillDuringTransactions(embedded.port()), fillDuringTransactions(real.port()));
    }

    private static void assertSame(List<String> actual, List<String> expected) {
        assertThat(actual.stream().filter(line -> !expected.contains(line)))
                .containsExactlyElementsOf(
                        expected.stream().filter(line -> !actual.contains(line)).toList());
    }

    private List<String> transcript(int port, State state) throws IOException {
        try (RespClient admin = connect(port)) {
            load(admin);
            if (!state.parameters.isEmpty()) {
                require(admin, "CONFIG SET " + state.parameters);
            }
            try (RespClient client = connect(port)) {
                enter(state, admin, client);
                embedded.await()
                        .untilAsserted(() -> assertThat(call(client, "SET k v")).startsWith(state.error));
                List<String> lines = new ArrayList<>();
                for (String request : requests()) {
                    lines.add(run(client, request));
                    lines.add(run(client, "MULTI", request, "EXEC"));
                }
                return lines;
            }
        }
    }

    private static void enter(State state, RespClient admin, RespClient client) {
        switch (state) {
            case FULL, TOO_FEW_REPLICAS, NO_LOGIN -> {}
            case REPLICA, STALE_REPLICA, FULL_WRITABLE_REPLICA ->
                require(admin, "REPLICAOF 127.0.0.1 " + FreePorts.next());
            case NO_PERMISSION -> {
                require(admin, "ACL SETUSER reader on >secret ~* +@all -@write -@admin");
                require(client, "AUTH reader secret");
            }
            case FAILED_SAVE -> require(admin, "BGSAVE");
            case SUBSCRIBER -> require(client, "SUBSCRIBE news");
            case BUSY_SCRIPT -> admin.send(RespText.splitArgs("EVAL \"while true do end\" 0"));
        }
    }

    private static List<String> fillDuringTransactions(int port) throws IOException {
        try (RespClient admin = connect(port);
                RespClient client = connect(port)) {
            load(admin);
            List<String> lines = new ArrayList<>();
            for (String request : requests()) {
                for (String[] rest : new String[][] {{"EXEC"}, {"GET k", "EXEC"}}) {
                    require(admin, "CONFIG SET maxmemory 0");
                    String queued = run(client, "MULTI", request);
                    require(admin, "CONFIG SET maxmemory 1");
                    lines.add(queued + run(client, rest));
                }
            }
            return lines;
        }
    }

    private static List<String> requests() {
        List<String> requests = new ArrayList<>(COMMANDS);
        SCRIPTS.forEach(script -> COMMANDS.forEach(command -> requests.add(script + " " + command)));
        return requests;
    }

    private static void load(RespClient admin) {
        require(admin, "SET k v");
        assertThat(admin.call("FUNCTION", "LOAD", LIBRARY)).startsWith("$");
    }

    /** Returns the requests with their replies, in which each error is replaced with one word. */
    private static String run(RespClient client, String... requests) {
        StringBuilder line = new StringBuilder();
        for (String request : requests) {
            String reply = call(client, request).replaceAll("(?m)^-.*", "refused");
            line.append(request).append(" -> ").append(reply.replace("\r\n", " "));
        }
        return line.toString();
    }

    private static void require(RespClient client, String request) {
        assertThat(call(client, request)).as(request).doesNotStartWith("-");
    }

    private static String call(RespClient client, String request) {
        return Bytes.text(client.call(RespText.splitArgs(request)));
    }

    private static RespClient connect(int port) throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
    }
}
