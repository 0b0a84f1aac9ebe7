package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestReporter;

/**
 * Runs cluster scenarios on embedded nodes and on real servers, and compares the replies and the settled state after
 * each step. {@link ClusterObservation} lists the accepted differences.
 *
 * <p>Chance and machine load can decide an election or a race on real servers. A scenario therefore passes if one of
 * {@value #ATTEMPTS} real runs settles as the embedded one did in every step.
 *
 * <p>{@code clusterjar.test.scenarios} sets the number of seeds for each version, and {@code clusterjar.test.seed} the
 * first seed.
 */
@Tag("slow")
class ClusterScenariosLikeRedisTest {
    private static final List<RealServer> SERVERS = List.of(
            RealServer.REDIS_7_2,
            RealServer.REDIS_7_4,
            RealServer.REDIS_8_8,
            RealServer.VALKEY_8_1,
            RealServer.VALKEY_9_1);
    private static final int SEEDS = Integer.getInteger("clusterjar.test.scenarios", Tier.select(1, 1, 2));
    private static final long FIRST_SEED = Long.getLong("clusterjar.test.seed", 1);
    private static final int STEPS = 8;
    private static final int ATTEMPTS = 4;

    /** Real servers mostly wait, but many more than these would suspect each other on two cores. */
    private static final int CONCURRENT_SCENARIOS = 12;

    private final ExecutorService executor = Executors.newFixedThreadPool(CONCURRENT_SCENARIOS);
    private final TestReporter reporter;

    ClusterScenariosLikeRedisTest(TestReporter reporter) {
        this.reporter = reporter;
    }

    @AfterEach
    void stop() throws InterruptedException {
        executor.shutdown();
        assertThat(executor.awaitTermination(10, TimeUnit.MINUTES)).isTrue();
    }

    @TestFactory
    List<DynamicTest> shouldSettleAsTheRealServerWhenOperationsAreRandom() {
        List<DynamicTest> tests = new ArrayList<>();
        for (int i = 0; i < SEEDS; i++) {
            long seed = FIRST_SEED + i;
            String name = "seed " + seed;
            tests.addAll(compare(
                    name,
                    SERVERS,
                    server -> Scenario.record(name, server, driver -> new ScenarioGenerator(driver, seed, STEPS))));
        }
        return tests;
    }

    @TestFactory
    List<DynamicTest> shouldElectAsTheRealServerWhenTheNodeTimeoutIsShort() {
        List<DynamicTest> tests = new ArrayList<>();
        for (ElectionScenario scenario : ElectionScenario.values()) {
            tests.addAll(compare(scenario.name(), scenario.servers(), scenario::record));
        }
        return tests;
    }

    @TestFactory
    @Tag("long")
    List<DynamicTest> shouldSettleAsTheRealServerWhenVersionsDiffer() {
        List<DynamicTest> tests = new ArrayList<>();
        for (VersionScenario scenario : VersionScenario.values()) {
            tests.addAll(compare(scenario.name(), SERVERS, scenario::record));
        }
        return tests;
    }

    /** Starts the comparison with each server in the background, and returns tests that wait for the results. */
    private List<DynamicTest> compare(String name, List<RealServer> servers, Function<RealServer, Scenario> recorder) {
        List<DynamicTest> tests = new ArrayList<>();
        for (RealServer server : servers) {
            Future<List<String>> result = executor.submit(
                    () -> server.binary().isPresent() ? differingRuns(recorder.apply(server)) : List.of());
            tests.add(DynamicTest.dynamicTest(name + " on " + server, () -> {
                RealRedis.require(server);
                List<String> differences = result.get();
                if (differences.size() == ATTEMPTS) {
                    throw new AssertionError(String.join("\n\n", differences));
                }
                differences.forEach(difference -> reporter.publishEntry("repeated", difference));
            }));
        }
        return tests;
    }

    /** Returns the descriptions of the real runs before the first that matches. */
    private static List<String> differingRuns(Scenario scenario) {
        List<String> differences = new ArrayList<>();
        while (differences.size() < ATTEMPTS) {
            Optional<String> difference = scenario.replay();
            if (difference.isEmpty()) {
                break;
            }
            differences.add(difference.get());
        }
        return differences;
    }
}
