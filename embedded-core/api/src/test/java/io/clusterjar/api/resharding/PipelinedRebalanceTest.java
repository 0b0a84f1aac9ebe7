package io.clusterjar.api.resharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LocalClient;
import io.clusterjar.ReshardProgress;
import io.clusterjar.SlotRange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code rebalance()} in real time, where several slots migrate at once. */
class PipelinedRebalanceTest {
    /** Includes a slot with more keys than one MIGRATE command takes. The tag belongs to slot 866. */
    private static final List<String> KEYS = IntStream.range(0, 1250)
            .mapToObj(i -> i < 250 ? "{hello}" + i : "key" + i)
            .toList();

    private static EmbeddedCluster startFilled() {
        EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).start();
        try (LocalClient client = cluster.client()) {
            KEYS.forEach(client::incr);
        }
        return cluster;
    }

    private static void assertBalanced(EmbeddedCluster cluster, int expectedValue) {
        assertThat(cluster.masters())
                .extracting(master ->
                        master.slots().stream().mapToInt(SlotRange::count).sum())
                .containsOnly(4096);
        assertThat(cluster.masters())
                .allSatisfy(master -> assertThat(nodesOf(master)).doesNotContain("["));
        try (LocalClient client = cluster.client()) {
            assertThat(KEYS).extracting(client::get).containsOnly(Integer.toString(expectedValue));
        }
        assertThat(cluster.masters().stream().mapToLong(ClusterNode::keyCount).sum())
                .isEqualTo(KEYS.size());
    }

    private static String nodesOf(ClusterNode node) {
        return String.valueOf(node.execute("CLUSTER", "NODES"));
    }

    @Tag("slow")
    @Test
    void shouldLoseNoWriteWhenAClientWritesMeanwhile() {
        try (EmbeddedCluster cluster = startFilled();
                LocalClient client = cluster.client()) {
            ClusterNode added = cluster.addMaster();
            CompletableFuture<ReshardProgress> rebalance = CompletableFuture.supplyAsync(cluster::rebalance);
            int value = 1;
            do {
                KEYS.forEach(client::incr);
                value++;
            } while (!rebalance.isDone());

            assertThat(rebalance.join()).isEqualTo(new ReshardProgress(4096, 4096, added.keyCount()));
            assertBalanced(cluster, value);
        }
    }

    @Tag("slow")
    @Test
    void shouldLeaveOneSlotOpenAndResumeWhenTheTargetRejectsKeys() {
        try (EmbeddedCluster cluster = startFilled()) {
            ClusterNode added = cluster.addMaster();
            added.execute("CONFIG", "SET", "maxmemory", "1");

            assertThatThrownBy(cluster::rebalance)
                    .hasMessageContaining("node-1 cannot migrate keys to node-4")
                    .hasMessageContaining("OOM");
            assertThat(nodesOf(cluster.node(0))).containsOnlyOnce("->-");
            assertThat(nodesOf(added)).containsOnlyOnce("-<-");

            added.execute("CONFIG", "SET", "maxmemory", "0");
            cluster.rebalance();
            assertBalanced(cluster, 1);
        }
    }

    @Test
    void shouldInformEveryMasterWhenBroadcastsAreLost() {
        try (EmbeddedCluster cluster = startFilled()) {
            ClusterNode added = cluster.addMaster();
            cluster.node(2).execute("DEBUG", "DROP-CLUSTER-PACKET-FILTER", "1"); // drops every PONG
            cluster.rebalance();

            String ranges = " 0-1364 5461-6826 10923-12287";
            assertThat(added.slots()).hasSize(3);
            assertThat(cluster.masters())
                    .allSatisfy(master -> assertThat(nodesOf(master)).contains(ranges));
        }
    }
}
