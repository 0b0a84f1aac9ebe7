package io.clusterjar.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers the invariant violations that no injected bug triggers, by creating the invalid states directly. */
class InvariantDetectionTest {
    private final Path directory;
    private final EmbeddedCluster cluster;
    private final TestScene scene;

    InvariantDetectionTest(@TempDir Path directory) {
        this.directory = directory;
        cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .directory(directory)
                .startStepped(1);
        scene = new TestScene(cluster);
    }

    /** A scene that exposes its listener, so that a test can send fake cluster events. */
    private record TestScene(EmbeddedCluster cluster, Map<Class<?>, Object> objects) implements Scene {
        TestScene(EmbeddedCluster cluster) {
            this(cluster, new LinkedHashMap<>());
        }

        @Override
        public RedisDeployment deployment() {
            return cluster;
        }

        @Override
        public long nowMs() {
            return cluster.clock().now().toEpochMilli();
        }

        @Override
        public <T> T shared(Class<T> kind, Supplier<T> factory) {
            return kind.cast(objects.computeIfAbsent(kind, key -> factory.get()));
        }

        @Override
        public void listen(ClusterListener listener) {
            objects.put(ClusterListener.class, listener);
        }

        ClusterListener listener() {
            return (ClusterListener) objects.get(ClusterListener.class);
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldFailWhenAnEpochHasTwoWinners() {
        var _ = Invariants.oneWinnerPerEpoch().begin(scene);
        scene.listener().onElected("node-4", 7, 2);
        scene.listener().onElected("node-4", 7, 2); // a repeated event for the same winner is allowed
        scene.listener().onElected("node-5", 8, 2);

        assertThatThrownBy(() -> scene.listener().onElected("node-6", 8, 2))
                .isInstanceOf(InvariantViolation.class)
                .hasToString("one-winner-per-epoch: epoch 8 elected [node-5] and node-6");
    }

    @Test
    void shouldAllowWinnersInTwoShardsOnlyWhenVotersOutnumberShards() {
        var _ = Invariants.oneWinnerPerEpoch().begin(scene);
        for (int voter = 1; voter <= 4; voter++) {
            scene.listener().onVote("node-" + voter, "whoever", 9);
        }
        scene.listener().onElected("node-4", 9, 2);
        scene.listener().onElected("node-5", 9, 2);

        assertThat(cluster.node("node-4").master()).contains(cluster.node("node-1"));
        cluster.node("node-6")
                .execute("CLUSTER", "REPLICATE", cluster.node("node-1").id());
        assertThatThrownBy(() -> scene.listener().onElected("node-6", 9, 2))
                .hasMessage("epoch 9 elected [node-4, node-5] and node-6");
    }

    private Path nodesConf(ClusterNode node) {
        return directory.resolve(node.name()).resolve("nodes.conf");
    }

    private void restartWith(ClusterNode node, String nodesConf) throws IOException {
        node.crash();
        Files.writeString(nodesConf(node), nodesConf);
        node.restart();
    }

    @Test
    void shouldFailWhenAMasterRestartsWithALowerConfigEpoch() throws IOException {
        ClusterNode node = cluster.node("node-1");
        String old = Files.readString(nodesConf(node));
        Invariant.Watch watch = Invariants.epochsNeverStepBack().begin(scene);
        watch.onChange();
        node.execute("CLUSTER", "BUMPEPOCH");
        cluster.clock().advance(Duration.ofSeconds(2));
        watch.onChange();
        restartWith(node, Files.readString(nodesConf(node)));
        watch.onChange();

        restartWith(node, old);

        assertThatThrownBy(watch::onChange)
                .isInstanceOf(InvariantViolation.class)
                .hasToString("epochs-never-step-back: node-1's configEpoch decreased from 7 to 1");
    }

    @Test
    void shouldAllowEpochZeroAfterAHardReset() {
        ClusterNode replica = cluster.node("node-4");
        Invariant.Watch watch = Invariants.epochsNeverStepBack().begin(scene);
        watch.onChange();

        replica.execute("CLUSTER", "RESET", "HARD");

        assertThat(replica.currentEpoch()).isZero();
        watch.onChange();
    }

    @Test
    void shouldNotRetainANodeAfterItRestarts() {
        List<Invariant.Watch> watches = Invariants.all().stream()
                .map(invariant -> invariant.begin(scene))
                .toList();
        watches.forEach(Invariant.Watch::onChange);
        WeakReference<Object> incarnation = new WeakReference<>(
                Handles.server(cluster.node(0)).managedNode().redisNode());

        cluster.node(0).restart();
        cluster.clock().advance(Duration.ofMinutes(1));
        watches.forEach(Invariant.Watch::onChange);

        for (int i = 0; i < 100 && incarnation.get() != null; i++) {
            System.gc();
        }
        assertThat(incarnation.get()).isNull();
    }

    private void assertDisagreement(String message) {
        assertThatThrownBy(() -> Invariants.allAgreeAtTheEnd().begin(scene).atEnd())
                .isInstanceOf(InvariantViolation.class)
                .hasToString("all-agree-at-the-end: " + message);
    }

    @Test
    void shouldFailWhenNodesDisagreeOnSlotOwnersAtTheEnd() {
        Invariants.allAgreeAtTheEnd().begin(scene).atEnd();
        ClusterNode old = cluster.node("node-1");
        cluster.network().isolate(old);
        cluster.await().masterOf("b").isNot(old);
        cluster.clock().advance(Duration.ofSeconds(5));
        assertDisagreement("node-2 and node-1 disagree about slot ownership");
    }

    @Test
    void shouldFailWhenMastersShareAnEpochAtTheEnd() throws IOException {
        ClusterNode second = cluster.node("node-2");
        restartWith(
                second, Files.readString(nodesConf(second)).replaceFirst("(myself,master - \\d+ \\d+) 2 ", "$1 1 "));

        assertDisagreement("node-1 and node-2 both have epoch 1");
    }

    @Test
    void shouldFailWhenAReplicaHasDifferentDataAtTheEnd() {
        ClusterNode master = cluster.masterOf("b");
        ClusterNode replica = cluster.replicaOf("b");
        cluster.network().partition(master, replica, Cut.BLACKHOLE.on(Plane.REPLICATION));
        master.execute("SET", "b", "v");
        assertDisagreement(replica.name() + " has different data from its master " + master.name());
        cluster.network().heal();
        cluster.await().converged();
        Invariants.allAgreeAtTheEnd().begin(scene).atEnd();
    }
}
