package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that a cluster restores its last state when its directory is reopened. */
class ClusterOpenedAgainTest {
    private static final int KEYS = 300;

    @TempDir
    private Path directory;

    /** Real time or virtual time. */
    enum Life {
        LIVE,
        STEPPED;

        private static final long SEED = 5;

        EmbeddedCluster start(EmbeddedClusterBuilder builder) {
            return this == LIVE ? builder.start() : builder.startStepped(SEED);
        }
    }

    private EmbeddedClusterBuilder builder(int masters, int replicas) {
        return EmbeddedCluster.builder()
                .masters(masters)
                .replicas(replicas)
                .nodeTimeout(Duration.ofSeconds(2))
                .config("save", "3600 1")
                .directory(directory);
    }

    private static void write(EmbeddedCluster cluster, int from) {
        try (LocalClient client = cluster.client()) {
            for (int i = from; i < from + KEYS; i++) {
                client.execute("SET", "key:" + i, "value:" + i);
            }
        }
    }

    private static void assertHasAll(EmbeddedCluster cluster, int count) {
        try (LocalClient client = cluster.client()) {
            for (int i = 0; i < count; i++) {
                assertThat(client.execute("GET", "key:" + i)).isEqualTo("value:" + i);
            }
        }
    }

    /** Returns each node's ID, role, slots, epoch and master. */
    private static List<String> roles(EmbeddedCluster cluster) {
        List<String> roles = new ArrayList<>();
        for (ClusterNode node : cluster.nodes()) {
            roles.add(node.name() + " " + node.id() + " " + node.role() + " " + node.slots() + " " + node.configEpoch()
                    + " of " + node.master().map(ClusterNode::name));
        }
        return roles;
    }

