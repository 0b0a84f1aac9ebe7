package io.clusterjar.simulation;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.check.Invariants;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultMix.Kind;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks all invariants under replica migration, conflicting slot claims, and nodes that restart into a changed
 * topology. {@code -Dclusterjar.test.seeds=10000} runs more seeds.
 */
@Timeout(value = 1, unit = TimeUnit.DAYS)
@Tag("slow")
class SlotAndReplicaMigrationTest {
    private static final long SEEDS = Long.getLong("clusterjar.test.seeds", Tier.isLong() ? 15 : 5);
    private static final long FIRST_SEED = Long.getLong("clusterjar.test.seed", 1);

    /** The first master loses both replicas, receives one from another master, and then crashes. */
    private static final String ORPHAN = """
            @1000+35000 crash node-4,node-7
            @20000+12000 crash node-1
            """;

    private static Simulation simulation(int replicas, FaultSource faults) {
        return Simulation.of(
                        EmbeddedCluster.builder().masters(3).replicas(replicas).nodeTimeout(Duration.ofSeconds(2)))
                .faults(faults)
                .workload(new WritesBesideNodes())
                .invariants(Invariants.all())
                .duration(Duration.ofSeconds(40))
                .convergence(Duration.ofMinutes(5)) // MIGRATE waits a minute for an unreachable target
                .seedRange(FIRST_SEED, FIRST_SEED + SEEDS - 1)
                .parallelism(2);
    }

    @Test
    void shouldMigrateAReplicaToAnOrphanedMaster() {
        simulation(2, FaultPlan.parse(ORPHAN))
                .probes(Probe.reached("became-replica"), Probe.reached("elected"))
                .run()
                .assertPassed();
    }

    @Test
    void shouldAgreeOnSlotOwnersWhenSlotsMigrateUnderFaults() {
        simulation(
                        1,
                        FaultMix.of(Kind.MOVE, Kind.CRASH, Kind.FAILOVER, Kind.HALVES, Kind.ISOLATE)
                                .perMinute(24))
                .probes(Probe.reached("slots-moved"), Probe.reached("elected"))
                .run()
                .assertPassed();
    }
}
