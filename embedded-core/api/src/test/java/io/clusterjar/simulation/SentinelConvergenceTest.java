package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SentinelConvergenceTest {
    /** The seed leaves a replica attached to the old master, which sentinels correct after the failover timeout. */
    @Test
    void shouldPassWhenSentinelsNeedTheFailoverTimeoutToRepointAReplica() {
        Simulation simulation = Simulation.of(
                        EmbeddedSentinel.builder().replicas(2).downAfter(Duration.ofSeconds(2)))
                .faults(FaultMix.standard().perMinute(20))
                .duration(Duration.ofSeconds(20));

        assertThat(simulation.convergence(Duration.ofSeconds(100)).runSeed(2).violation())
                .hasValueSatisfying(it -> assertThat(it).hasMessageContaining("raise Simulation.convergence(..)"));
        assertThat(simulation.runSeed(2).violation()).isEmpty();
    }
}
