package com.example.billing;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.api.RedissonClient;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks that the rules of {@link BillingTest} find each bug, and that its fix removes the failure. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BugSearchTest {
    private static final int MAX_SEEDS = 60;
    private static final int SHRINKING_RUNS = 30;
    private static final Simulation MINUTE =
            Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1)).faults(FaultMix.application());
    private static final Simulation SHORT = MINUTE.duration(Duration.ofSeconds(12));

    /** Its copies share their class loaders, so only the first run loads Spring. */
    private final ApplicationWorkload billing = ApplicationWorkload.of(BillingApplication.class);

    /** Kept between tests, because a copy with a further service has its own class loaders. */
    private final Map<Bug, ApplicationWorkload> fixedWorkloads = new EnumMap<>(Bug.class);

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DOUBLE_CHARGE   | @0s+12s call clients action=drop-reply pattern="* account:customer-2 *"
            STALE_TOPOLOGY  | @6s+0s address master(k256) permanent=true
            STALE_CACHE     | @0s+12s call clients action=crash pattern="COMMIT" nth=2 duration=1s
            RACING_FILL     | ''
            EARLY_UNLOCK    | ''
            """)
    void shouldFailOnlyWithoutTheFixWhenThePlanIsKnown(Bug bug, String steps) {
        Simulation simulation = SHORT.faults(FaultPlan.parse(steps));

        SeedResult failure = find(simulation, bug.workload(billing, false));

        assertShows(bug, failure);
        assertPassed(simulation.workload(fixed(bug)).runSeed(failure.seed()));
    }

    /** The worker needs class loaders of its own, with and without the fix. */
    @Tag("long")
    @Test
    void shouldFailOnlyWithoutFencingWhenAWorkerPauses() {
        shouldFailOnlyWithoutTheFixWhenThePlanIsKnown(
                Bug.TWO_LOCK_OWNERS, "@0s+12s call clients action=pause pattern=\"select *max(number)*\" duration=9s");
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void shouldFindShrinkAndReplayEachBugWhenTheFaultsAreRandom(Bug bug) {
        assertThat(findShrinkAndReplay(bug).steps()).hasSizeLessThanOrEqualTo(3);
    }

    @Tag("slow")
    @Test
    void shouldRejectATopUpWithoutAnyFaultWhenTheLockIsRemoved() {
        Simulation simulation = MINUTE.duration(Duration.ofSeconds(1)).faults(FaultPlan.parse(""));

        assertShows(Bug.EARLY_UNLOCK, find(simulation, Bug.EARLY_UNLOCK.workload(billing.imports(NoLock.class), true)));
    }

    static class NoLock {
        @Bean
        Credits credits(CustomerRepository customers, RedissonClient redisson, TransactionTemplate transaction) {
            return new Credits(customers, redisson, transaction, true) {
                @Override
                void withLock(String customer, Runnable action) {
                    action.run();
                }
            };
        }
    }

    /** {@code -Dbilling.seeds=100} compares more seeds. */
    @Tag("long")
    @Test
    void shouldRepeatEachSeedWhenTheOrderAndTheClassLoaderDiffer() {
        int count = Integer.getInteger("billing.seeds", 2);
        Simulation warm = SHORT.workload(fixed(Bug.TWO_LOCK_OWNERS));
        Simulation fresh =
                SHORT.workload(Bug.TWO_LOCK_OWNERS.workload(ApplicationWorkload.of(BillingApplication.class), true));
        long[] traces = LongStream.rangeClosed(1, count)
                .map(seed -> warm.runSeed(seed).traceHash())
                .toArray();

        for (int seed = count; seed > 0; seed--) {
            assertThat(fresh.runSeed(seed).traceHash()).as("seed %d", seed).isEqualTo(traces[seed - 1]);
        }
    }

    private ApplicationWorkload fixed(Bug bug) {
        return fixedWorkloads.computeIfAbsent(bug, it -> it.workload(billing, true));
    }

    /** Returns the shrunk plan. */
    private FaultPlan findShrinkAndReplay(Bug bug) {
        ApplicationWorkload buggy = bug.workload(billing, false);
        Simulation simulation = MINUTE.workload(buggy);
        SeedResult failure = find(simulation, buggy);
        assertShows(bug, failure);

        SeedResult shrunk = simulation.shrink(failure, SHRINKING_RUNS).after();
        assertThat(shrunk.plan().steps()).hasSizeLessThan(failure.plan().steps().size());

        SeedResult replayed = playOnce(simulation.prepare(shrunk.replayLine()), buggy);
        assertShows(bug, replayed);
        assertThat(replayed.traceHash()).isEqualTo(shrunk.traceHash());

        assertPassed(MINUTE.workload(fixed(bug)).runSeed(failure.seed()));
        return shrunk.plan();
    }

    /** Returns the result of the first seed that fails. */
    private static SeedResult find(Simulation simulation, ApplicationWorkload workload) {
        return LongStream.rangeClosed(1, MAX_SEEDS)
                .mapToObj(seed -> playOnce(simulation.workload(workload).prepare(seed), workload))
                .filter(result -> !result.passed())
                .findFirst()
                .orElseThrow(() -> new AssertionError("All " + MAX_SEEDS + " seeds passed"));
    }

    /** Plays a run. {@code runSeed} and {@code replay} would load Spring again to repeat each failure. */
    private static SeedResult playOnce(PreparedRun run, ApplicationWorkload workload) {
        try (run) {
            return run.play(workload);
        }
    }

    private static void assertShows(Bug bug, SeedResult result) {
        assertThat(result.violation()).as(result::report).isPresent();
        assertThat(result.violation().orElseThrow()).hasMessageContaining(bug.symptom());
    }

    private static void assertPassed(SeedResult result) {
        assertThat(result.violation()).as(result::report).isEmpty();
    }
}
