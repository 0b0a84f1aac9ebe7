package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.node.DamagedFiles;
import io.clusterjar.engine.port.disk.Disk;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** A site in which the only data of a shard may be in files that were set aside. */
@Tag("slow")
class DamagedShardTest {
    private static final int MACHINES = 3;
    private static final long WAIT_MS = 25_000;

    @ParameterizedTest
    @TieredSource(
            value = "2, false",
            addsLong = {"0, false", "1, true"})
    void shouldStayDownUntilTheLossIsAcceptedWhenEveryCopyIsDamaged(int replicas, boolean everyShard) {
        try (SimulatedSite site = formed(replicas)) {
            List<ClusterNode> damaged = everyShard ? site.cluster.nodes() : copiesOf(site, "a");
            restartAll(site, () -> damaged.forEach(node -> damage(site, node)));
            assertDown(site);

            restartAll(site, () -> damaged.forEach(node -> removeSets(files(site, node))));
            assertDown(site);

            site.acceptDataLoss(1);
            assertServed(site);
            assertThat(site.cluster.masterOf("a").execute("GET", "a")).isNull();
            assertThat(site.cluster.masterOf("b").execute("GET", "b")).isEqualTo(everyShard ? null : "1");
        }
    }

    @Test
    @Tag("long")
    void shouldStayDownWhenOneCopyIsDamagedAndTheOtherIsLost() {
        try (SimulatedSite site = formed(1)) {
            List<ClusterNode> copies = copiesOf(site, "a");
            restartAll(site, () -> {
                damage(site, copies.get(0));
                erase(files(site, copies.get(1)));
            });

            assertDown(site);
        }
    }

    @Test
    void shouldStayDownWhenADirectoryHasTheMarkerOfVersion1() {
        try (SimulatedSite site = formed(0)) {
            ClusterNode master = site.cluster.masterOf("a");
            restartAll(site, () -> {
                erase(files(site, master));
                files(site, master).replace("awaits-recovery", new byte[0]);
            });

            assertDown(site);
        }
    }

    /** The machine that is away may have the intact copies. */
    @Test
    void shouldNotFoundAnotherSiteWhenTheOnlyIntactMachineIsAway() {
        try (SimulatedSite site = formed(2)) {
            IntStream.range(0, MACHINES).forEach(machine -> site.crash(machine, CrashMode.PROCESS));
            for (int machine = 0; machine < 2; machine++) {
                site.nodes(machine).forEach(node -> damage(site, node));
                site.start(machine, false);
            }
            site.run(5000);

            assertThatThrownBy(() -> site.acceptDataLoss(0)).hasMessageContaining("Start all machines");

            site.start(2, false);
            assertServed(site);
            assertThat(site.cluster.masterOf("a").execute("GET", "a")).isEqualTo("1");
        }
    }

    @Test
    @Tag("long")
    void shouldNotWaitForDamagedFilesThatTheSiteHasReplaced() {
        try (SimulatedSite site = formed(1)) {
            ClusterNode other = site.cluster.masterOf("b");
            restartAll(site, () -> damage(site, other));
            assertServed(site);
            List<ClusterNode> lost = copiesOf(site, "a");

            restartAll(site, () -> lost.forEach(node -> erase(files(site, node))));

            assertServed(site);
        }
    }

    private static SimulatedSite formed(int replicas) {
        SimulatedSite site = SimulatedSite.formedUnconfirmed(MACHINES, replicas);
        site.driversBackOff = true;
        site.run(3000);
        List.of("a", "b").forEach(key -> site.cluster.masterOf(key).execute("SET", key, "1"));
        site.run(1000);
        return site;
    }

    private static List<ClusterNode> copiesOf(SimulatedSite site, String key) {
        List<ClusterNode> copies = new ArrayList<>(List.of(site.cluster.masterOf(key)));
        copies.addAll(site.cluster.replicasOf(copies.get(0)));
        return copies;
    }

    private static void restartAll(SimulatedSite site, Runnable whileStopped) {
        IntStream.range(0, MACHINES).forEach(machine -> site.crash(machine, CrashMode.PROCESS));
        whileStopped.run();
        IntStream.range(0, MACHINES).forEach(machine -> site.start(machine, false));
    }

    private static Disk files(SimulatedSite site, ClusterNode node) {
        return Handles.deployment(site.cluster)
                .launcher()
                .machineFaults()
                .files(Handles.server(node).managedNode());
    }

    private static void damage(SimulatedSite site, ClusterNode node) {
        files(site, node).replace("nodes.conf", new byte[0]);
    }

    private static void erase(Disk disk) {
        disk.list().forEach(disk::delete);
    }

    private static void removeSets(Disk disk) {
        disk.list().stream().filter(DamagedFiles::isSetAside).forEach(disk::delete);
    }

    private static void assertDown(SimulatedSite site) {
        site.run(WAIT_MS);
        for (int machine = 0; machine < MACHINES; machine++) {
            assertThat(site.health(machine).isReady()).as(site::describe).isFalse();
            assertThat(site.health(machine).reasons())
                    .as(site::describe)
                    .anyMatch(reason -> reason.contains("/damaged-*") && reason.contains("acceptDataLoss()"));
        }
        for (ClusterNode node : site.cluster.nodes()) {
            assertThatThrownBy(() -> node.execute("GET", "a")).hasMessageFindingMatch("MOVED|CLUSTERDOWN");
        }
    }

    private static void assertServed(SimulatedSite site) {
        site.awaitPlacement(MACHINES);
        site.run(5000);
        assertThat(IntStream.range(0, MACHINES)).as(site::describe).allMatch(site::isClean);
    }
}