    @ParameterizedTest
    @EnumSource
    void shouldHaveEveryKeyWhenAReplicaHadTakenThePlaceOfADeadMaster(Life life) {
        String successor;
        String dead;
        long epoch;
        try (EmbeddedCluster cluster = life.start(builder(3, 1))) {
            write(cluster, 0);
            cluster.await().replicated();
            ClusterNode old = cluster.masterOf("key:1");
            old.crash();
            ClusterNode master = cluster.await().fastForward().masterOf("key:1").isNot(old);
            cluster.await().fastForward().clusterOk();
            write(cluster, KEYS);
            successor = master.name();
            dead = old.name();
            epoch = master.configEpoch();
        }
        try (EmbeddedCluster cluster = life.start(builder(3, 1))) {
            assertHasAll(cluster, 2 * KEYS);
            ClusterNode master = cluster.masterOf("key:1");
            assertThat(master.name()).isEqualTo(successor);
            assertThat(master.configEpoch()).isEqualTo(epoch);
            assertThat(cluster.node(dead).master()).contains(master);
            assertThat(cluster.isConverged()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepRolesSlotsAndEpochsWhenTheyHadChanged(Life life) {
        List<String> before;
        try (EmbeddedCluster cluster = life.start(builder(3, 1))) {
            ClusterNode replica = cluster.replicaOf("key:1");
            ClusterNode master = cluster.masterOf("key:1");
            replica.execute("CLUSTER", "FAILOVER", "TAKEOVER");
            cluster.await().fastForward().node(master).isReplicaOf(replica);
            ClusterNode other = cluster.masters().stream()
                    .filter(node -> node != replica)
                    .findFirst()
                    .orElseThrow();
            int slot = other.slots().get(0).first();
            for (ClusterNode node : List.of(replica, other)) {
                node.execute("CLUSTER", "SETSLOT", Integer.toString(slot), "NODE", replica.id());
            }
            cluster.await().fastForward().converged();
            write(cluster, 0);
            cluster.await().replicated();
            before = roles(cluster);
        }
        try (EmbeddedCluster cluster = life.start(builder(3, 1))) {
            assertThat(roles(cluster)).isEqualTo(before);
            assertHasAll(cluster, KEYS);
            assertThat(cluster.isConverged()).isTrue();
            for (ClusterNode node : cluster.nodes()) {
                assertThat(String.valueOf(node.execute("CLUSTER", "NODES")))
                        .contains(cluster.nodes().stream()
                                .map(member -> member.id() + " " + member.address() + "@")
                                .toList());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldHaveWhatADeadMasterHadSavedWhenNobodyTookItsPlace(Life life) {
        try (EmbeddedCluster cluster = life.start(builder(3, 0))) {
            write(cluster, 0);
            ClusterNode master = cluster.masterOf("key:1");
            master.execute("SAVE");
            master.crash();
            cluster.await().fastForward().until("it is missed", () -> !cluster.isClusterOk());
        }
        try (EmbeddedCluster cluster = life.start(builder(3, 0))) {
            assertHasAll(cluster, KEYS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldGoOnWithSlotsThatWereOnTheirWay(Life life) {
        int slot = EmbeddedCluster.slotOf("key:1");
        String source;
        try (EmbeddedCluster cluster = life.start(builder(3, 0))) {
            write(cluster, 0);
            ClusterNode from = cluster.masterOf("key:1");
            ClusterNode to = cluster.masters().stream()
                    .filter(node -> node != from)
                    .findFirst()
                    .orElseThrow();
            to.execute("CLUSTER", "SETSLOT", Integer.toString(slot), "IMPORTING", from.id());
            from.execute("CLUSTER", "SETSLOT", Integer.toString(slot), "MIGRATING", to.id());
            source = from.name();
        }
        try (EmbeddedCluster cluster = life.start(builder(3, 0))) {
            assertThat(cluster.masterOf("key:1").name()).isEqualTo(source);
            assertThat(String.valueOf(cluster.node(source).execute("CLUSTER", "NODES")))
                    .contains("[" + slot + "->-");
            assertHasAll(cluster, KEYS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldComeBackWithoutAMachineThatWasLost(Life life) {
        try (EmbeddedCluster cluster = life.start(builder(3, 1))) {
            write(cluster, 0);
            cluster.await().replicated();
            cluster.replicaOf("key:1").restartWithoutData();
        }
        try (EmbeddedCluster cluster = life.start(builder(3, 1))) {
            assertHasAll(cluster, KEYS);
            assertThat(cluster.masters()).hasSize(4);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldBeginAnewWhenItIsReset(Life life) {
        List<String> first;
        try (EmbeddedCluster cluster = life.start(builder(3, 1))) {
            first = roles(cluster);
            write(cluster, 0);
            ClusterNode master = cluster.masterOf("key:1");
            ClusterNode replica = cluster.replicaOf("key:1");
            replica.execute("CLUSTER", "FAILOVER", "TAKEOVER");
            cluster.await().fastForward().node(master).isReplicaOf(replica);
        }
        for (int i = 0; i < 2; i++) {
            try (EmbeddedCluster cluster = life.start(builder(3, 1))) {
                cluster.reset();
                assertThat(roles(cluster)).isEqualTo(first);
                assertThat(cluster.nodes()).allMatch(node -> node.keyCount() == 0);
            }
        }
    }

    @Test
    void shouldRefuseAnotherShapeThanTheDirectoryHolds() throws IOException {
        try (EmbeddedCluster cluster = builder(3, 1).startStepped(1)) {
            write(cluster, 0);
        }
        Path nodes = directory.resolve("node-1/nodes.conf");
        String before = Files.readString(nodes);
        for (EmbeddedClusterBuilder other :
                List.of(builder(6, 0), builder(7, 0), builder(3, 0), builder(3, 2), builder(1, 5))) {
            assertThatThrownBy(() -> other.startStepped(1))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith(
                            "directory=" + directory
                                    + " contains a cluster of 3 masters with 1 replica each, but the builder requests a cluster of ")
                    .hasMessageContaining(other.spec().masters() + " master")
                    .hasMessageEndingWith(". Configure the same topology or use another directory");
        }
        assertThatThrownBy(() -> EmbeddedRedis.builder().directory(directory).start())
                .hasMessageContaining(
                        "contains a cluster of 3 masters with 1 replica each, but the builder requests a standalone master with 0");
        assertThat(Files.readString(nodes)).isEqualTo(before);
        assertThat(directory.resolve("node-7")).doesNotExist();
        try (EmbeddedCluster cluster = builder(3, 1).startStepped(1)) {
            assertHasAll(cluster, KEYS);
        }
    }

    @Test
    void shouldGoByWhatNodesRememberWhenNothingElseTellsOfTheCluster() throws IOException {
        List<String> before;
        try (EmbeddedCluster cluster = builder(3, 1).startStepped(1)) {
            before = roles(cluster);
        }
        Files.delete(directory.resolve("deployment.conf"));
        assertThatThrownBy(() -> builder(3, 0).startStepped(1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("directory=" + directory
                        + " contains a cluster of 6 nodes, but the builder requests a cluster of 3 masters");
        try (EmbeddedCluster cluster = builder(3, 1).startStepped(1)) {
            assertThat(roles(cluster)).isEqualTo(before);
        }
    }
}
