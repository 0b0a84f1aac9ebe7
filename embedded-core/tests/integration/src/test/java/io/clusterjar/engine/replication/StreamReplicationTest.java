package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.RealRedis;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies that stream entries, radix tree nodes, consumer groups and pending entries replicate between embedded nodes
 * and {@code redis-server}.
 *
 * <p>Three things are not compared, because Redis 7.2 does not fully replicate them: {@code entries-read} (only with
 * {@code NOACK}), consumers that received no entry, and reads of a consumer's history.
 */
class StreamReplicationTest {
    private static final String[] OPTIONS = {"--enable-debug-command", "yes", "--repl-diskless-sync-delay", "0"};

    private static void assertSame(ServerProbe replica, ServerProbe master) {
        replica.awaitInSyncWith(master);
        assertThat(replica.data()).isEqualTo(master.data());
        assertThat(streams(replica)).isEqualTo(streams(master));
    }

    /** Describes all streams, without idle times. */
    private static String streams(ServerProbe peer) {
        StringBuilder all = new StringBuilder();
        for (String key : RandomStreamWrites.keys()) {
            all.append(peer.call("XINFO STREAM " + key)).append(peer.call("XRANGE " + key + " - +"));
            for (String group : new String[] {"g", "h"}) {
                all.append(peer.call("XPENDING " + key + " " + group));
                String pending = peer.call("XPENDING " + key + " " + group + " - + 1000");
                all.append(pending.replaceAll(":\\d+\r\n(:\\d+\r\n)", "$1"));
            }
            String groups = peer.call("XINFO GROUPS " + key);
            all.append(groups.replaceAll("(?s)consumers\r\n:\\d+", "")
                    .replaceAll("(?s)entries-read\r\n[^\r]*\r\n\\$3\r\nlag\r\n[^\r]*", ""));
        }
        return all.toString();
    }

    @Test
    void shouldHoldTheSameStreamsWhenRedisIsTheMaster() {
        try (RealRedis redis = RealRedis.start(OPTIONS);
                EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                ServerProbe master = new ServerProbe(redis.port());
                ServerProbe replica = new ServerProbe(embedded.port())) {
            RandomStreamWrites writes = new RandomStreamWrites(1);
            writes.send(master.client(), 500);
            replica.call("REPLICAOF 127.0.0.1 " + redis.port());
            assertSame(replica, master);
            for (int i = 0; i < 4; i++) {
                writes.send(master.client(), 400);
                assertSame(replica, master);
            }
        }
    }

    @Test
    void shouldGiveRedisTheSameStreamsWhenItIsTheReplica() throws IOException {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder()
                        .config("repl-diskless-sync-delay", "0")
                        .start();
                RealRedis redis = RealRedis.start("--enable-debug-command", "yes");
                ServerProbe master = new ServerProbe(embedded.port());
                ServerProbe replica = new ServerProbe(redis.port())) {
            replica.call("REPLICAOF 127.0.0.1 " + embedded.port());
            replica.awaitInSyncWith(master);
            RandomStreamWrites writes = new RandomStreamWrites(2);
            for (int i = 0; i < 4; i++) {
                writes.send(master.client(), 500);
                assertSame(replica, master);
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldHoldTheSameStreamsWhenBothAreEmbedded() {
        try (EmbeddedRedis first = EmbeddedRedis.builder()
                        .config("repl-diskless-sync-delay", "0")
                        .start();
                EmbeddedRedis second = EmbeddedRedis.builder().start();
                ServerProbe master = new ServerProbe(first.port());
                ServerProbe replica = new ServerProbe(second.port())) {
            RandomStreamWrites writes = new RandomStreamWrites(3);
            writes.send(master.client(), 500);
            replica.call("REPLICAOF 127.0.0.1 " + first.port());
            assertSame(replica, master);
            for (int i = 0; i < 4; i++) {
                writes.send(master.client(), 500);
                assertSame(replica, master);
            }
        }
    }
}
