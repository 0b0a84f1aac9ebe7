package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.core.EngineFixture.Client;
import org.junit.jupiter.api.Test;

class BlockedClientsTest {
    private static final String TAKEN = "*2\\r\\n$1\\r\\nk\\r\\n$1\\r\\n1\\r\\n";

    private final EngineFixture fixture = new EngineFixture();
    private final Client first = fixture.client();
    private final Client second = fixture.client();
    private final Client writer = fixture.client();

    @Test
    void shouldServeClientsInFifoOrder() {
        first.send("T.TAKE k 0");
        second.send("T.TAKE k 0");
        assertThat(fixture.engine().blockedClients().count()).isEqualTo(2);
        assertThat(writer.call("SET k 1")).isEqualTo("+OK\\r\\n");
        assertThat(first.replies()).isEqualTo(TAKEN);
        assertThat(second.replies()).isEmpty();
        writer.call("SET k 1");
        assertThat(second.replies()).isEqualTo(TAKEN);
        assertThat(fixture.engine().blockedClients().blockingKeys()).isZero();
    }

    @Test
    void shouldServeOnlyWhenTheTransactionHasEnded() {
        first.send("T.TAKE k 0");
        writer.call("MULTI");
        writer.call("SET k 1");
        writer.call("T.DEL k");
        writer.call("EXEC");
        assertThat(first.replies()).isEmpty();
        writer.call("MULTI");
        writer.call("SET k 0");
        writer.call("SET k 1");
        writer.call("EXEC");
        assertThat(first.replies()).isEqualTo(TAKEN);
    }

    @Test
    void shouldPropagateTheServedCallAfterTheWrite() {
        EngineFixture.Recorder recorder = fixture.record();
        first.send("T.TAKE other k 0");
        writer.call("SET k 1");
        assertThat(recorder.propagated).containsExactly("0:SET k 1", "0:DEL k");
    }

    @Test
    void shouldStayBlockedWhenKeyExpiresBeforeItIsServed() {
        EngineFixture.Recorder recorder = fixture.record();
        first.send("T.TAKE k 1000");
        long atMs = fixture.wallMs() + 100;
        writer.call("MULTI");
        writer.call("SET k 1");
        writer.call("T.PEXPIREAT k " + atMs);
        writer.call("T.SLEEP 200");
        writer.call("EXEC");
        assertThat(first.replies()).isEmpty();
        assertThat(recorder.propagated)
                .containsExactly("-1:MULTI", "0:SET k 1", "0:T.PEXPIREAT k " + atMs, "-1:EXEC", "0:DEL k");
        fixture.advance(799);
        assertThat(first.replies()).isEmpty();
        fixture.advance(1);
        assertThat(first.replies()).isEqualTo("*-1\\r\\n");
    }

    @Test
    void shouldTimeOutAndRunPipelinedCommands() {
        first.raw(EngineFixture.request("T.TAKE k 500")
                + EngineFixture.request("SET x 1")
                + EngineFixture.request("GET x"));
        fixture.advance(499);
        assertThat(first.replies()).isEmpty();
        first.send("T.PING");
        fixture.advance(1);
        assertThat(first.replies()).isEqualTo("*-1\\r\\n+OK\\r\\n$1\\r\\n1\\r\\n+PONG\\r\\n");
    }

    @Test
    void shouldRemoveBlockedClientWhenItDisconnects() {
        first.send("T.TAKE k 0");
        first.disconnect();
        second.send("T.TAKE k 0");
        writer.call("SET k 1");
        assertThat(second.replies()).isEqualTo(TAKEN);
    }

