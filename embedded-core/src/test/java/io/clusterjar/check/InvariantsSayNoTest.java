package io.clusterjar.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Backstage;
import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.launch.Member;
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
class InvariantsSayNoTest {
    private final Path directory;
    private final EmbeddedCluster cluster;
    private final Stage stage;

    InvariantsSayNoTest(@TempDir Path directory) {
        this.directory = directory;
        cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .directory(directory)
                .startStepped(1);
        stage = new Stage(cluster);
    }

    /** A scene that exposes its listener, so that a test can send fake cluster events. */
    private record Stage(EmbeddedCluster cluster, Map<Class<?>, Object> things) implements Scene {
        Stage(EmbeddedCluster cluster) {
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
        public <T> T shared(Class<T> kind, Supplier<T> make) {
            return kind.cast(things.computeIfAbsent(kind, key -> make.get()));
        }

        @Override
        public void listen(ClusterListener listener) {
            things.put(ClusterListener.class, listener);
        }

        ClusterListener listener() {
            return (ClusterListener) things.get(ClusterListener.class);
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }


    @Test
    void shouldSayNoWhenAnEpochElectsTwo() {
        var unused = Invariants.oneWinnerPerEpoch().begin(stage);
        stage.listener().onElected("node-4", 7, 2);
        stage.listener().onElected("node-4", 7, 2); // a repeated event for the same winner is allowed
        stage.listener().onElected("node-5", 8, 2);

        assertThatThrownBy(() -> stage.listener().onElected("node-6", 8, 2))
                .isInstanceOf(InvariantViolation.class)
                .hasToString("one-winner-per-epoch: epoch 8 elected [node-5] and node-6");
    }

    @Test
    void shouldAllowWinnersOfTwoShardsOnlyWhenMoreThanTheShardsVoted() {
        var unused = Invariants.oneWinnerPerEpoch().begin(stage);
        for (int voter = 1; voter <= 4; voter++) {
            stage.listener().onVote("node-" + voter, "whoever", 9);
        }
        stage.listener().onElected("node-4", 9, 2);
        stage.listener().onElected("node-5", 9, 2);

        assertThat(cluster.node("node-4").master()).contains(cluster.node("node-1"));
        cluster.node("node-6")
                .execute("CLUSTER", "REPLICATE", cluster.node("node-1").id());
        assertThatThrownBy(() -> stage.listener().onElected("node-6", 9, 2))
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
    void shouldSayNoWhenAMasterComesBackWithAnOlderEpochOfItsOwn() throws IOException {
        ClusterNode node = cluster.node("node-1");
        String old = Files.readString(nodesConf(node));
        Invariant.Watch watch = Invariants.epochsNeverStepBack().begin(stage);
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
    void shouldAllowAnEpochOfZeroWhenANodeIsMadeAnotherByAHardReset() {
        ClusterNode replica = cluster.node("node-4");
        Invariant.Watch watch = Invariants.epochsNeverStepBack().begin(stage);
        watch.onChange();

        replica.execute("CLUSTER", "RESET", "HARD");

        assertThat(replica.currentEpoch()).isZero();
        watch.onChange();
    }


    @Test
    void shouldForgetANodeWhenItHasDied() {
        List<Invariant.Watch> watches = Invariants.all().stream()
                .map(invariant -> invariant.begin(stage))
                .toList();
        watches.forEach(Invariant.Watch::onChange);
        WeakReference<Object> life =
                new WeakReference<>(Backstage.of(cluster.node(0), Member.class).node());

        cluster.node(0).restart();
        cluster.clock().advance(Duration.ofMinutes(1));
        watches.forEach(Invariant.Watch::onChange);

        for (int i = 0; i < 100 && life.get() != null; i++) {
            System.gc();
        }
        assertThat(life.get()).isNull();
    }


    private void assertDisagreement(String message) {
        assertThatThrownBy(() -> Invariants.allAgreeAtTheEnd().begin(stage).atEnd())
                .isInstanceOf(InvariantViolation.class)
                .hasToString("all-agree-at-the-end: " + message);
    }

    @Test
    void shouldSayNoWhenNodesDifferAboutTheOwnersOfSlotsAtTheEnd() {
        Invariants.allAgreeAtTheEnd().begin(stage).atEnd();
        ClusterNode old = cluster.node("node-1");
        cluster.network().isolate(old);
        cluster.await().masterOf("b").isNot(old);
        cluster.clock().advance(Duration.ofSeconds(5));
        assertDisagreement("node-2 and node-1 disagree about slot ownership");
    }

    @Test
    void shouldSayNoWhenMastersHaveOneEpochAtTheEnd() throws IOException {
        ClusterNode second = cluster.node("node-2");
        restartWith(
                second, Files.readString(nodesConf(second)).replaceFirst("(myself,master - \\d+ \\d+) 2 ", "$1 1 "));

        assertDisagreement("node-1 and node-2 both have epoch 1");
    }

    @Test
    void shouldSayNoWhenAReplicaHoldsOtherDataAtTheEnd() {
        ClusterNode master = cluster.masterOf("b");
        ClusterNode replica = cluster.replicaOf("b");
        cluster.network().partition(master, replica, Cut.BLACKHOLE.on(Plane.REPLICATION));
        master.execute("SET", "b", "v");
        assertDisagreement(replica.name() + " has different data from its master " + master.name());
        cluster.network().heal();
        cluster.await().converged();
        Invariants.allAgreeAtTheEnd().begin(stage).atEnd();
    }
}
