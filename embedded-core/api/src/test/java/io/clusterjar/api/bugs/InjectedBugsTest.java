package io.clusterjar.api.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.api.support.TestHooks;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.LossContract;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.SimulationResult;
import io.clusterjar.simulation.WritesBesideNodes;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that an invariant detects each injected cluster bug within a given number of seeds, and that the same seeds
 * pass without the bug.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("slow")
class InjectedBugsTest {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_FAULTS_AFTER_SHRINKING = 4;
    private static final int SHRINKING_RUNS = 300;

    /**
     * The simulation that exposes one bug.
     *
     * @param faults a fault plan, or null for the standard mix at a high rate
     * @param seeds the number of seeds within which the bug is detected
     * @param caughtBy the invariant that detects it
     */
    private record Scenario(
            int masters, int replicas, @Nullable String faults, int seconds, int seeds, String caughtBy) {
        static Scenario mix(int seeds, String caughtBy) {
            return new Scenario(3, 1, null, 60, seeds, caughtBy);
        }

        FaultSource source() {
            return faults == null ? FaultMix.standard().perMinute(20) : FaultPlan.parse(faults);
        }

        Simulation simulation(@Nullable InjectedBug bug) {
            EmbeddedClusterBuilder spec = EmbeddedCluster.builder()
                    .masters(masters)
                    .replicas(replicas)
                    .nodeTimeout(NODE_TIMEOUT);
            List<Invariant> invariants = new ArrayList<>(Invariants.all());
            invariants.add(Invariants.lostWritesAreExcused(new LossContract(
                    NODE_TIMEOUT,
                    LossContract.DEFAULT_VALIDITY_FACTOR,
                    Duration.ofSeconds(10),
                    Duration.ZERO,
                    NODE_TIMEOUT.multipliedBy(2)))); // Allows for clock drift and slow disks.
            return Simulation.of(bug == null ? spec : TestHooks.injectBug(spec, bug))
                    .faults(source())
                    .workload(new WritesBesideNodes())
                    .invariants(invariants)
                    .duration(Duration.ofSeconds(seconds))
                    .convergence(Duration.ofSeconds(70)) // Longer than any backward clock jump.
                    .parallelism(2);
        }
    }

    private static Scenario scenario(InjectedBug bug) {
        return switch (bug) {
            // Two masters fail together, and their replicas request votes before they learn of each other.
            case VOTES_TWICE -> new Scenario(5, 1, """
                        @500+30000 slow all rest latency=400000 jitter=100000
                        @1000+20000 crash node-1
                        @1000+20000 crash node-2
                        """, 20, 4, "one-vote-per-epoch");
            // A voter crashes after voting.
            case DOES_NOT_PERSIST_VOTE ->
                new Scenario(3, 1, "@1000+8000 crash node-1\n@8500+1000 crash node-2", 12, 1, "one-vote-per-epoch");
            case NEEDS_NO_MAJORITY -> Scenario.mix(2, "majority-elects");
            // A master returns while its successor is unreachable.
            case SENDS_NO_UPDATE ->
                new Scenario(
                        3,
                        1,
                        "@1000+10000 cut node-1 rest\n@10500+30000 cut node-4 rest",
                        25,
                        1,
                        "lost-writes-are-excused");
            case SENDS_A_BYTE_TWICE -> Scenario.mix(2, "replica-is-a-prefix");
            case SERVES_IN_A_MINORITY -> Scenario.mix(2, "minority-does-not-serve");
            case EXPIRES_ON_REPLICAS -> Scenario.mix(1, "replica-expires-nothing");
            case KEEPS_ITS_SLOTS -> Scenario.mix(2, "converges");
            // One replica falls behind, then its master crashes.
            case IGNORES_ITS_RANK ->
                new Scenario(
                        3,
                        2,
                        "@1000+20000 cut node-1 node-4 planes=REPLICATION\n@3000+20000 crash node-1",
                        12,
                        2,
                        "freshest-stands-first");
            case FEEDS_REPLICAS_LATE -> Scenario.mix(1, "replicas-are-fed-first");
            case KEEPS_THE_OLD_EPOCH -> Scenario.mix(2, "one-owner-per-epoch");
            case ACCEPTS_STALE_EPOCH -> Scenario.mix(2, "epochs-never-step-back");
            default -> throw new IllegalArgumentException(bug + " has no scenario in a cluster of test nodes");
        };
    }

    @ParameterizedTest
    @EnumSource(value = InjectedBug.class, names = "(SENTINEL|SITE)_.*", mode = EnumSource.Mode.MATCH_NONE)
    @Tag("long")
    void shouldDetectAnInjectedBugAndShrinkItsFailureToFewFaults(InjectedBug bug) {
        Scenario scenario = scenario(bug);
        Simulation simulation = scenario.simulation(bug);

        List<SeedResult> failures =
                simulation.seedRange(1, scenario.seeds()).run().failures();

        assertThat(failures)
                .extracting(failure -> failure.violation().orElseThrow().invariant())
                .contains(scenario.caughtBy());
        assertThat(simulation
                        .shrink(failures.getFirst(), SHRINKING_RUNS)
                        .after()
                        .plan()
                        .steps())
                .hasSizeLessThanOrEqualTo(MAX_FAULTS_AFTER_SHRINKING);
    }

    /** The remaining invariants are violated in {@code InvariantDetectionTest} and in the next test. */
    @Test
    @Tag("long")
    void shouldHaveABugForEveryInvariantNotTestedDirectly() {
        List<String> caught = Arrays.stream(InjectedBug.values())
                .filter(bug -> !bug.name().matches("(SENTINEL|SITE)_.*"))
                .map(bug -> scenario(bug).caughtBy())
                .toList();

        assertThat(Invariants.all())
                .extracting(Invariant::name)
                .filteredOn(name -> !caught.contains(name))
                .containsExactly("one-winner-per-epoch", "all-agree-at-the-end");
    }

    /** A run ends at its first violation, so this invariant is checked on its own. */
    @Test
    void shouldFindTwoWinnersOfAnEpochWhenVotersVoteTwice() {
        Scenario scenario = scenario(InjectedBug.VOTES_TWICE);

        SimulationResult result = scenario.simulation(InjectedBug.VOTES_TWICE)
                .invariants(Invariants.oneWinnerPerEpoch())
                .seedRange(1, scenario.seeds())
                .run();

        assertThat(result.failures())
                .extracting(failure -> failure.violation().orElseThrow().invariant())
                .contains("one-winner-per-epoch");
    }

    @ParameterizedTest
    @EnumSource(value = InjectedBug.class, names = "(SENTINEL|SITE)_.*", mode = EnumSource.Mode.MATCH_NONE)
    @Tag("long")
    void shouldPassTheSameSeedsWithoutTheBug(InjectedBug bug) {
        Scenario scenario = scenario(bug);

        scenario.simulation(null).seedRange(1, scenario.seeds()).run().assertPassed();
    }
}
