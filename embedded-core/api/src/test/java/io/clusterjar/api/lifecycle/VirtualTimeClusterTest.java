package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LocalClient;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.node.RedisNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class VirtualTimeClusterTest {
    private static final Comparator<RedisNode> BY_IDENTITY = (a, b) -> a == b ? 0 : 1;

    @Test
    void shouldFailOverInVirtualTimeWhenAMasterCrashes() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(7)) {
            try (LocalClient client = cluster.client()) {
                client.set("cart:42", "apple");
                cluster.await().replicated();
                ClusterNode old = cluster.masterOf("cart:42");

                old.crash();
                ClusterNode promoted = cluster.await().masterOf("cart:42").isNot(old);
                cluster.await().clusterOk();

                assertThat(client.get("cart:42")).isEqualTo("apple");
                old.restart();
                cluster.await().node(old).isReplicaOf(promoted);
                cluster.clock().advance(Duration.ofHours(1));
                cluster.await().converged();
            }
        }
    }

    @Test
    void shouldUseNodeNamesInDescriptions() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1)) {
            cluster.node(3).execute("CLUSTER", "FAILOVER");
            cluster.clock().advance(Duration.ofSeconds(3));
            cluster.node("node-2").crash();
            cluster.await()
                    .until(
                            "node-1 suspects node-2",
                            () -> cluster.recentEvents().stream()
                                    .anyMatch(line -> line.endsWith("node-1: suspects node-2")));
            String suspected = cluster.describe();
            cluster.clock().advance(Duration.ofSeconds(30));

            assertThat(suspected).containsPattern("node-1 \\S+ running .* (suspects|failed) node-2\n");
            assertThat(cluster.describe()).containsPattern("node-1 \\S+ running .* failed node-2\n");
            assertThat(cluster.recentEvents())
                    .anyMatch(line -> line.endsWith("node-1: suspects node-2"))
                    .anyMatch(line -> line.contains(": votes for node-5, epoch "))
                    .anyMatch(line -> line.endsWith("node-1: manual failover: paused for node-4"))
                    .filteredOn(line -> !line.contains(": started on "))
                    .noneMatch(line -> line.contains("127.0.0.1"));
        }
    }

    /** Clients read from the replicas that {@code CLUSTER SLOTS} lists. */
    @Test
    void shouldNotListAFailedReplicaWhenThereIsOnlyOneMaster() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(1).replicas(1).startStepped(7)) {
            ClusterNode master = cluster.node(0);
            ClusterNode replica = cluster.node(1);
            cluster.await().replicated();
            replica.crash();
            cluster.clock().advance(Duration.ofMinutes(1));

            assertThat(master.seesFailed(replica)).isTrue();
            assertThat(String.valueOf(master.execute("CLUSTER", "SLOTS")))
                    .contains(master.id())
                    .doesNotContain(replica.id());
            assertThat(String.valueOf(master.execute("CLUSTER", "INFO"))).contains("cluster_state:ok");

            replica.restart();
            cluster.await().converged();
            cluster.await().replicated();
            assertThat(String.valueOf(master.execute("CLUSTER", "SLOTS"))).contains(replica.id());
        }
    }

    @Test
    void shouldRestoreTheInitialStateWhenReset() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(3).replicas(1).startStepped(7);
                LocalClient client = cluster.client()) {
            client.set("cart:42", "apple");
            ClusterNode old = cluster.masterOf("cart:42");
            old.crash();
            cluster.await().masterOf("cart:42").isNot(old);

            cluster.reset();

            assertThat(cluster.masterOf("cart:42")).isSameAs(old);
            assertThat(client.get("cart:42")).isNull();
        }
    }

    @Test
    void shouldKeepNodesAndLetNoTimePassWhenResetWithNothingBroken() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(7)) {
            RedisNode[] instances = runningInstances(cluster);
            Instant start = cluster.clock().now();

            for (int i = 0; i < 20; i++) {
                cluster.reset();
            }

            assertThat(runningInstances(cluster))
                    .usingElementComparator(BY_IDENTITY)
                    .isEqualTo(instances);
            assertThat(cluster.clock().now()).isEqualTo(start); // The reset waits for no timer.
        }
    }

    private static RedisNode[] runningInstances(EmbeddedCluster cluster) {
        return cluster.nodes().stream()
                .map(node -> Handles.server(node).managedNode().redisNode())
                .toArray(RedisNode[]::new);
    }

    @Test
    void shouldRefuseAnotherThreadWhenTimeIsVirtual() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).startStepped(7)) {
            AtomicReference<Throwable> refused = new AtomicReference<>();
            Thread otherThread = new Thread(() -> refused.set(catchThrowable(cluster::masters)));
            otherThread.start();
            otherThread.join();

            assertThat(refused.get())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("is not part of the simulation");
        }
    }

    @Test
    void shouldSupportClientViews() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).startStepped(7)) {
            ClientView view = cluster.clientView("z1").placeWith(cluster.node(0));

            assertThat(view.addresses()).isEqualTo(cluster.addresses());
        }
    }
}
