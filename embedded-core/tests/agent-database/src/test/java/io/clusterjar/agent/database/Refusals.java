package io.clusterjar.agent.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.SanityCheck;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import java.time.Duration;
import java.util.List;

/** Collects the failures of {@link SanityCheck#DATABASE}. */
final class Refusals {
    private Refusals() {}

    /** Returns the message of a seed that fails, if any. With a waiver, the seed must pass twice with the same trace. */
    static List<String> of(ApplicationWorkload workload) {
        Simulation simulation = Simulation.of(EmbeddedRedis.builder())
                .duration(Duration.ofSeconds(2))
                .workload(workload);
        SeedResult waived = simulation.waive(SanityCheck.DATABASE).runSeed(1);
        assertThat(waived.passed()).as(waived.report()).isTrue();
        try (PreparedRun run = simulation.prepare(1)) { // runSeed would repeat a failure in a new class loader
            SeedResult result = run.play(workload);
            if (result.passed()) {
                assertThat(result.traceHash()).isEqualTo(waived.traceHash());
                return List.of();
            }
            String message = result.violation().orElseThrow().getMessage();
            assertThat(message).contains("waive SanityCheck.DATABASE");
            return List.of(message);
        }
    }
}
