package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.check.Invariants;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.Topology;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies the plan steps {@code relocate}, {@code reassign} and {@code loading}. */
class RestartsInPlansTest {
    private static final FaultMix MIX = FaultMix.standard()
            .weight(FaultMix.Kind.ADDRESS, 30)
            .weight(FaultMix.Kind.LOADING, 30)
            .perMinute(20);
    private static final long SEEDS = Long.getLong("clusterjar.test.seeds", 1);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "relocate node-1",
                "relocate master(key) old=SILENT",
                "reassign node-1 replicas",
                "loading node-2",
                "loading replica(key) cause=FULL_SYNC"
            })
    void shouldInjectAndHealWhenParsedFromText(String text) {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1)) {
            List<String> addresses = cluster.addresses();

            Fault fault = PlanSteps.inject(cluster, text);

            assertThat(cluster.faults()).isNotEmpty();
            cluster.clock().advance(Duration.ofSeconds(3));
            fault.close();
            assertThat(cluster.faults()).isEmpty();
            assertThat(cluster.addresses()).isEqualTo(addresses);
            cluster.await().fastForward().converged();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"reassign node-1 node-1", "loading masters cause=FULL_SYNC", "relocate client(a)"})
    void shouldRejectTheStepWhenItCanHaveNoEffect(String text) {
        assertThatThrownBy(() -> FaultPlan.parse("@0+1000 " + text).check(new Topology(3, 1, 15_000)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Tag("slow")
    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // allows any number of seeds
    void shouldHoldEveryInvariantWhenClusterNodesMoveAndLoad() {
        run(Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(Duration.ofSeconds(5)))
                .workload(new BusyClients())
                .invariants(Invariants.all()));
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void shouldHoldEveryInvariantWhenSentinelsAndTheirNodesMoveAndLoad() {
        run(Simulation.of(EmbeddedSentinel.builder().replicas(2)).invariants(Invariants.ofSentinels()));
    }

    private static void run(Simulation simulation) {
        simulation
                .faults(MIX)
                .duration(Duration.ofSeconds(60))
                .seedRange(1, SEEDS)
                .parallelism(1)
                .run()
                .assertPassed();
    }
}
