package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.CapturedLog;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.config.SimulatedDisk;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.simulation.plan.FaultSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Which masters a site replaces when all copies answer, but data moves slowly or not at all. */
@Tag("slow")
class ProgressTest {
    private ShardFixture shard;
    private SimulatedSite site;

    private void start(boolean confirmsReplies, int snapshotPauseMs) {
        shard = new ShardFixture(builder -> Handles.settings(builder).addCompletion(resolved -> {
            SiteSettings.confirmReplies(resolved.config(), confirmsReplies);
            resolved.config().simulatedDisk(new SimulatedDisk(snapshotPauseMs));
        }));
        site = shard.site;
        site.driversBackOff = true;
    }

    @AfterEach
    void close() {
        shard.close();
    }

    private void disturbLinks(String kind, String parameters) {
        site.cluster.inject(FaultSpec.parse(kind + " " + shard.master.name() + " " + shard.first.name() + ","
                + shard.second.name() + " planes=replication" + parameters));
    }

    private void storeNoise(int lengthBytes) {
        shard.master.execute("SET", "large{b}", DataPathFaults.noise(lengthBytes));
        site.run(2000);
    }

    private void cutPower() {
        IntStream.range(0, 3).forEach(machine -> site.crash(machine, CrashMode.POWER_LOSS));
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
    }

    private long latestEpoch() {
        return Stream.of(shard.master, shard.first, shard.second)
                .mapToLong(node -> shard.positionOf(node).ballot().epoch())
                .max()
                .orElseThrow();
    }

    private boolean confirms(ClusterNode node) {
        return shard.call(node, List.of(List.of("INCR", "n{b}"), SiteRequest.CONFIRM.command(1000)))
                .text()
                .equals("OK");
    }

    private void assertKeepsItsMaster(Runnable fault) {
        long epoch = latestEpoch();
        fault.run();
        site.run(90_000);
        assertThat(latestEpoch()).as(site::describe).isEqualTo(epoch);
        assertThat(shard.confirm("INCR", "n{b}")).as(site::describe).isEqualTo("OK");
    }

    @ParameterizedTest
    @TieredSource(value = "''", addsLong = " maxBytes=3000 gap=100ms")
    void shouldReplaceAMasterWhenEachAttemptToSendAValueFails(String slices) {
        start(false, 0);
        disturbLinks("close-after", " bytes=100000");
        if (!slices.isEmpty()) {
            disturbLinks("slice", slices);
        }
        storeNoise(200_000);
        site.run(25_000);

        assertThat(confirms(site.cluster.masterOf("{b}"))).as(site::describe).isTrue();
    }

    @ParameterizedTest
    @TieredSource(value = "true", addsLong = "false")
    void shouldKeepAMasterWhileAValueOrASnapshotCrossesASlowLink(boolean snapshot) {
        start(false, 0);
        assertKeepsItsMaster(() -> {
            disturbLinks("slice", " maxBytes=1000 gap=100ms");
            storeNoise(500_000);
            if (snapshot) {
                cutPower();
            }
        });
    }

    @Test
    @Tag("long")
    void shouldKeepAMasterWhileItWritesALargeSnapshot() {
        start(false, 1000);
        IntStream.range(0, 25).forEach(key -> shard.confirm("SET", key + "{b}", "x"));
        assertKeepsItsMaster(this::cutPower);
    }

    @Test
    @Tag("long")
    void shouldKeepAMasterWhileItsReplicasWaitForAnAofRewrite() {
        start(false, 1000);
        IntStream.range(0, 35).forEach(key -> shard.confirm("SET", key + "{b}", "x"));
        assertKeepsItsMaster(() -> {
            shard.master.execute("BGREWRITEAOF");
            for (ClusterNode replica : List.of(shard.first, shard.second)) {
                site.crash(site.machineOf(replica), CrashMode.POWER_LOSS);
                site.start(site.machineOf(replica), false);
            }
            site.run(40_000);
        });
    }

    @Test
    void shouldKeepAMasterWhenNewConnectionsRepairItsLinks() {
        start(false, 0);
        assertKeepsItsMaster(() -> disturbLinks("drop-open", ""));
    }

    @ParameterizedTest
    @TieredSource(value = "true", addsLong = "false")
    void shouldStopElectingAndReportItWhenNoCopyCanWriteASnapshot(boolean confirmsReplies) {
        start(confirmsReplies, 0);
        storeNoise(DataPathFaults.SPILLING_BYTES);
        List<Runnable> repairs = IntStream.range(0, 3)
                .mapToObj(machine -> DataPathFaults.leaveNoSpaceForSnapshots(site, machine))
                .toList();
        cutPower();
        site.run(120_000);
        long epoch = latestEpoch();
        int lines = CapturedLog.lines().size();
        ClusterNode master = site.cluster.masterOf("{b}");
        master.execute("CONFIG", "RESETSTAT");

        site.run(160_000);

        assertThat(latestEpoch()).isEqualTo(epoch);
        assertThat(String.valueOf(master.execute("INFO", "stats"))).containsPattern("sync_full:(1\\d|20)\\s");
        assertThat(CapturedLog.lines().stream().skip(lines)).isEmpty();
        for (int machine = 0; machine < 3; machine++) {
            assertThat(site.health(machine).reasonCodes()).contains("WRITES_UNCONFIRMED");
            assertThat(site.health(machine).isReady()).isEqualTo(!confirmsReplies);
        }
        int faulty = site.machineOf(master);
        IntStream.range(0, 3)
                .filter(machine -> machine != faulty)
                .forEach(machine -> repairs.get(machine).run());
        site.crash(faulty, CrashMode.PROCESS);
        site.run(10_000);
        site.start(faulty, false);
        site.run(10_000);
        assertThat(confirms(site.cluster.masterOf("{b}"))).as(site::describe).isTrue();
        repairs.forEach(Runnable::run);
        shard.await(() -> IntStream.range(0, 3).allMatch(site::isClean));
    }

    @Test
    @Tag("long")
    void shouldNotElectForEverWhenEachMasterFailsAtItsFirstLargeValue() {
        start(false, 0);
        for (ClusterNode node : List.of(shard.master, shard.first)) {
            site.cluster.inject(
                    FaultSpec.parse("close-after " + node.name() + " rest bytes=100000 planes=replication"));
        }
        Set<Long> epochs = new HashSet<>();
        for (int round = 0; round < 40; round++) {
            shard.call(
                    site.cluster.masterOf("{b}"), List.of(List.of("SET", "large{b}", DataPathFaults.noise(200_000))));
            site.run(5000);
            epochs.add(latestEpoch());
        }
        assertThat(epochs).hasSizeBetween(2, 4);
    }
}
