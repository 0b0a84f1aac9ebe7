package io.clusterjar.edge.internal.cluster;

import static io.clusterjar.edge.internal.cluster.ResizedSite.growing;
import static io.clusterjar.edge.internal.cluster.ResizedSite.names;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.ServerVersion;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.simulation.plan.FaultSpec;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** How a site recovers from lost machines and outdated disks during and after a resize. Runs in virtual time. */
@Tag("slow")
class ResizeRecoveryTest {
    @Test
    void shouldUnblockAFrozenBatchWhenTheMissingMachineIsRemoved() {
        try (ResizedSite run = new ResizedSite(1, 4, 4, 1, builder -> {})) {
            run.request(3, false);
            run.runTo(SlotRequest.FREEZE, 0);
            run.runTo(SlotRequest.COMMIT, 0);
            run.crash(0, CrashMode.POWER_LOSS);
            run.proceed();
            run.site.run(20_000);

            run.site.resize(1, 0, false);

            run.await(() -> run.site.misplacement(3));
            run.checkData();
        }
    }

    @Test
    void shouldLoseNothingWhenTheNewMachineDiesWithTheOnlyCopyOfItsShard() {
        try (ResizedSite run = growing(3, 1)) {
            run.addLastMachine();
            run.runTo(SlotRequest.HAND, 0);
            run.crash(3, CrashMode.POWER_LOSS);
            run.proceed();
            run.site.run(20_000);

            run.site.acceptDataLoss(0);

            run.checkData();
            assertThatThrownBy(() -> run.site.resize(0, 3, true)).hasMessageContaining("unreachable");
            run.site.resize(0, 3, false);
            run.await(() -> run.site.misplacement(3));
        }
    }

    @Test
    @Tag("long")
    void shouldKeepTheNewWritesWhenAShardThatWasGivenUpReturns() {
        try (ResizedSite run = growing(2, 0)) {
            run.addLastMachine();
            run.finish(3, -1);
            long givenUp = run.site.nodes(2).get(0).keyCount();
            run.crash(2, CrashMode.POWER_LOSS);
            run.site.run(20_000);
            run.site.acceptDataLoss(0);
            run.forgetWrites();
            run.await(() -> run.findRejection(true));

            run.start(2);
            run.site.run(20_000);

            assertThat(run.site.nodes(2).get(0).keyCount()).isEqualTo(givenUp).isPositive();
            assertThat(run.site.health(2).reasonCodes()).contains("SITE_SPLIT");
            run.crash(2, CrashMode.PROCESS);
            run.checkData();
        }
    }

    @Test
    @Tag("long")
    void shouldNotTakeSlotsBackFromATargetThatHasFinishedButDoesNotServe() {
        try (ResizedSite run = growing(3, 2)) {
            run.addLastMachine();
            run.runTo(SlotRequest.ACCEPT, 1);
            String key = run.movingKey(run.target);
            run.runTo(SlotRequest.RELEASE, 0);
            assertThat(run.writeAt(run.target, key)).isTrue();

            run.inject("partition " + run.target.name() + " rest planes=replication");
            run.cutPower();
            run.machines().forEach(run::start);
            run.proceed();
            run.site.run(15_000);

            run.finish(4, -1);
        }
    }

    @Test
    @Tag("long")
    void shouldPromoteAReplicaWhenANewMasterReturnsWithTheDiskOfAFreeNode() {
        try (ResizedSite run = growing(3, 1)) {
            run.start(3);
            run.site.run(5000);
            Fault oldCopy = run.site.cluster.inject(FaultSpec.parse("rollback-disk " + names(run.site.nodes(3))));
            run.request(3, true);
            run.runTo(SlotRequest.MEASURE, 3);

            run.crash(3, CrashMode.POWER_LOSS);
            oldCopy.close();

            run.finish(4, -1);
        }
    }

    @ParameterizedTest
    @TieredSource(value = "1, REDIS_7_2", addsLong = "2, VALKEY_9_1")
    void shouldPromoteAReplicaWhenItsMasterReturnsWithTheDiskOfAReplica(int replicas, ServerVersion version) {
        try (ResizedSite run = new ResizedSite(1, 3, 3, replicas, builder -> builder.version(version))) {
            ClusterNode promoted = run.site.nodes(0).get(1);
            run.site.run(3000);
            Fault oldCopy = run.site.cluster.inject(FaultSpec.parse("rollback-disk " + promoted.name()));
            run.call(promoted, "CLUSTER", "FAILOVER");
            run.site.run(2000);
            run.await(() -> run.findRejection(true));
            assertThat(promoted.isMaster()).isTrue();

            run.crash(0, CrashMode.POWER_LOSS);
            oldCopy.close();
            run.start(0);

            run.await(() -> run.site.misplacement(3));
            run.checkData();
        }
    }

    @Test
    @Tag("long")
    void shouldEndARemovalWhenTheEmptiedMasterRestartsWithoutItsReplicas() {
        try (ResizedSite run = new ResizedSite(1, 4, 4, 2, builder -> {})) {
            run.request(3, false);
            run.runTo(SlotRequest.FREEZE, 0);
            run.proceed();
            run.await(() -> run.source.slots().isEmpty()
                            && run.site.cluster.replicasOf(run.source).isEmpty()
                    ? ""
                    : "the shard has not been emptied");

            run.cutPower();
            run.start(3);

            run.finish(3, 3);
        }
    }

    @Test
    @Tag("long")
    void shouldKeepEveryShardOnEnoughMachinesWhileOneLeaves() {
        // It reads every copy at one instant, which a master that confirms its replies would delay.
        try (ResizedSite run = new ResizedSite(1, 4, 4, 1, builder -> SimulatedSite.confirmReplies(builder, false))) {
            run.request(2, false);
            while (run.site.nodes(2).stream().anyMatch(node -> !node.isMaster() || node.keyCount() > 0)) {
                for (String key :
                        List.of(run.keys.get(0), run.keys.get(4096), run.keys.get(8192), run.keys.get(12_288))) {
                    assertThat(run.site.cluster.nodes().stream()
                                    .filter(node -> run.call(node, "KEYS", key)
                                                    .elements()
                                                    .size()
                                            == 1)
                                    .map(run.site::machineOf)
                                    .distinct())
                            .as(run::describe)
                            .hasSizeGreaterThanOrEqualTo(2);
                }
                run.site.run(100);
            }
            run.finish(3, 2);

            run.site.resize(0, 2, false); // a repeated call finds nothing to do
        }
    }

    @Test
    @Tag("long")
    void shouldEmptyTheCopyOfAnEmptiedShardWhenItReturnsFromAnOldDisk() {
        try (ResizedSite run = new ResizedSite(1, 4, 4, 1, builder -> {})) {
            ClusterNode emptied = run.owners().stream()
                    .filter(owner -> run.site.machineOf(owner) == 2)
                    .findFirst()
                    .orElseThrow();
            int machine =
                    run.site.machineOf(run.site.cluster.replicasOf(emptied).get(0));
            Fault oldCopy = run.site.cluster.inject(FaultSpec.parse("rollback-disk " + names(run.site.nodes(machine))));
            run.request(2, false);
            run.finish(3, 2);

            run.crash(machine, CrashMode.POWER_LOSS);
            oldCopy.close();
            run.start(machine);

            run.await(() -> run.site.misplacement(3));
            run.checkData();
        }
    }
}
