package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.ServerVersion;
import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** The statements of the guide about a site, one at a time. */
class SiteScenariosTest {
    @ParameterizedTest
    @TieredSource(value = "false", addsSlow = "true")
    void shouldConfirmWritesWhileOneOfThreeMachinesIsAway(boolean powerCut) throws InterruptedException {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            SiteWorkload workload = confirmEveryKey(site);

            if (powerCut) {
                IntStream.range(0, 3).forEach(machine -> site.crash(machine, CrashMode.POWER_LOSS));
                site.start(0, false);
                site.start(1, false);
                site.run(30_000);
            } else {
                assertThat(site.close(2)).isEmpty();
            }

            assertConfirms(site, workload);
            workload.checkSafety();
            site.run(2000);
            assertThat(site.log.stream().filter(line -> line.contains("continues without the missing copies")))
                    .hasSize(powerCut ? 6 : 0);
            assertThat(site.health(0).isReady()).as(site::describe).isTrue();
            assertThat(site.health(0).reasons()).anyMatch(reason -> reason.contains("unreachable"));
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @TieredSource(value = "true", addsLong = "false")
    void shouldReplaceAMasterForGoodBehindAFirewall(boolean stateful) {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            SiteWorkload workload = confirmEveryKey(site);

            new Firewall(site, 2, stateful).inject();
            for (int waitedMs = 0; site.nodes(2).get(0).isMaster() && waitedMs < 40_000; waitedMs += 100) {
                site.run(100);
            }

            for (int second = 0; second < 40; second++) {
                assertThat(site.nodes(2)).noneMatch(ClusterNode::isMaster);
                site.run(1000);
            }
            assertConfirms(site, workload);
            assertThat(IntStream.range(0, 3)).noneMatch(site::isClean);
        }
    }

