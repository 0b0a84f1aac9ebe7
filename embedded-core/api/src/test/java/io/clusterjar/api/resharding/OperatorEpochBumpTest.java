package io.clusterjar.api.resharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.api.support.TestHooks;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.LossContract;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.WritesBesideNodes;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that lost writes are excused if an operator's action gave a replaced master a higher epoch, and not otherwise.
 */
class OperatorEpochBumpTest {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);

    private static Simulation simulation(EmbeddedClusterBuilder spec, String faults) {
        return Simulation.of(spec.masters(3).replicas(1).nodeTimeout(NODE_TIMEOUT))
                .faults(FaultPlan.parse(faults))
                .workload(new WritesBesideNodes())
                .invariants(Invariants.lostWritesAreExcused(LossContract.of(NODE_TIMEOUT)))
                .duration(Duration.ofSeconds(25));
    }

    /**
     * Node-2 receives the slot before it learns that it was replaced. It bumps its epoch and thereby regains all its
     * slots.
     */
    @Tag("slow")
    @Test
    void shouldExcuseLostWritesWhenAReplacedMasterGetsASlot() {
        Simulation simulation = simulation(EmbeddedCluster.builder(), """
                @8299+1685 move node-2 from=8174
                @9553+3843 cut node-2 rest planes=BUS way=one mode=HOLD
                """);

        assertThat(simulation.runSeed(123).violation()).isEmpty();
    }

    /** The epoch bump happened long before the master was replaced, so it does not excuse the loss. */
    @Test
    void shouldReportLostWritesWhenTheBumpPrecededTheFailover() {
        String faults = """
                @100+100 move node-1 from=8174
                @1000+10000 cut node-1 rest
                @10500+30000 cut node-4 rest
                """;

        assertThat(simulation(TestHooks.injectBug(EmbeddedCluster.builder(), InjectedBug.SENDS_NO_UPDATE), faults)
                        .runSeed(1)
                        .violation()
                        .map(InvariantViolation::invariant))
                .contains("lost-writes-are-excused");
        assertThat(simulation(EmbeddedCluster.builder(), faults).runSeed(1).violation())
                .isEmpty();
    }
}
