package io.clusterjar.simulation;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.check.Invariants;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks all invariants under the standard fault mix. {@code -Dclusterjar.test.seeds=10000} runs more seeds. */
@Timeout(value = 1, unit = TimeUnit.DAYS)
class StandardMixTest {
    private static final long SEEDS = Long.getLong("clusterjar.test.seeds", Tier.select(2, 6));
    private static final long FIRST_SEED = Long.getLong("clusterjar.test.seed", 1);
    private static final int THREADS = 2;

    /** A regression case. It is stored as steps, because the plan that the mix generates for a seed may change. */
    private static final String SLOW_DISK_WHILE_CATCHING_UP = """
            @517+16351 cut node-1,node-9,node-10,node-12,node-14 rest
            @36656+1399 cut node-1,node-2,node-3,node-5,node-7,node-10,node-11,node-13,node-14 node-4,node-6,node-8,node-9,node-12,node-15 mode=RESET
            @51906+2145 pause node-1
            @57973+9753 cut node-3,node-4,node-9,node-12,node-13,node-15 node-1,node-2,node-5,node-6,node-7,node-8,node-10,node-11,node-14 mode=HOLD
            @66608+2584 slow all rest latency=352000 jitter=250000
            @70195+8270 cut node-2,node-5,node-8,node-9,node-11,node-12,node-13 rest mode=HOLD
            @76962+8540 disk node-1 kind=SLOW by=863
            """;

    private static Simulation simulation(EmbeddedClusterBuilder spec) {
        return Simulation.of(spec.nodeTimeout(Duration.ofSeconds(5)))
                .faults(FaultMix.standard().perMinute(12))
                .workload(new BusyClients())
                .invariants(Invariants.all());
    }

    @Test
    void shouldHoldEveryInvariantWithSixNodes() {
        simulation(EmbeddedCluster.builder().masters(3).replicas(1))
                .probes(
                        Probe.reached("elected"),
                        Probe.reached("vote-granted"),
                        Probe.reached("command-done"),
                        Probe.reached("command-refused"))
                .seedRange(FIRST_SEED, FIRST_SEED + SEEDS - 1)
                .parallelism(THREADS)
                .run()
                .assertPassed();
    }

    @Test
    void shouldHoldEveryInvariantWithFifteenNodes() {
        simulation(EmbeddedCluster.builder().masters(5).replicas(2))
                .duration(Duration.ofSeconds(40))
                .seedRange(FIRST_SEED + 3, FIRST_SEED + 2 + Math.max(1, SEEDS / 6))
                .parallelism(THREADS)
                .run()
                .assertPassed();
    }

    @Test
    void shouldConvergeWhenASlowDiskPausesANodeThatCatchesUp() {
        Simulation.of(EmbeddedCluster.builder().masters(5).replicas(2).nodeTimeout(Duration.ofSeconds(5)))
                .faults(FaultPlan.parse(SLOW_DISK_WHILE_CATCHING_UP))
                .duration(Duration.ofSeconds(90))
                .seeds("51")
                .run()
                .assertPassed();
    }
}
