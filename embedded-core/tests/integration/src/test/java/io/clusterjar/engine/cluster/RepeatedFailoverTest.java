package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.engine.port.net.Ports;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Repeats crash, failover and restart on one cluster, and checks for lost data and leaks. Runs 50 cycles by default;
 * use {@code -Dclusterjar.test.cycles=1000} for a soak test.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class RepeatedFailoverTest {
    private static final int CYCLES = Integer.getInteger("clusterjar.test.cycles", 50);

    /** Allowed heap growth after the first tenth of the cycles. Covers fluctuating backlogs and buffers. */
    private static final long MAX_GROWTH_BYTES = 16L << 20;

    @Test
    @Tag("slow")
    void shouldFailOverAgainAndAgainWhenMastersCrash() {
        long slowestMs = 0;
        long startNs = System.nanoTime();
        long settledBytes = 0;
        Set<String> threadsBefore = threads();
        int[] ports;
        try (var cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).name("cycles").start()) {
            ports = cluster.nodes().stream().mapToInt(ClusterNode::port).toArray();
            int threadsOfCluster = threads().size();
            for (int i = 0; i < CYCLES; i++) {
                String key = "key" + i % 50;
                ClusterNode old = cluster.masterOf(key);
                old.execute("SET", key, "cycle " + i);
                cluster.await().replicated();
                long epoch = old.configEpoch();
                old.crash();
                long crashed = System.nanoTime();
                ClusterNode promoted =
                        cluster.await().fastForward().masterOf(key).isNot(old);
                cluster.await().fastForward().clusterOk();
                promoted.execute("SET", key, promoted.execute("GET", key) + ", kept");
                slowestMs = Math.max(slowestMs, (System.nanoTime() - crashed) / 1_000_000);
                old.restart();
                cluster.await().fastForward().node(old).isReplicaOf(promoted);
                cluster.await().fastForward().converged();

                assertThat(promoted.execute("GET", key)).isEqualTo("cycle " + i + ", kept");
                assertThat(promoted.configEpoch()).isGreaterThan(epoch);
                assertThat(cluster.masters()).hasSize(3);
                if (i == CYCLES / 10) {
                    settledBytes = usedBytes();
                }
            }
            assertThat(usedBytes() - settledBytes).as("heap grown, in bytes").isLessThan(MAX_GROWTH_BYTES);
            assertThat(threads()).hasSizeLessThanOrEqualTo(threadsOfCluster);
        }
        assertThat(threads()).isSubsetOf(threadsBefore);
        Ports.assertFree(ports);
        System.getLogger(RepeatedFailoverTest.class.getName())
                .log(
                        System.Logger.Level.DEBUG,
                        "{0} cycles in {1}, slowest fail-over {2} ms",
                        CYCLES,
                        Duration.ofNanos(System.nanoTime() - startNs),
                        slowestMs);
    }

    private static long usedBytes() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /** Returns the live threads of this deployment. */
    private static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains("cycles"))
                .map(thread -> thread.getName() + "/" + thread.threadId())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
