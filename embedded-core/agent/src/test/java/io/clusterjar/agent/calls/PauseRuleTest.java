package io.clusterjar.agent.calls;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.Workloads;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The manual's rule for the pause between rounds: below a fifth of the job's period, and below 500 ms. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PauseRuleTest {
    private static final int PERIODS = 10;

    private final ApplicationWorkload workload = Workloads.of(Counter.class).scenario(Rounds.class);

    /** Loses the views that arrive between the two calls of its job. */
    public static class Counter implements Application {
        Jedis requests;
        Jedis job;
        long periodMs;
        long stored;

        @Override
        public void start(Instance app) {
            HostAndPort address = HostAndPort.from(app.redis().nodes().get(0));
            requests = new Jedis(address);
            job = new Jedis(address);
            periodMs = Long.parseLong(app.properties().get("periodMs"));
            var _ = Executors.newScheduledThreadPool(1)
                    .scheduleAtFixedRate(this::flush, periodMs, periodMs, MILLISECONDS);
        }

        private void flush() {
            String views = job.get("views");
            if (views != null) {
                stored += Long.parseLong(views);
                job.del("views");
            }
        }
    }

    public static class Rounds implements Scenario {
        @Override
        public void run(Instances apps) {
            Instance app = apps.any();
            Counter counter = app.call(() -> app.bean(Counter.class));
            long pauseMs = Long.parseLong(app.properties().get("pauseMs"));
            long rounds = PERIODS * counter.periodMs / pauseMs;
            for (long round = 0; round < rounds; round++) {
                app.call(() -> counter.requests.incr("views"));
                app.run().sleep(Duration.ofMillis(pauseMs));
            }
            app.run().sleep(Duration.ofMillis(2 * counter.periodMs));
            assertThat(counter.stored).as("stored views").isEqualTo(rounds);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"1000, 100", "1000, 150", "2000, 330", "30000, 400"})
    void shouldFindALostUpdateWithOtherPeriods(String periodMs, String pauseMs) {
        shouldFindALostUpdateWithMostSeeds(periodMs, pauseMs);
    }

    @ParameterizedTest
    @CsvSource({"100, 15", "1000, 198", "5000, 495"})
    void shouldFindALostUpdateWithMostSeeds(String periodMs, String pauseMs) {
        Simulation simulation = Simulation.of(EmbeddedRedis.builder())
                .duration(Duration.ofMinutes(10))
                .endsWithThreads()
                .workload(workload.property("periodMs", periodMs).property("pauseMs", pauseMs));

        assertThat(IntStream.rangeClosed(1, 10)
                        .mapToObj(seed -> simulation.runSeed(seed, FaultPlan.NONE))
                        .filter(result -> !result.passed())
                        .map(SeedResult::report))
                .allMatch(report -> report.contains("stored views"))
                .hasSizeGreaterThanOrEqualTo(8);
    }
}
