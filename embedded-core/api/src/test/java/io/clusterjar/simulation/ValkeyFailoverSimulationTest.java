package io.clusterjar.simulation;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.ServerVersion;
import io.clusterjar.check.Invariants;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultMix.Kind;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the invariants under Valkey's election timing and replicated slot migrations. */
class ValkeyFailoverSimulationTest {
    private static final long SEEDS = Long.getLong("clusterjar.test.seeds", Tier.isLong() ? 2 : 1);

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"VALKEY_8_1, 2", "VALKEY_9_1, 1", "VALKEY_9_1, 2"})
    void shouldHoldEveryInvariantWhenSlotsMigrateDuringFailovers(ServerVersion version, int replicas) {
        Simulation.of(EmbeddedCluster.builder()
                        .version(version)
                        .masters(3)
                        .replicas(replicas)
                        .nodeTimeout(Duration.ofSeconds(2)))
                .faults(FaultMix.of(Kind.MOVE, Kind.CRASH, Kind.FAILOVER, Kind.HALVES, Kind.ISOLATE)
                        .perMinute(24))
                .workload(new WritesBesideNodes())
                .invariants(Invariants.all())
                .duration(Duration.ofSeconds(40))
                .convergence(Duration.ofMinutes(5)) // MIGRATE waits a minute for an unreachable target
                .seedRange(1, SEEDS)
                .run()
                .assertPassed();
    }
}
