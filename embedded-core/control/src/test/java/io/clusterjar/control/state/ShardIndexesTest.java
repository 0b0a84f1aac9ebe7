package io.clusterjar.control.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.NodeSnapshot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShardIndexesTest {
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1);
    private final ShardIndexes shards = new ShardIndexes();

    @AfterEach
    void close() {
        cluster.close();
    }

    private List<Integer> indexesOf(ClusterNode... nodes) {
        Map<ClusterNode, NodeSnapshot> snapshots = new LinkedHashMap<>();
        cluster.nodes().forEach(node -> snapshots.put(node, node.snapshot()));
        Map<ClusterNode, Integer> indexes =
                shards.assign(snapshots, cluster.timeline().generation());
        return List.of(nodes).stream().map(indexes::get).toList();
    }

    @Test
    void shouldGroupBothMastersWhenFirstSeenDuringSplitBrain() {
        ClusterNode master = cluster.masterOf("b");
        ClusterNode replica = cluster.replicaOf("b");
        cluster.network().isolate(master);
        cluster.await().masterOf("b").isNot(master);

        assertThat(indexesOf(master, replica, cluster.node(1), cluster.node(2))).containsExactly(0, 0, 1, 2);
    }

    @Test
    void shouldGroupBothMastersWhenFirstSeenAfterCrashAndFailover() {
        ClusterNode master = cluster.masterOf("b");
        ClusterNode replica = cluster.replicaOf("b");
        master.crash();
        cluster.await().masterOf("b").isNot(master);

        assertThat(indexesOf(master, replica, cluster.node(1), cluster.node(2))).containsExactly(0, 0, 1, 2);
    }

    @Test
    void shouldMoveReplicaWhenItFollowsAnotherMaster() {
        ClusterNode replica = cluster.replicaOf("b");
        assertThat(indexesOf(replica)).containsExactly(0);

        replica.execute("CLUSTER", "REPLICATE", cluster.node(2).id());

        assertThat(indexesOf(cluster.node(0), replica)).containsExactly(0, 2);
    }

    @Test
    void shouldKeepIndexWhenMasterRestartsWithoutData() {
        indexesOf();

        cluster.node(1).restartWithoutData();

        assertThat(indexesOf(cluster.node(0), cluster.node(1), cluster.node(2))).containsExactly(0, 1, 2);
    }
}
