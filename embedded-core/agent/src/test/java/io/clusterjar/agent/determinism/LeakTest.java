package io.clusterjar.agent.determinism;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterjar.agent.clients.Deployments;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs leave nothing behind, although killed instances close nothing. {@link SeedSweep} checks more seeds. */
@Tag("slow")
@Isolated
class LeakTest {

    private static final FaultPlan KILLS = FaultPlan.parse("@2s+1s crash client(app-1); @5s+1s crash client(app-2)");
    private static final int SEEDS = 5;
    private static final long HEAP_TOLERANCE_MB = 5;
    private static final long DIRECT_TOLERANCE_BYTES = 64 << 10;

    /** A field, so that the class loader and its caches stay reachable while they are measured. */
    private Simulation simulation;

    /** The Spring application includes Lettuce. */
    static List<Stack> stacks() {
        return Tier.isLong() ? List.of(Stack.values()) : List.of(Stack.SPRING);
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void shouldHoldNoMoreAfterManySeedsThanBefore(Stack stack) throws Exception {
        Footprint before = Footprint.measure();
        simulation = stack.simulation().duration(Duration.ofSeconds(10));
        runWithKills(0);
        Footprint warm = Footprint.measure();

        for (int seed = 1; seed <= SEEDS; seed++) {
            runWithKills(seed);
        }

        // Threads end, and buffers are freed, shortly after the run and the collection.
        await().pollInSameThread().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            Footprint after = Footprint.measure();
            assertThat(after.processes()).as("processes").isLessThanOrEqualTo(before.processes());
            assertThat(after.springContexts()).as("contexts").isLessThanOrEqualTo(before.springContexts());
            assertThat(after.eventLoops()).as("event loops").isLessThanOrEqualTo(warm.eventLoops());
            assertThat(after.loaders()).as("class loaders").isBetween(1L, before.loaders() + 1);
            assertThat(after.threads()).as("threads").isLessThanOrEqualTo(warm.threads());
            assertThat(after.heapMb()).as("heap").isLessThanOrEqualTo(warm.heapMb() + HEAP_TOLERANCE_MB);
            assertThat(after.directBytes())
                    .as("direct memory")
                    .isLessThanOrEqualTo(warm.directBytes() + DIRECT_TOLERANCE_BYTES);
        });
    }

    private void runWithKills(long seed) {
        Deployments.assertPassed(simulation.runSeed(seed, KILLS));
    }
}
