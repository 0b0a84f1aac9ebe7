package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ChaosSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.report.DeploymentSummary;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault has its current name everywhere. */
class FaultNamesTest {
    @ParameterizedTest
    @CsvSource({
        "cut node-1 rest, cut, isolate",
        "slow node-1 rest latency=1000, slow, latency",
        "narrow node-1 rest bytes=100000, narrow, bandwidth"
    })
    void shouldUseTheCurrentNameWhenThePlanHasTheOldOne(String fault, String old, String current) {
        SeedResult result = Simulation.of(EmbeddedCluster.builder().masters(3).replicas(0))
                .faults(FaultPlan.parse("@100+500 " + fault))
                .duration(Duration.ofSeconds(1))
                .runSeed(1);

        assertThat(result.report("")).contains(current + " node-1").doesNotContain(old + " node-1");
        assertThat(result.probes()).contains("fault-" + current).doesNotContain("fault-" + old);
    }

    @Test
    void shouldUseTheCurrentNamesWhenAReportShowsAMix() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1)) {
            cluster.chaos(ChaosSpec.of("standard perMinute=60 isolation=9 slow=20 bandwidth=3"));

            assertThat(String.join("\n", DeploymentSummary.notes(Handles.deployment(cluster))))
                    .contains("faults = \"standard perMinute=60.0 isolate=9 latency=20 bandwidth=3\"");
        }
    }
}
