package io.clusterjar.api.resharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeState;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.SlotRange;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests adding nodes to a running cluster and removing them. */
class AddRemoveNodesTest {
    private static final int KEYS = 300;

    private static void fill(EmbeddedCluster cluster) {
        try (LocalClient client = cluster.client()) {
            for (int i = 0; i < KEYS; i++) {
                client.set("key" + i, "value" + i);
            }
        }
    }

    private static void check(EmbeddedCluster cluster) {
        try (LocalClient client = cluster.client()) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(client.get("key" + i)).isEqualTo("value" + i);
            }
        }
        assertThat(cluster.masters().stream().mapToLong(ClusterNode::keyCount).sum())
                .isEqualTo(KEYS);
    }

    private static int slots(ClusterNode node) {
        return node.slots().stream().mapToInt(SlotRange::count).sum();
    }

    @Test
    void shouldAdvertiseANewReplicaImmediately() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(1).startStepped(1)) {
            ClusterNode master = cluster.node(0);
            ClusterNode first = cluster.addMaster();
            first.execute("CLUSTER", "REPLICATE", master.id()); // The manual way, which has to wait for a ping.
            cluster.await().until("it follows", () -> first.isLinkedTo(master));

            Instant startNs = cluster.clock().now();
            ClusterNode second = cluster.addReplica(master);
            cluster.await().replicated();
            assertThat(Duration.between(startNs, cluster.clock().now())).isLessThan(Duration.ofSeconds(5));
            assertThat(String.valueOf(master.execute("CLUSTER", "SLOTS"))).contains(first.id(), second.id());
        }
    }

    @Test
    void shouldKeepDataWhenMastersAreAddedAndRemoved() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).start()) {
            fill(cluster);
            ClusterNode master = cluster.addMaster();
            assertThat(master.name()).isEqualTo("node-7");
            assertThat(master.index()).isEqualTo(6);
            assertThat(slots(master)).isZero();
            assertThat(cluster.isConverged()).isTrue();

            ClusterNode replica = cluster.addReplica(master);
            assertThat(replica.isLinkedTo(master)).isTrue();
            assertThat(String.valueOf(cluster.node(0).execute("CLUSTER", "NODES")))
                    .contains(master.id(), replica.id());

            assertThat(cluster.rebalance().slots()).isEqualTo(4096);
            assertThat(cluster.masters()).extracting(AddRemoveNodesTest::slots).containsOnly(4096);
            check(cluster);

            ClusterNode removed = cluster.node(0);
            ClusterNode orphan = cluster.replicasOf(removed).get(0);
            cluster.removeNode(removed);
            cluster.await().converged();
            assertThat(cluster.nodes()).hasSize(7).doesNotContain(removed).contains(orphan);
            assertThat(removed.state()).isEqualTo(NodeState.DOWN);
            assertThat(removed.index()).isEqualTo(-1);
            assertThat(orphan.master()).isPresent();
            assertThat(String.valueOf(cluster.node(0).execute("CLUSTER", "NODES")))
                    .doesNotContain(removed.id());
            assertThatThrownBy(removed::restart).hasMessageContaining("was removed from");
            check(cluster);

            cluster.reset();
            assertThat(cluster.nodes()).hasSize(6).startsWith(removed).doesNotContain(master, replica);
            assertThat(slots(removed)).isEqualTo(5461);
            assertThat(master.state()).isEqualTo(NodeState.DOWN);
        }
    }

    @Test
    void shouldAddAndRemoveAMasterWhileTheClockIsFrozen() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(2).start()) {
            cluster.clock().freeze();
            ClusterNode master = cluster.addMaster();
            assertThatThrownBy(() -> cluster.addReplica(master))
                    .hasMessageStartingWith("Cannot synchronise a replica while the clock is frozen");
            cluster.reshard(100).to(master);
            cluster.removeNode(master);
            cluster.clock().unfreeze();
            cluster.await().converged();
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepKeysWhenAnImportingNodeIsRemoved(@TempDir Path directory) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .directory(directory)
                .config("appendonly", "yes")
                .config("appendfsync", "always")
                .start()) {
            fill(cluster);
            ClusterNode removed = cluster.node(1);
            Resharding held = cluster.reshard(300).from(cluster.node(0)).to(removed, ReshardStep.ALL_MOVED);
            assertThat(held.keysMoved()).isPositive();
            AtomicBoolean done = new AtomicBoolean();
            CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
                while (!done.get()) {
                    fill(cluster); // Keeps replies waiting for fsync almost all the time.
                }
            });
            cluster.removeNode(removed);
            done.set(true);
            writing.exceptionally(lost -> null).join(); // The last reply may be lost with the node.
            cluster.await().converged();
            check(cluster);
        }
    }

    @Test
    void shouldFailOverAnAddedMaster() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(7)) {
            fill(cluster);
            ClusterNode master = cluster.addMaster();
            ClusterNode replica = cluster.addReplica(master);
            cluster.rebalance();
            cluster.await().converged();
            int slot = master.slots().get(0).first();
            master.crash();
            assertThat(cluster.await().fastForward().masterOfSlot(slot).isNot(master))
                    .isSameAs(replica);
            cluster.await().fastForward().clusterOk();
            check(cluster);
            master.restart();
            cluster.await().fastForward().node(master).isReplicaOf(replica);
        }
    }

    @Test
    void shouldKeepTheTakeoverOfANewReplica() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).startStepped(1)) {
            ClusterNode old = cluster.node(2); // It has the highest epoch.
            ClusterNode replica = cluster.addReplica(old);
            replica.execute("CLUSTER", "FAILOVER", "TAKEOVER");
            assertThat(String.valueOf(replica.execute("CLUSTER", "INFO"))).contains("cluster_my_epoch:4\r\n");
            replica.execute("SET", "foo", "bar");
            cluster.clock().advance(Duration.ofSeconds(20));
            assertThat(cluster.masterOf("foo")).isSameAs(replica);
            assertThat(replica.execute("GET", "foo")).isEqualTo("bar");
            assertThat(old.master()).contains(replica);
        }
    }

    @Test
    void shouldAssignOtherBusPortsWhenClusterPortIsSet() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(1)
                .config("cluster-port", "17000")
                .startStepped(1)) {
            ClusterNode second = cluster.addMaster();
            assertThat(cluster.addReplica(second).isLinkedTo(second)).isTrue();
        }
    }

    @Test
    void shouldLetANewReplicaSeeTheClusterAsItsMasterDoes() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1)) {
            cluster.network().isolate(cluster.node(0));
            cluster.clock().advance(Duration.ofSeconds(40)); // Its replica is promoted meanwhile.
            ClusterNode replica = cluster.addReplica(cluster.node(1));
            assertThat(String.valueOf(replica.execute("CLUSTER", "INFO"))).contains("cluster_state:ok");
        }
    }

    @Test
    void shouldRebalanceByWeight() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).startStepped(1)) {
            ClusterNode first = cluster.node(0);
            cluster.rebalance(Map.of(first, 2.0), progress -> {});
            assertThat(cluster.nodes()).extracting(AddRemoveNodesTest::slots).containsExactly(8192, 4096, 4096);
            assertThatThrownBy(() -> cluster.rebalance(Map.of(first, -1.0), progress -> {}))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("weight=-1.0");
        }
    }

    @Test
    void shouldNotRemoveANodeWhoseSlotsCannotMove() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(2).startStepped(1)) {
            ClusterNode dead = cluster.node(0);
            dead.crash();
            assertThatThrownBy(() -> cluster.removeNode(dead))
                    .isInstanceOf(ClusterjarException.class)
                    .hasMessageContaining("still owns or imports slots");
            assertThatThrownBy(() -> cluster.removeNode(cluster.node(1)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("is the last master");
        }
    }

    @Tag("slow")
    @Test
    void shouldHaveTheSameNodesWhenItsDirectoryIsOpenedAgain(@TempDir Path directory) {
        EmbeddedClusterBuilder builder =
                EmbeddedCluster.builder().masters(3).directory(directory).config("save", "3600 1");
        List<String> ids;
        try (EmbeddedCluster cluster = builder.start()) {
            fill(cluster);
            cluster.addMaster();
            cluster.rebalance();
            cluster.removeNode(cluster.node(1));
            cluster.await().converged();
            ids = cluster.nodes().stream().map(ClusterNode::id).toList();
        }
        try (EmbeddedCluster cluster = builder.start()) {
            assertThat(cluster.nodes()).extracting(ClusterNode::name).containsExactly("node-1", "node-3", "node-4");
            assertThat(cluster.nodes()).extracting(ClusterNode::id).isEqualTo(ids);
            check(cluster);
            cluster.reset();
            assertThat(cluster.nodes()).extracting(ClusterNode::name).containsExactly("node-1", "node-2", "node-3");
        }
    }
}
