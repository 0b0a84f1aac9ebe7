package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.edge.CapturedLog;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.Machines;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The number of replicas of a machine whose options set none, or another than its site has. */
class ReplicaNumberTest {
    private static final String ONE_REPLICA = "replicas(1), clusterjar.edge.replicas=1 or --replicas=1";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"1, 3, 0", "2, 3, 1", "3, 3, 2", "4, 4, 2", "3, 2, 1"})
    void shouldGiveANewDirectoryTwoReplicasIfThePeersHaveRoom(int machines, int portsApart, int replicas) {
        assertThat(replicasOf(firstOf(machines, portsApart))).isEqualTo(replicas);
        assertThat(CapturedLog.lines())
                .filteredOn(
                        line -> line.matches("WARNING .*waits while either of its copies is away.*three machines.*"))
                .hasSize(replicas == 1 ? 1 : 0);
    }

    @Test
    void shouldNotDropTheLastReplicaForLackOfPorts() {
        assertThatIllegalArgumentException().isThrownBy(firstOf(3, 1)::start).withMessageContaining("overlap");
    }

    @Test
    @Tag("slow")
    void shouldChangeTheNumberOfADirectoryThatHasJoinedNoSiteOnlyOnRequestOrIfThePeersNeedIt() {
        assertThat(replicasOf(firstOf(3, 3).config("cluster-config-file", "own.conf")))
                .isEqualTo(2);
        assertThat(replicasOf(firstOf(3, 3).replicas(1))).isEqualTo(1);
        assertThat(replicasOf(firstOf(3, 3))).isEqualTo(1);
        assertThat(replicasOf(firstOf(3, 3).replicas(2))).isEqualTo(2);
        assertThat(replicasOf(firstOf(2, 3))).isEqualTo(1);
    }

    @Test
    @Tag("long")
    void shouldKeepTheNumberOfASiteThroughDamageAndNameItToAMachineWithANewDisk() throws Exception {
        try (LoopbackSite site =
                new LoopbackSite(directory, 1, machine -> machine.config("cluster-node-timeout", "1000"))) {
            site.start();
            for (String key : Counters.KEYS) {
                site.machines.get(0).client().set(key, "kept");
            }
            site.machines.remove(2).close();
            Path third = directory.resolve("machine-2");
            assertThatIllegalArgumentException()
                    .isThrownBy(site.builder(2).replicas(2)::start)
                    .withMessageContainingAll("replicas=2 is not possible", "whose site has 1");
            assertKeepsOneReplicaThroughDamage(site, third);

            Files.move(third, directory.resolve("lost"));
            try (EdgeRedis misfit = site.builder(2).start()) {
                awaitReason(misfit, "restart this machine with " + ONE_REPLICA);
                awaitReason(site.machines.get(0), "restart that machine with " + ONE_REPLICA);
                assertThat(misfit.health().isReady()).isFalse();
                assertThatThrownBy(() -> site.machines.get(0).addMachine(site.peers.get(2)))
                        .hasMessageContaining(ONE_REPLICA);
                assertThatThrownBy(misfit::acceptDataLoss).hasMessageContaining("has been part of a cluster");
                assertThat(LoopbackSite.nodes(misfit)).singleElement().matches(node -> !node.hasSlots());
            }

            site.machines.add(site.start(2));
            site.awaitPlacement();
            site.machines.remove(2).close();
            site.machines.add(site.builder(2).start());
            site.awaitPlacement();
            for (String key : Counters.KEYS) {
                assertThat(site.machines.get(2).client().execute("APPEND", key, "!"))
                        .isEqualTo(5L);
            }
        }
    }

    private void assertKeepsOneReplicaThroughDamage(LoopbackSite site, Path machine) throws IOException {
        Path record = machine.resolve("deployment.conf");
        assertThat(replicasOf(site.builder(2))).isEqualTo(1);

        Files.write(record, new byte[48]);
        Files.move(machine.resolve("node-2"), directory.resolve("lost-node"));
        assertThat(replicasOf(site.builder(2))).isEqualTo(1);

        Files.delete(record);
        for (String node : List.of("node-1", "node-2")) {
            Files.write(machine.resolve(node).resolve("nodes.conf"), new byte[512]);
        }
        assertThat(replicasOf(site.builder(2))).isEqualTo(1);
    }

    private EdgeRedisBuilder firstOf(int machines, int portsApart) {
        int port = FreePorts.consecutive(machines * portsApart);
        return EdgeRedis.builder(directory)
                .port(port)
                .peers(IntStream.range(0, machines)
                        .mapToObj(machine -> "127.0.0.1:" + (port + machine * portsApart))
                        .toArray(String[]::new));
    }

    private static int replicasOf(EdgeRedisBuilder options) {
        try (EdgeRedis machine = options.start()) {
            return Machines.of(machine).nodes().size() - 1;
        }
    }

    private static void awaitReason(EdgeRedis machine, String text) throws Exception {
        Poll.until(
                machine + " reports: " + text, () -> machine.health().toString().contains(text));
        assertThat(machine.health().reasonCodes()).contains("MISCONFIGURED");
    }
}
