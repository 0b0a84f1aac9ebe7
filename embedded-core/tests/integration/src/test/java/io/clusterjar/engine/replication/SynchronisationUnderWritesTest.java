package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.RealRedis;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a full synchronisation that spans several event-loop iterations while clients modify the keys. */
class SynchronisationUnderWritesTest {
    private static final int KEYS = 50_000;

    /** Writes until {@code stopped} is set, and returns the number of rounds. */
    private static int write(int port, AtomicBoolean stopped) {
        try (ServerProbe writer = new ServerProbe(port)) {
            RandomWrites writes = new RandomWrites(port);
            int count = 0;
            for (; !stopped.get(); count++) {
                writer.call("APPEND key:" + count * 7919 % KEYS + " x");
                writer.call("DEL key:" + count * 104_729 % KEYS);
                writes.send(writer.client(), 2);
            }
            return count;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"disabled", "swapdb"})
    void shouldBeTheSameAsTheirMaster(String load) throws Exception {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        AtomicBoolean stopped = new AtomicBoolean();
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                EmbeddedRedis second = EmbeddedRedis.builder()
                        .config("repl-diskless-load", load)
                        .start();
                RealRedis third = RealRedis.start("--enable-debug-command", "yes", "--repl-diskless-load", load);
                ServerProbe master = new ServerProbe(embedded.port());
                ServerProbe embeddedReplica = new ServerProbe(second.port());
                ServerProbe redisReplica = new ServerProbe(third.port())) {
            master.call("DEBUG POPULATE " + KEYS + " key 50");
            Future<Integer> written = pool.submit(() -> write(embedded.port(), stopped));
            for (ServerProbe replica : List.of(embeddedReplica, redisReplica)) {
                replica.call("REPLICAOF 127.0.0.1 " + embedded.port());
            }
            for (ServerProbe replica : List.of(embeddedReplica, redisReplica)) {
                replica.await(
                        "link up", () -> replica.info("master_link_status").equals("up"));
            }
            stopped.set(true);
            assertThat(written.get()).isPositive();
            for (ServerProbe replica : List.of(embeddedReplica, redisReplica)) {
                replica.awaitInSyncWith(master);
                assertThat(replica.call("DEBUG DIGEST")).isEqualTo(master.call("DEBUG DIGEST"));
            }
        } finally {
            stopped.set(true);
            pool.shutdown();
        }
    }

    @Tag("slow")
    @Test
    void shouldResyncPartiallyWhenTheLinkBreaksDuringLoading() {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                EmbeddedRedis second = EmbeddedRedis.builder().start();
                ServerProbe master = new ServerProbe(embedded.port());
                ServerProbe replica = new ServerProbe(second.port())) {
            master.call("DEBUG POPULATE " + KEYS + " key 50");
            replica.call("REPLICAOF 127.0.0.1 " + embedded.port());
            replica.await(
                    "it loads, or has loaded",
                    () -> !replica.info("loading").equals("0")
                            || replica.info("master_link_status").equals("up"));
            master.call("CLIENT KILL TYPE replica");
            master.call("SET after 1");

            replica.awaitInSyncWith(master);

            assertThat(replica.call("DEBUG DIGEST")).isEqualTo(master.call("DEBUG DIGEST"));
            assertThat(master.number("sync_full")).isEqualTo(1);
        }
    }
}
