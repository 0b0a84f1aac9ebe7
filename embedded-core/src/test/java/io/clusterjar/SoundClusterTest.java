package io.clusterjar;

import io.clusterjar.check.Invariant;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.LossContract;
import io.clusterjar.simulation.Probe;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.WritesBesideNodes;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster without planted mistakes holds every invariant, whatever happens to it. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("once")
@Tag("slow")
class SoundClusterTest {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);

    private static Simulation simulation(int masters, int replicas, double faultsPerMinute) {
        List<Invariant> invariants = new ArrayList<>(Invariants.all());
        invariants.add(Invariants.lostWritesAreExcused(new LossContract(
                NODE_TIMEOUT,
                LossContract.DEFAULT_VALIDITY_FACTOR,
                Duration.ofSeconds(10),
                Duration.ZERO,
                NODE_TIMEOUT.multipliedBy(2)))); // clocks drift, and disks are slow
        return Simulation.of(EmbeddedCluster.builder()
                        .masters(masters)
                        .replicas(replicas)
                        .nodeTimeout(NODE_TIMEOUT))
                .faults(FaultMix.standard().perMinute(faultsPerMinute))
                .workload(new WritesBesideNodes())
                .invariants(invariants)
                .duration(Duration.ofSeconds(60))
                .parallelism(2);
    }

    @Test
    void shouldHoldEverythingWhenSixNodesMeetTheMix() {
        simulation(3, 1, 20)
                .probes(
                        Probe.reached("elected"),
                        Probe.reached("vote-denied-master-up"),
                        Probe.reached("election-barred"))
                .seedRange(15, 34)
                .run()
                .assertPassed();
    }

    @Test
    void shouldHoldEverythingWhenFifteenNodesMeetTheMix() {
        simulation(5, 2, 20).seedRange(1, 4).run().assertPassed();
    }

    /**
     * Faults follow each other so fast that what Redis leaves open is reached: a replaced master and its successor vote
     * in the same epoch; a replaced master starts again where it is alone; a winner that is replaced at once counts its
     * votes again; votes of a former election come after the candidate decided to stand again and before it asked.
     */
    @Test
    void shouldHoldEverythingWhenFaultsComeFast() {
        simulation(3, 1, 60).seedRange(1, 10).run().assertPassed();
    }
}
