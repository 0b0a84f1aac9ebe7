package io.clusterjar.api.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.api.support.TestHooks;
import io.clusterjar.check.Invariants;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.SimulationResult;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the Sentinel invariants hold under faults, and that they detect each injected bug within a given number
 * of seeds. {@code -Dclusterjar.test.sentinel.seeds=10000} runs more seeds.
 */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@Tag("slow")
class InjectedSentinelBugsTest {
    private static final int MAX_FAULTS_AFTER_SHRINKING = 4;
    private static final int SHRINKING_RUNS = 100;
    private static final int MAX_THREADS = 64;
    private static final int SEEDS_PER_OVERTAKEN = 500;
    private static final int SEEDS = Integer.getInteger("clusterjar.test.sentinel.seeds", 20);

    /**
     * A master crashes under high latency, so that several sentinels compete for leadership. Voters crash after voting.
     */
    private static final FaultPlan RIVALS = FaultPlan.parse("""
            @500+30000 slow all rest latency=400000 jitter=100000
            @1000+20000 crash node-1
            @5000+200 crash sentinel-1
            @5010+200 crash sentinel-2
            """);

    private static Simulation simulation(EmbeddedSentinelBuilder spec, int sentinels, FaultSource faults) {
        return Simulation.of(spec.replicas(2)
                        .sentinels(sentinels)
                        .quorum(sentinels / 2 + 1)
                        .downAfter(Duration.ofSeconds(2))
                        .failoverTimeout(Duration.ofSeconds(10)))
                .faults(faults)
                .invariants(Invariants.ofSentinels())
                .duration(Duration.ofSeconds(faults == RIVALS ? 20 : 60))
                .convergence(Duration.ofSeconds(120))
                .parallelism(Math.min(Runtime.getRuntime().availableProcessors(), MAX_THREADS));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    @Tag("long")
    void shouldHoldInvariantsUnderRandomFaults(int sentinels) {
        SimulationResult result = simulation(
                        EmbeddedSentinel.builder(),
                        sentinels,
                        FaultMix.standard().perMinute(20))
                .seedRange(1, SEEDS)
                .run();

        assertThat(result.failures())
                .filteredOn(failure -> !isKnownRedisBehaviour(failure))
                .isEmpty();
        assertThat(result.failures()).hasSizeLessThanOrEqualTo(SEEDS / SEEDS_PER_OVERTAKEN);
    }

    /**
     * Returns true for an overtaken failover, which real sentinels also have (see {@code SentinelEventsLikeRedisTest}).
     */
    private static boolean isKnownRedisBehaviour(SeedResult failure) {
        return failure.violation().orElseThrow().invariant().equals("no-failover-is-overtaken");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    @Tag("long")
    void shouldHoldInvariantsWithCompetingLeaders(int sentinels) {
        SimulationResult result = simulation(EmbeddedSentinel.builder(), sentinels, RIVALS)
                .seedRange(1, 20)
                .run();

        assertThat(result.failures()).isEmpty();
    }

    /** The faults that expose one bug, the number of seeds needed, and the invariant that detects it. */
    private record Scenario(int seeds, FaultSource faults, String caughtBy) {}

    private static Scenario scenario(InjectedBug bug) {
        return switch (bug) {
            case SENTINEL_VOTES_TWICE, SENTINEL_DOES_NOT_PERSIST_VOTE ->
                new Scenario(2, RIVALS, "one-leader-vote-per-epoch");
            case SENTINEL_NEEDS_NO_MAJORITY -> new Scenario(2, RIVALS, "one-leader-per-epoch");
            case SENTINEL_ACCEPTS_STALE_HELLO ->
                new Scenario(3, FaultMix.standard().perMinute(20), "configurations-never-step-back");
            case SENTINEL_DOES_NOT_DEMOTE -> new Scenario(1, FaultPlan.parse("@1000+9000 crash node-1"), "converges");
            default -> throw new IllegalArgumentException(bug + " is hunted in InjectedBugsTest");
        };
    }

    @ParameterizedTest
    @EnumSource(value = InjectedBug.class, names = "SENTINEL_.*", mode = EnumSource.Mode.MATCH_ALL)
    void shouldDetectAndShrinkAnInjectedBug(InjectedBug bug) {
        Scenario scenario = scenario(bug);
        Simulation simulation = simulation(TestHooks.injectBug(EmbeddedSentinel.builder(), bug), 3, scenario.faults());

        List<SeedResult> failures =
                simulation.seedRange(1, scenario.seeds()).run().failures();

        assertThat(failures)
                .extracting(failure -> failure.violation().orElseThrow().invariant())
                .contains(scenario.caughtBy());
        assertThat(simulation
                        .shrink(failures.get(0), SHRINKING_RUNS)
                        .after()
                        .plan()
                        .steps())
                .hasSizeLessThanOrEqualTo(MAX_FAULTS_AFTER_SHRINKING);
    }
}
