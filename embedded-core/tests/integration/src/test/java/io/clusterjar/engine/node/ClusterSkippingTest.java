package io.clusterjar.engine.node;

import static io.clusterjar.engine.node.NodeSkippingTest.field;
import static io.clusterjar.engine.node.NodeSkippingTest.text;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies failure detection and the timestamps of the cluster bus, whether or not idle time is skipped. */
class ClusterSkippingTest {
    private static final long NODE_TIMEOUT_MS = 15_000;
    private static final int PONG_COLUMN = 5;

    private static EmbeddedCluster start(boolean skips) {
        return EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .config("cluster-node-timeout", Long.toString(NODE_TIMEOUT_MS))
                .skipIdleTime(skips)
                .startStepped(1);
    }

    private static long pongAgeMs(EmbeddedCluster cluster, ClusterNode observer, String id) {
        String line = text(observer, "CLUSTER NODES")
                .lines()
                .filter(candidate -> candidate.startsWith(id))
                .findFirst()
                .orElseThrow();
        return cluster.clock().now().toEpochMilli() - Long.parseLong(line.split(" ", -1)[PONG_COLUMN]);
    }

    private static long pings(ClusterNode node) {
        return field(node, "CLUSTER INFO", "cluster_stats_messages_ping_sent");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldShowRecentPongsOfLiveNodesAndTheLastPongOfACrashedNode(boolean skips) {
        try (EmbeddedCluster cluster = start(skips)) {
            ClusterNode observer = cluster.masters().get(0);
            ClusterNode live = cluster.masters().get(1);
            ClusterNode crashed = cluster.replicas().get(2);
            String crashedId = crashed.id();
            cluster.clock().advance(ofMinutes(1));
            crashed.crash();

            cluster.clock().advance(ofMinutes(10));

            assertThat(pongAgeMs(cluster, observer, live.id())).isBetween(0L, NODE_TIMEOUT_MS / 2 + 1000);
            assertThat(pongAgeMs(cluster, observer, crashedId)).isBetween(600_000L, 600_000 + NODE_TIMEOUT_MS);
            assertThat(observer.execute("CLUSTER", "COUNT-FAILURE-REPORTS", crashedId))
                    .isEqualTo(2L);
            assertThat(observer.suspects(live)).isFalse();
            assertThat(pings(observer) < 300).as("most pings were skipped").isEqualTo(skips);
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(booleans = {true, false})
    void shouldNotPromoteReplicaWhoseLinkWasDownDuringTheAdvance(boolean skips) {
        try (EmbeddedCluster cluster = start(skips)) {
            ClusterNode master = cluster.masters().get(0);
            ClusterNode replica = cluster.replicasOf(master).get(0);
            text(replica, "CONFIG SET cluster-replica-validity-factor 20"); // five minutes
            Fault partition = cluster.network().isolate(replica);
            cluster.clock().advance(ofMinutes(8));

            master.crash();
            partition.close();
            cluster.clock().advance(ofMinutes(2));

            assertThat(replica.seesFailed(master)).isTrue();
            assertThat(replica.isMaster()).isFalse();
        }
    }

    @Test
    void shouldSkipAgainWhenTheBlacklistEntryOfARemovedNodeHasExpired() {
        try (EmbeddedCluster cluster = start(true)) {
            cluster.removeNode(cluster.replicas().get(0));

            cluster.clock().advance(ofMinutes(60));

            List<ClusterNode> masters = cluster.masters();
            assertThat(pings(masters.get(0))).isLessThan(600);
            assertThat(field(masters.get(0), "CLUSTER INFO", "cluster_known_nodes"))
                    .isEqualTo(5);
        }
    }
}
