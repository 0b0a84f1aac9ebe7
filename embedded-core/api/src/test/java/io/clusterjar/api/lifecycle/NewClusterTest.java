package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a new cluster starts in the steady state of a long-running one. */
class NewClusterTest {
    private static final int NODES = 30;
    private static final Duration HALF_TIMEOUT = Duration.ofMillis(7_500);

    private static long sent(ClusterNode node) {
        return String.valueOf(node.execute("CLUSTER", "INFO"))
                .lines()
                .filter(line -> line.startsWith("cluster_stats_messages_sent:"))
                .mapToLong(line ->
                        Long.parseLong(line.substring(line.indexOf(':') + 1).strip()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldStartWithoutHandshakesAndSpreadItsPings() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(NODES / 2)
                .replicas(1)
                .nodeTimeout(HALF_TIMEOUT.multipliedBy(2))
                .startStepped(3)) {
            assertThat(cluster.nodes()).allMatch(ClusterNode::isClusterOk).allMatch(node -> sent(node) == 0);

            List<Long> perSecond = new ArrayList<>();
            long before = 0;
            for (int second = 0; second < 30; second++) {
                cluster.clock().advance(Duration.ofSeconds(1));
                long now =
                        cluster.nodes().stream().mapToLong(NewClusterTest::sent).sum();
                perSecond.add(now - before);
                before = now;
            }
            // After simultaneous handshakes, all nodes would ping each other in the same second, every 7.5 seconds.
            assertThat(Collections.max(perSecond)).isLessThan(NODES * (NODES - 1L));
            assertThat(perSecond).allMatch(packets -> packets >= NODES);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {60L * 24 * 3600 * 1000, Long.MAX_VALUE})
    void shouldWorkWithAVeryLongNodeTimeout(long nodeTimeoutMs) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .nodeTimeout(Duration.ofMillis(nodeTimeoutMs))
                .startStepped(3)) {
            ClusterNode replica = cluster.addReplica(cluster.node(0));
            cluster.clock().advance(Duration.ofMinutes(1));
            assertThat(cluster.isConverged()).isTrue();
            assertThat(replica.isLinkedTo(cluster.node(0))).isTrue();
        }
    }

    @Test
    void shouldDetectACrashRightAfterTheStart() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(3)) {
            ClusterNode master = cluster.masterOfSlot(0);
            master.crash();

            assertThat(cluster.clock()
                            .advanceUntil(
                                    () -> cluster.masterOfSlot(0) != master,
                                    HALF_TIMEOUT.multipliedBy(3).plusSeconds(3)))
                    .isTrue();
        }
    }
}