    @Test
    void shouldUnblockOnRequest() {
        first.send("T.TAKE k 0");
        second.send("T.TAKE k 0");
        assertThat(fixture.engine().blockedClients().unblock(first.connection(), false))
                .isTrue();
        assertThat(fixture.engine().blockedClients().unblock(second.connection(), true))
                .isTrue();
        assertThat(fixture.engine().blockedClients().unblock(writer.connection(), true))
                .isFalse();
        fixture.engine().endIteration();
        assertThat(first.replies()).isEqualTo("*-1\\r\\n");
        assertThat(second.replies()).isEqualTo("-UNBLOCKED client unblocked via CLIENT UNBLOCK\\r\\n");
    }

    @Test
    void shouldDisconnectBlockedClientsWhenRoleChanges() {
        first.send("T.TAKE k 0");
        fixture.engine().blockedClients().onRoleChanged();
        fixture.engine().endIteration();
        assertThat(first.replies())
                .isEqualTo("-UNBLOCKED force unblock from blocking operation, instance state changed "
                        + "(master -> replica?)\\r\\n");
        assertThat(first.isOpen()).isFalse();
    }

    @Test
    void shouldCheckBlockedClientsForRedirectsEverySecond() {
        first.send("T.TAKE k 0");
        fixture.engine().role().attachRedirects(new Redirects() {
            @Override
            public Rejection check(Request request) {
                return Rejection.redirect("MOVED 1 127.0.0.1:7001");
            }

            @Override
            public String checkBlocked(Connection client) {
                return "CLUSTERDOWN The cluster is down";
            }
        });
        assertThat(second.call("GET k")).isEqualTo("-MOVED 1 127.0.0.1:7001\\r\\n");
        assertThat(second.call("T.PING")).isEqualTo("+PONG\\r\\n");
        fixture.advance(1_100);
        assertThat(first.replies()).isEqualTo("-CLUSTERDOWN The cluster is down\\r\\n");
        assertThat(first.isOpen()).isTrue();
    }

    @Test
    void shouldResumeOrTimeOutParkedClient() {
        first.raw(EngineFixture.request("T.PARK 100") + EngineFixture.request("T.PING"));
        second.send("T.PARK 0");
        fixture.advance(100);
        assertThat(first.replies()).isEqualTo("+LATE\\r\\n+PONG\\r\\n");
        fixture.engine().blockedClients().resume(second.connection(), reply -> reply.integer(7));
        fixture.engine().endIteration();
        assertThat(second.replies()).isEqualTo(":7\\r\\n");
    }

    /** Redis 7.2 re-executes the whole command. In older versions the first key written wins. */
    @Test
    void shouldServeKeysInArgumentOrder() {
        first.send("T.TAKE x k 0");
        writer.call("MULTI");
        writer.call("SET k 2");
        writer.call("SET x 1");
        writer.call("EXEC");
        assertThat(first.replies()).isEqualTo("*2\\r\\n$1\\r\\nx\\r\\n$1\\r\\n1\\r\\n");
    }

    @Test
    void shouldPublishKeyspaceNotifications() {
        java.util.List<String> events = new java.util.ArrayList<>();
        fixture.engine().dataset().notifications().setPublisher((channel, message) -> {
            events.add(new String(channel) + " " + new String(message));
            return 1;
        });
        writer.call("SET k 1");
        fixture.config().set("notify-keyspace-events", "KEg$xmn");
        writer.call("SET k 1");
        writer.call("SET n 1");
        writer.call("GET missing");
        writer.call("T.PEXPIREAT k " + fixture.wallMs());
        fixture.advance(1);
        writer.call("GET k");
        assertThat(events)
                .containsExactly(
                        "__keyspace@0__:k set", "__keyevent@0__:set k",
                        "__keyspace@0__:n new", "__keyevent@0__:new n",
                        "__keyspace@0__:n set", "__keyevent@0__:set n",
                        "__keyspace@0__:missing keymiss", "__keyevent@0__:keymiss missing",
                        "__keyspace@0__:k expire", "__keyevent@0__:expire k",
                        "__keyspace@0__:k expired", "__keyevent@0__:expired k",
                        "__keyspace@0__:k keymiss", "__keyevent@0__:keymiss k");
    }
}
