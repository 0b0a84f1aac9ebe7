package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.core.EngineFixture.Client;
import io.clusterjar.engine.notification.KeyEvents;
import io.clusterjar.engine.notification.KeyListener;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.testing.RespText;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EngineTest {
    private final EngineFixture fixture = new EngineFixture();
    private final Client client = fixture.client();

    @Test
    void shouldRunPipelinedCommandsInOneIteration() {
        client.raw(EngineFixture.request("SET k v") + EngineFixture.request("get k") + "PING\r\nT.PING\r\n");
        assertThat(client.replies())
                .isEqualTo("+OK\\r\\n$1\\r\\nv\\r\\n-ERR unknown command 'PING', with args beginning with: "
                        + "\\r\\n+PONG\\r\\n");
    }

    @Test
    void shouldNameUnknownCommandsAndWrongArities() {
        assertThat(client.call("foo bar baz"))
                .isEqualTo("-ERR unknown command 'foo', with args beginning with: 'bar' 'baz' \\r\\n");
        assertThat(client.call("GET")).isEqualTo("-ERR wrong number of arguments for 'get' command\\r\\n");
        assertThat(client.call("T.BOX")).isEqualTo("-ERR wrong number of arguments for 't.box' command\\r\\n");
        assertThat(client.call("T.BOX what")).isEqualTo("-ERR unknown subcommand 'what'. Try T.BOX HELP.\\r\\n");
        assertThat(client.call("t.Box GET")).isEqualTo("-ERR wrong number of arguments for 't.box|get' command\\r\\n");
        assertThat(client.call("T.BOX get 1")).isEqualTo("+t.box|get\\r\\n");
    }

    @Test
    void shouldCloseOnProtocolErrorOrHttpRequest() {
        client.raw("*1\r\nx\r\n");
        assertThat(client.replies()).isEqualTo("-ERR Protocol error: expected '$', got 'x'\\r\\n");
        assertThat(client.isOpen()).isFalse();
        Client browser = fixture.client();
        browser.raw("POST / HTTP/1.1\r\nHost: x\r\n");
        assertThat(browser.replies()).isEmpty();
        assertThat(browser.isOpen()).isFalse();
        assertThat(fixture.engine().connections().all()).isEmpty();
    }

    @Test
    void shouldRejectClientWhenMaxclientsIsReached() {
        EngineFixture small = new EngineFixture(List.of("maxclients=1"));
        Client first = small.client();
        Client second = small.client();
        assertThat(second.replies()).isEqualTo("-ERR max number of clients reached\\r\\n");
        assertThat(second.isOpen()).isFalse();
        first.disconnect();
        assertThat(small.client().call("T.PING")).isEqualTo("+PONG\\r\\n");
        assertThat(small.engine().env().stats().rejectedConnections).isEqualTo(1);
    }

    @Test
    void shouldRequireAuthenticationWhenPasswordIsSet() {
        EngineFixture secured = new EngineFixture(List.of("requirepass=secret"));
        Client unauthenticated = secured.client();
        assertThat(unauthenticated.call("GET k")).isEqualTo("-NOAUTH Authentication required.\\r\\n");
        assertThat(unauthenticated.call("EXEC"))
                .isEqualTo("-EXECABORT Transaction discarded because of: NOAUTH Authentication required.\\r\\n");
        assertThat(unauthenticated.call("T.AUTH secret")).isEqualTo("+OK\\r\\n");
        assertThat(unauthenticated.call("GET k")).isEqualTo("$-1\\r\\n");
    }

    @Test
    void shouldAcceptLongRequestsWhenPasswordIsRemoved() {
        EngineFixture secured = new EngineFixture(List.of("requirepass=secret"));
        Client unauthenticated = secured.client();
        secured.config().set("requirepass", "");
        assertThat(unauthenticated.call("MSET a 1 b 2 c 3 d 4 e 5 f 6")).isEqualTo("+OK\\r\\n");
    }

    @Test
    void shouldSuppressRepliesWhenOffOrSkipped() {
        assertThat(client.call("T.MUTE off")).isEmpty();
        assertThat(client.call("T.PING")).isEmpty();
        assertThat(client.call("nonsense")).isEmpty();
        assertThat(client.call("T.MUTE on")).isEqualTo("+OK\\r\\n");
        assertThat(client.call("T.MUTE skip")).isEmpty();
        assertThat(client.call("T.PING")).isEmpty();
        assertThat(client.call("T.PING")).isEqualTo("+PONG\\r\\n");
    }

    @Test
    void shouldCountCallsErrorsAndRejections() {
        client.call("SET k v");
        client.call("INCR k");
        client.call("GET");
        client.call("GET k");
        client.call("GET missing");
        Command get = fixture.engine().commands().find("get");
        Command incr = fixture.engine().commands().find("INCR");
        assertThat(get).isNotNull();
        assertThat(get.calls()).isEqualTo(2);
        assertThat(get.rejectedCalls()).isEqualTo(1);
        assertThat(incr).isNotNull();
        assertThat(incr.failedCalls()).isEqualTo(1);
        assertThat(fixture.engine().env().stats().errorsByCode()).containsOnlyKeys("ERR");
        assertThat(fixture.engine().env().stats().keyspaceHits).isEqualTo(1);
        assertThat(fixture.engine().env().stats().keyspaceMisses).isEqualTo(1);
    }

    // ---- expiry

    @Test
    void shouldDeleteAndPropagateAnExpiredKeyWhenItIsLookedUp() {
        EngineFixture.Recorder recorder = fixture.record();
        fixture.engine().expiry().setActive(false);
        client.call("SET k v");
        client.call("T.PEXPIREAT k " + (fixture.wallMs() + 10));
        fixture.advance(10);
        assertThat(client.call("GET k")).isEqualTo("$1\\r\\nv\\r\\n");
        fixture.advance(1);
        recorder.propagated.clear();
        assertThat(client.call("GET k")).isEqualTo("$-1\\r\\n");
        assertThat(recorder.propagated).containsExactly("0:DEL k");
        assertThat(fixture.engine().env().stats().expiredKeys).isEqualTo(1);
        assertThat(fixture.engine().dataset().database(0).size()).isZero();
    }

    @Test
    void shouldExpireKeysActively() {
        EngineFixture.Recorder recorder = fixture.record();
        for (int i = 0; i < 500; i++) {
            client.call("SET k" + i + " v");
            client.call("T.PEXPIREAT k" + i + " " + (fixture.wallMs() + 50));
        }
        client.call("SET stays v");
        recorder.propagated.clear();
        fixture.advance(2_000);
        assertThat(fixture.engine().dataset().database(0).size()).isEqualTo(1);
        assertThat(recorder.propagated).hasSize(500).allMatch(fed -> fed.startsWith("0:DEL k"));
    }

    @Test
    void shouldOnlyHideExpiredKeysOnAReplica() {
        EngineFixture.Recorder recorder = fixture.record();
        client.call("SET k v");
        client.call("T.PEXPIREAT k " + (fixture.wallMs() + 10));
        recorder.replica = true;
        fixture.engine().conditions().refresh();
        recorder.propagated.clear();
        fixture.advance(2_000);
        assertThat(client.call("GET k")).isEqualTo("$-1\\r\\n");
        assertThat(fixture.engine().dataset().database(0).size()).isEqualTo(1);
        Connection master = fixture.engine().clients().openMaster(fixture.client());
        byte[] append = EngineFixture.request("APPEND k w").getBytes();
        master.feed(append, 0, append.length);
        assertThat(fixture.engine().dataset().database(0).find("k".getBytes())).isNotNull();
        assertThat(master.appliedBytes()).isEqualTo(append.length);
        assertThat(recorder.propagated).isEmpty();
    }

    // ---- node state

    @Test
    void shouldRefuseWritesByRoleAndReplicas() {
        EngineFixture.Recorder recorder = fixture.record();
        recorder.goodReplicaCount = 0;
        assertThat(client.call("SET k v")).isEqualTo("+OK\\r\\n");
        fixture.config().set("min-replicas-to-write", "1");
        assertThat(client.call("SET k v")).isEqualTo("-NOREPLICAS Not enough good replicas to write.\\r\\n");
        assertThat(client.call("GET k")).isEqualTo("$1\\r\\nv\\r\\n");
        recorder.replica = true;
        fixture.engine().conditions().refresh();
        assertThat(client.call("SET k v")).isEqualTo("-READONLY You can't write against a read only replica.\\r\\n");
        recorder.linkUp = false;
        fixture.config().set("replica-serve-stale-data", "no");
        assertThat(client.call("GET k"))
                .isEqualTo("-MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.\\r\\n");
        assertThat(client.call("T.PING")).isEqualTo("+PONG\\r\\n");
        recorder.linkUp = true;
        recorder.loading = true;
        fixture.engine().conditions().refresh();
        assertThat(client.call("GET k")).isEqualTo("-LOADING Redis is loading the dataset in memory\\r\\n");
    }

    @Test
    void shouldHoldWritesDuringAPause() {
        fixture.engine().execution().pauses().begin(Pauses.Purpose.CLIENT_COMMAND, 1000, Pauses.Mode.WRITE);
        assertThat(client.call("GET k")).isEqualTo("$-1\\r\\n");
        client.raw(EngineFixture.request("SET k v") + EngineFixture.request("GET k"));
        assertThat(client.replies()).isEmpty();
        assertThat(client.connection().isBlocked()).isTrue();
        assertThat(fixture.engine().blockedClients().count()).isOne();
        fixture.advance(999);
        assertThat(client.replies()).isEmpty();
        fixture.advance(1);
        assertThat(client.replies()).isEqualTo("+OK\\r\\n$1\\r\\nv\\r\\n");
    }

    /** Monitors see commands delayed by {@code MIGRATE} but, as in Redis, not those postponed by a pause. */
    @Test
    void shouldShowMonitorsCommandsDelayedByMigrate() {
        Client monitor = fixture.client();
        monitor.connection().setMonitor(true);
        for (Pauses.Purpose purpose : List.of(Pauses.Purpose.MIGRATE, Pauses.Purpose.CLIENT_COMMAND)) {
            fixture.engine().execution().pauses().begin(purpose, 1000, Pauses.Mode.WRITE);
            client.send("SET k " + purpose);
            fixture.advance(1000);
            assertThat(client.replies()).isEqualTo("+OK\\r\\n");
        }
        assertThat(monitor.replies()).containsOnlyOnce("\"k\" \"MIGRATE\"").doesNotContain("CLIENT_COMMAND");
    }

    @Test
    void shouldResumePausedClientsWhenUnpaused() {
        fixture.engine().execution().pauses().begin(Pauses.Purpose.FAILOVER, 1_000_000, Pauses.Mode.ALL);
        assertThat(client.call("T.PING")).isEmpty();
        fixture.engine().execution().pauses().end(Pauses.Purpose.FAILOVER);
        fixture.engine().endIteration();
        assertThat(client.replies()).isEqualTo("+PONG\\r\\n");
    }

    @Test
    void shouldPropagateSeveralCommandsAsOneTransaction() {
        EngineFixture.Recorder recorder = fixture.record();
        client.call("T.TWO a b");
        client.call("GET a");
        client.call("T.DB 3");
        client.call("SET c 3");
        assertThat(recorder.propagated).containsExactly("-1:MULTI", "0:SET a 1", "0:SET b 2", "-1:EXEC", "3:SET c 3");
        assertThat(client.connection().lastWriteOffset()).isEqualTo(5);
    }

    @Test
    void shouldCloseAClientThatDoesNotReadItsReplies() {
        fixture.config().set("client-output-buffer-limit", "normal 1000 0 0");
        client.call("SET k " + "x".repeat(600));
        client.call("SET long " + "x".repeat(16 * 1024)); // fills the static reply buffer, which is not counted
        client.stall(true);
        client.send("GET long");
        client.send("GET k");
        assertThat(client.isOpen()).isTrue();
        client.send("GET k");
        assertThat(client.isOpen()).isFalse();
        assertThat(client.wasReset()).isFalse();
        assertThat(fixture.engine().connections().all()).isEmpty();
    }

    @Test
    void shouldApplyLowerOutputLimitWhenUnauthenticated() {
        fixture.config().set("requirepass", "secret");
        Client unauthenticated = fixture.client();
        unauthenticated.stall(true);
        client.stall(true); // connected before a password was required
        unauthenticated.raw(
                EngineFixture.request("GET k").repeat(500)); // 34 bytes per reply; the first 16 KB are not counted
        assertThat(unauthenticated.isOpen()).isTrue();
        unauthenticated.raw(EngineFixture.request("GET k").repeat(20));
        assertThat(unauthenticated.isOpen()).isFalse();
        client.raw(EngineFixture.request("T.PING").repeat(5000));
        assertThat(client.isOpen()).isTrue();
    }

    @Test
    void shouldCloseIdleClientsButNotBlockedOnes() {
        fixture.config().set("timeout", "5");
        Client waiting = fixture.client();
        waiting.send("T.TAKE k 0");
        fixture.advance(4_000);
        assertThat(client.isOpen()).isTrue();
        fixture.advance(3_000);
        assertThat(client.isOpen()).isFalse();
        assertThat(waiting.isOpen()).isTrue();
    }

    @Test
    void shouldKeepOneTimerWhenIdle() {
        for (int i = 0; i < 50; i++) {
            fixture.client().send("T.TAKE k " + (1000 + i));
        }
        assertThat(fixture.pendingTimers()).isEqualTo(2);
        fixture.advance(5_000);
        assertThat(fixture.pendingTimers()).isEqualTo(1);
        fixture.engine().close();
        assertThat(fixture.pendingTimers()).isZero();
    }

    @Test
    void shouldAllocateNothingForAGet() {
        client.call("SET k v");
        byte[] request = EngineFixture.request("GET k").repeat(100).getBytes();
        com.sun.management.ThreadMXBean memory =
                (com.sun.management.ThreadMXBean) java.lang.management.ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 20; round++) {
            long before = memory.getCurrentThreadAllocatedBytes();
            client.connection().onData(client, request, 0, request.length);
            least = Math.min(least, memory.getCurrentThreadAllocatedBytes() - before);
            fixture.engine().endIteration();
        }
        assertThat(least / 100).isLessThan(8);
    }

    @Test
    void shouldPropagateToActiveSinksOnAReplica() {
        EngineFixture.Recorder replicas = fixture.record();
        List<String> log = new ArrayList<>();
        fixture.engine().dataset().propagation().add(new PropagationSink() {
            @Override
            public void feed(int database, Args args) {
                log.add(database + ":" + RespText.line(args.toArray()));
            }

            @Override
            public void relay(byte[] bytes, int offset, int length) {
                log.add(length + " bytes as they came");
            }

            @Override
            public void endIteration() {
                log.add("written, replies out: " + !client.replies().isEmpty());
            }
        });
        client.send("SET k v");
        replicas.replica = true;
        fixture.engine().conditions().refresh();
        Connection master = fixture.engine().clients().openMaster(fixture.client());
        log.clear();
        byte[] set = EngineFixture.request("SET m 1").getBytes();
        master.feed(set, 0, set.length);
        fixture.engine().dataset().propagation().relay(set, 0, set.length);
        fixture.engine().endIteration();

        assertThat(replicas.propagated).containsExactly("0:SET k v");
        assertThat(log).containsExactly("0:SET m 1", set.length + " bytes as they came", "written, replies out: false");
    }

    @Test
    void shouldNotifyKeyListenerOnlyWhileEnabled() {
        List<String> events = new ArrayList<>();
        KeyEvents.ListenerHandle subscription = fixture.engine()
                .dataset()
                .keyEvents()
                .add(new KeyListener() {
                    @Override
                    public void onChanged(Database db, byte[] key) {
                        events.add(db.index() + ":" + new String(key));
                    }

                    @Override
                    public void endIteration() {
                        events.add("end");
                    }
                });
        client.call("SET before 1");
        subscription.setEnabled(true);
        client.call("SET k 1");
        client.call("GET k");
        subscription.setEnabled(false);
        client.call("SET after 1");
        assertThat(events).containsExactly("0:k", "end", "end");
    }

    @Test
    void shouldRunNestedCommandsWithSeparateCaller() {
        EngineFixture.Recorder recorder = fixture.record();
        assertThat(client.call("T.WITHIN 3 SET k v")).isEqualTo("$5\\r\\n+OK\\r\\n\\r\\n");
        assertThat(client.call("T.WITHIN 3 GET none")).isEqualTo("$3\\r\\n_\\r\\n\\r\\n");
        assertThat(client.call("GET k")).isEqualTo("$-1\\r\\n");
        assertThat(recorder.propagated).containsExactly("3:SET k v");
    }

    @Test
    void shouldClearAskingAfterNextCommandOrTransaction() {
        boolean[] asking = new boolean[1];
        fixture.engine().role().attachRedirects(new Redirects() {
            @Override
            public @org.jspecify.annotations.Nullable Rejection check(Request request) {
                asking[0] = request.session().asking();
                return null;
            }

            @Override
            public @org.jspecify.annotations.Nullable String checkBlocked(Connection client) {
                return null;
            }
        });
        client.call("ASKING");
        client.call("GET k");
        assertThat(asking[0]).isTrue();
        client.call("GET k");
        assertThat(asking[0]).isFalse();
        client.call("ASKING");
        client.call("MULTI");
        client.call("GET k");
        assertThat(asking[0]).isTrue();
        client.call("EXEC");
        assertThat(asking[0]).isTrue();
        client.call("GET k");
        assertThat(asking[0]).isFalse();
    }

    private static int bufferBytes(Connection connection) {
        return connection.queryBufferCapacity() + connection.out().buffer().length;
    }

    /** Connection pools can hold thousands of idle clients. */
    @Test
    void shouldShrinkBuffersWhenClientIsIdle() {
        String request = EngineFixture.request("SET k " + "x".repeat(40_000));
        client.raw(request.substring(0, 30_000));
        client.raw(request.substring(30_000));
        client.call("GET k");
        assertThat(bufferBytes(client.connection())).isGreaterThan(60_000);
        fixture.advance(4000);
        assertThat(bufferBytes(client.connection())).isLessThan(2000);
        assertThat(client.call("STRLEN k")).isEqualTo(":40000\\r\\n");
    }

    @Test
    void shouldCloseTheLargestClientsUntilTheOthersFit() {
        EngineFixture limited = new EngineFixture(List.of("maxmemory-clients=600kb"));
        List<EngineFixture.Client> clients = new ArrayList<>();
        for (int i = 1; i <= 4; i++) {
            clients.add(limited.client());
            clients.get(i - 1).call("MULTI");
            clients.get(i - 1).call("SET k " + "x".repeat(i * 50_000));
        }
        assertThat(clients).allMatch(EngineFixture.Client::isOpen);
        clients.get(0).raw(EngineFixture.request("SET k " + "x".repeat(250_000)).substring(0, 249_000));
        assertThat(clients).extracting(EngineFixture.Client::isOpen).containsExactly(false, true, true, true);
        clients.get(1).call("SET k " + "x".repeat(350_000));
        assertThat(clients).extracting(EngineFixture.Client::isOpen).containsExactly(false, false, true, true);
    }

    @Test
    void shouldSpreadLargeOutputOverSeveralIterations() {
        client.call("SET k " + "x".repeat(1 << 20));
        client.raw(EngineFixture.request("GET k").repeat(40));
        int first = client.take().length;
        assertThat(first).isLessThan(20 << 20);
        int all = first;
        for (int turn = 0; turn < 4; turn++) {
            fixture.advance(0);
            all += client.take().length;
        }
        assertThat(all).isGreaterThan(40 << 20);
    }
}