    /** The two masters of one machine can flag the third as failed. */
    @Test
    @Tag("slow")
    void shouldKeepItsPositionWhenANodeStopsBeforeItsAdmission() {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            SiteWorkload workload = confirmEveryKey(site);
            site.crash(1, CrashMode.PROCESS);
            site.crash(2, CrashMode.PROCESS);

            site.nodes(1).forEach(ClusterNode::restart);
            site.nodes(1).forEach(ClusterNode::stop);
            site.start(1, false);
            site.run(25_000);

            assertConfirms(site, workload);
            workload.checkSafety();
        }
    }

    @Test
    @Tag("slow")
    void shouldElectTheNewerOfTwoCandidatesWhenTheOlderHasTheLaterBallot() {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            SiteWorkload workload = confirmEveryKey(site);
            ClusterNode master = site.cluster.masterOf("a");
            List<ClusterNode> replicas = site.cluster.replicasOf(master).stream()
                    .sorted(Comparator.comparing(ClusterNode::id))
                    .toList();
            site.cluster.network().partition(List.of(master), List.of(replicas.get(1)));
            assertConfirms(site, workload);
            site.crash(site.machineOf(master), CrashMode.POWER_LOSS);
            site.cluster.network().allLinks().latency(Duration.ofMillis(5));

            replicas.forEach(replica -> replica.execute("CLUSTER", "FAILOVER", "FORCE"));
            site.run(1000);

            assertConfirms(site, workload);
            workload.checkSafety();
        }
    }

    @Test
    @Tag("slow")
    void shouldAcceptPlainWritesBehindABrokenLinkWhenOneMachineHasMostMasters() {
        try (SimulatedSite site = SimulatedSite.formedUnconfirmed(3, 1)) {
            SiteWorkload workload = confirmEveryKey(site);
            site.nodes(1).get(1).execute("CLUSTER", "FAILOVER");
            site.run(500);

            site.cluster.network().partition(site.nodes(1), site.nodes(2));
            site.run(30_000);

            assertThat(SiteWorkload.KEYS)
                    .allSatisfy(key -> assertThat(workload.write(0, key, false)).isEmpty());
        }
    }

    @Tag("slow")
    @Test
    void shouldFailOverWithinASecondWhenTheConnectionIsRefused() {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            SiteWorkload workload = confirmEveryKey(site);
            long crashMs = site.nowMs();

            site.crash(2, CrashMode.PROCESS);
            site.run(10);

            assertConfirms(site, workload);
            assertThat(site.nowMs() - crashMs).isLessThan(1000);
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @TieredSource(value = "2", addsLong = "1")
    void shouldKeepEveryMasterWhenOneLinkIsBroken(int replicas) {
        try (SimulatedSite site = SimulatedSite.formed(3, replicas)) {
            confirmEveryKey(site);
            List<ClusterNode> masters = site.cluster.masters();

            site.cluster.network().partition(site.nodes(0), site.nodes(1));

            for (int second = 0; second < 40; second++) {
                site.run(1000);
                assertThat(site.cluster.masters()).as(site::describe).isEqualTo(masters);
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldNameTheRemedyAndServeAfterItWhenOnlyOneOfThreeMachinesIsLeft() {
        try (SimulatedSite site = SimulatedSite.formedUnconfirmed(3, 2)) {
            SiteWorkload workload = confirmEveryKey(site);
            site.run(1000);
            site.crash(1, CrashMode.POWER_LOSS);
            site.crash(2, CrashMode.POWER_LOSS);
            site.run(120_000);
            assertThat(site.health(0).isReady()).isFalse();
            assertThat(site.health(0).reasons()).anyMatch(reason -> reason.contains("edge accept-data-loss"));

            site.acceptDataLoss(0);

            assertThat(site.nodes(0))
                    .allSatisfy(node -> assertThat(node.execute("CLUSTER", "INFO"))
                            .asString()
                            .contains("cluster_state:ok"));
            workload.checkSafety();
            assertThat(SiteWorkload.KEYS)
                    .allSatisfy(key -> assertThat(workload.write(0, key, false)).isEmpty());
            assertThat(workload.write(0, "a", true)).contains("1 of the 2 required copies");
        }
    }

    @Tag("slow")
    @Test
    void shouldRefuseToAcceptTheLossOfAMachineThatOthersCanReach() {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            site.cluster.inject(FaultSpec.parse("partition node-1 node-7,node-8,node-9 planes=client"));

            assertThatThrownBy(() -> site.acceptDataLoss(0)).hasMessageContaining("does not answer here, but");

            assertThat(site.misplacement(3)).isEmpty();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @TieredSource(value = "full-heap node-4,node-5,node-6", addsLong = "config node-4 name=maxmemory value=1")
    void shouldGiveAReasonWhenTheMasterOfAnotherMachineRejectsWrites(String fault) {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            SiteWorkload workload = confirmEveryKey(site);
            site.cluster.inject(FaultSpec.parse(fault));
            assertThat(SiteWorkload.KEYS)
                    .anyMatch(key -> workload.write(0, key, false).contains("OOM"));

            site.run(3000);

            assertThat(site.health(0).reasons()).singleElement().asString().contains("5461-10921 rejects writes");
        }
    }

    @Test
    @Tag("slow")
    void shouldBeReadyOnlyWhereEveryMasterIsReachable() {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            site.cluster.inject(FaultSpec.parse("partition node-1,node-2,node-3 node-4,node-5,node-6"));
            site.run(8000);
            assertThat(site.health(0).isReady()).isTrue();

            site.run(5000);

            assertThat(IntStream.range(0, 3).mapToObj(site::health))
                    .extracting(EdgeHealth::isReady)
                    .containsExactly(false, false, true);
            assertThat(site.health(0).reasons())
                    .contains("this machine reaches no master that serves slots 5461-10921");
        }
    }

    @Test
    @Tag("slow")
    void shouldGiveNoMasterToAMachineWhoseClockIsAhead() throws InterruptedException {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            site.run(10_000);
            site.nodes(2).get(0).execute("SET", "a", "kept", "EX", "3600");
            site.close(2);
            List<Fault> skews = site.nodes(2).stream()
                    .map(node -> site.cluster.inject(FaultSpec.parse("skew " + node.name() + " offset=2h")))
                    .toList();
            site.start(2, false);
            site.run(60_000);

            assertThat(site.nodes(2)).noneMatch(ClusterNode::isMaster);
            assertThat(site.health(0).reasons()).singleElement().asString().contains("clock of 127.0.0.1:7006");

            skews.forEach(Fault::close);
            site.awaitPlacement(3);
            assertThat(site.cluster.masterOf("a").execute("GET", "a")).isEqualTo("kept");
        }
    }

    @Test
    @Tag("slow")
    void shouldAddOneMachineAtATimeAfterTheLossOfTwo() {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            SiteWorkload workload = confirmEveryKey(site);
            site.crash(1, CrashMode.POWER_LOSS);
            site.crash(2, CrashMode.POWER_LOSS);
            site.acceptDataLoss(0);

            site.start(1, true);
            site.resize(0, 1, true);

            assertConfirms(site, workload);
            site.run(2000);
            assertThat(site.health(0).reasons())
                    .containsExactly("the site has fewer machines than each shard needs copies. Add a machine");
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @TieredSource(
            value = "REDIS_7_2, true",
            addsLong = {"REDIS_7_2, false", "VALKEY_9_1, true", "VALKEY_9_1, false"})
    void shouldNameTheRemedyWhenAMasterReturnsAsTheReplicaOfAMissingMachine(ServerVersion version, boolean returns)
            throws InterruptedException {
        // Unless the machine returns, a shard has no second copy to confirm a write with.
        try (SimulatedSite site = SimulatedSite.formed(3, 1, version, returns)) {
            SiteWorkload workload = confirmEveryKey(site);
            ClusterNode replica = site.nodes(0).stream()
                    .filter(node -> !node.isMaster())
                    .findFirst()
                    .orElseThrow();
            int other = site.machineOf(replica.master().orElseThrow());
            Fault oldCopy = site.cluster.inject(FaultSpec.parse("rollback-disk node-1,node-2"));
            assertThat(site.close(other)).isEmpty();
            site.start(other, false);
            site.run(6000);
            assertConfirms(site, workload);
            assertThat(replica.isMaster()).isTrue();

            site.crash(other, CrashMode.POWER_LOSS);
            site.crash(0, CrashMode.POWER_LOSS);
            oldCopy.close();
            site.start(0, false);
            site.run(120_000);

            assertThat(site.health(0).reasons())
                    .as(site::describe)
                    .anyMatch(reason -> reason.contains("outdated disk") && reason.contains("edge accept-data-loss"));
            if (returns) {
                site.start(other, false);
                site.awaitPlacement(3);
                workload.checkSafety();
            } else {
                site.acceptDataLoss(0);
            }
            site.run(10_000);
            assertThat(SiteWorkload.KEYS)
                    .allSatisfy(key -> assertThat(workload.write(0, key, false)).isEmpty());
        }
    }

    @Test
    @Tag("slow")
    void shouldReportUnservedSlotsAtOnceWhenAMachineStartsWithoutReachingAMaster() throws InterruptedException {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            site.run(10_000);
            assertThat(site.close(0)).isEmpty();
            site.cluster.inject(FaultSpec.parse("partition node-1,node-2,node-3 rest"));

            site.start(0, false);
            site.run(2000);

            assertThat(site.health(0).isReady()).isFalse();
            assertThat(site.health(0).toString()).contains("this machine reaches no master");
        }
    }

    private static SiteWorkload confirmEveryKey(SimulatedSite site) {
        site.run(10_000);
        SiteWorkload workload = new SiteWorkload(site);
        assertConfirms(site, workload);
        return workload;
    }

    private static void assertConfirms(SimulatedSite site, SiteWorkload workload) {
        for (String key : SiteWorkload.KEYS) {
            assertThat(workload.write(0, key, true)).as(site::describe).isEmpty();
        }
    }
}
