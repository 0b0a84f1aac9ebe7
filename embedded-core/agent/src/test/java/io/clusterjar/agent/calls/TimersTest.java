package io.clusterjar.agent.calls;

import static java.util.concurrent.TimeUnit.SECONDS;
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
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Correct tests that check a timer with a small margin. All sleeps are in virtual time. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TimersTest {
    private static final String PROPERTY = "clusterjar.delay-jobs";
    private static final int SEEDS = 10;

    private final ApplicationWorkload workload = Workloads.of(Service.class).scenario(Checks.class);

    /** Makes one call in each job and request. The side that the property {@code twoCalls} names reads first. */
    public static class Service implements Application {
        final ScheduledExecutorService timer = Executors.newScheduledThreadPool(4);
        Instance app;

        @Override
        public void start(Instance started) {
            app = started;
        }

        long add(String side, long amount) {
            try (Jedis jedis = new Jedis(HostAndPort.from(app.redis().nodes().get(0)))) {
                if (side.equals(app.properties().get("twoCalls"))) {
                    jedis.get("count");
                } else if (("slow " + side).equals(app.properties().get("twoCalls"))) {
                    jedis.blpop(0.06, "empty");
                }
                return jedis.incrBy("count", amount);
            }
        }
    }

    public static class Checks implements Scenario {
        private Instance app;
        private Service service;
        private long buffered;

        @Override
        public void run(Instances apps) {
            app = apps.any();
            service = app.call(() -> app.bean(Service.class));
            switch (app.properties().get("check")) {
                case "flush" -> checkFlush();
                case "timer" -> checkTimer();
                case "quota" -> checkQuota();
                default -> checkFixedDelay();
            }
        }

        private void checkFlush() {
            Runnable flush = () -> {
                long amount = buffered;
                buffered = 0;
                service.add("job", amount);
            };
            var _ = app.call(() -> service.timer.scheduleAtFixedRate(flush, 1, 1, SECONDS));
            for (int round = 1; round <= 15; round++) {
                app.execute(() -> buffered++);
                sleep(1_100);
                assertThat(request(0)).isEqualTo(round);
            }
        }

        private void checkTimer() {
            for (int round = 1; round <= 5; round++) {
                var _ = app.call(() -> service.timer.schedule(this::job, 3, SECONDS));
                sleep(3_500);
                assertThat(request(0)).isEqualTo(round);
            }
        }

        private void checkQuota() {
            var _ = app.call(() -> service.timer.scheduleAtFixedRate(this::job, 1, 1, SECONDS));
            sleep(100);
            for (int round = 0; round < 10; round++) {
                sleep(1_000);
                assertThat(request(-1)).isZero();
            }
        }

        private void checkFixedDelay() {
            var _ = app.call(() -> service.timer.scheduleWithFixedDelay(this::job, 2, 2, SECONDS));
            while (app.run().nowMs() < 120_000) {
                request(0);
                sleep(330);
            }
            assertThat(request(0)).isGreaterThanOrEqualTo(57);
        }

        private void job() {
            service.add("job", 1);
        }

        private long request(long amount) {
            return app.call(() -> service.add("request", amount));
        }

        private void sleep(long ms) {
            app.run().sleep(Duration.ofMillis(ms));
        }
    }

    @AfterEach
    void clearProperty() {
        System.clearProperty(PROPERTY);
    }

    private Stream<String> failures(String check, String twoCalls, int seeds) {
        Simulation simulation = Simulation.of(EmbeddedRedis.builder())
                .duration(Duration.ofMinutes(3))
                .endsWithThreads()
                .workload(workload.property("check", check).property("twoCalls", twoCalls));
        return IntStream.rangeClosed(1, seeds)
                .mapToObj(seed -> simulation.runSeed(seed, FaultPlan.NONE))
                .filter(result -> !result.passed())
                .map(SeedResult::report);
    }

    @ParameterizedTest
    @ValueSource(strings = {"flush", "timer", "quota", "fixed delay"})
    void shouldPassWhenJobsAndRequestsMakeOneCall(String check) {
        assertThat(failures(check, "none", Tier.select(1, 2, check.equals("fixed delay") ? 3 : SEEDS)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"flush", "timer", "quota", "fixed delay"})
    void shouldPassWhenDelaysAreOff(String check) {
        System.setProperty(PROPERTY, "false");

        assertThat(failures(check, "job", Tier.select(1, 1, 3))).isEmpty();
    }

    @Test
    void shouldReportAPendingHoldWhenTheJobMakesTwoCalls() {
        assertThat(failures("quota", "job", SEEDS)
                        .filter(report -> report.contains("pending"))
                        .findFirst()
                        .orElseThrow())
                .containsPattern("app-1 \\[pool.*] job held after a call for [\\d.]+ms so far \\(still pending\\)")
                .contains("-Dclusterjar.delay-jobs=false turns them off");
    }

    @Test
    void shouldReportALateTimerWhenARequestMakesTwoCalls() {
        assertThat(failures("quota", "request", SEEDS).findFirst().orElseThrow())
                .containsPattern("app-1 \\[pool.*] timer delayed by 1\\d\\d\\.\\dms")
                .contains("-Dclusterjar.delay-jobs=false turns them off");
    }

    @Test
    void shouldDelayAJobWhenItsFirstCallIsSlow() {
        assertThat(failures("timer", "slow job", SEEDS).findFirst().orElseThrow())
                .contains("timer delayed by");
    }

    public static class Fails implements Scenario {
        @Override
        public void run(Instances apps) {
            throw new AssertionError("expected");
        }
    }

    @Test
    void shouldNameTheSettingForAReplayWhenDelaysAreOff() {
        System.setProperty(PROPERTY, "false");

        SeedResult result = Simulation.of(EmbeddedRedis.builder())
                .workload(workload.scenario(Fails.class))
                .runSeed(1);

        assertThat(result.report()).contains("this run had -Dclusterjar.delay-jobs=false; a replay needs it too");
    }

    @Test
    void shouldFailWhenTheSettingIsInvalid() {
        System.setProperty(PROPERTY, "off");

        assertThat(failures("timer", "none", 1).findFirst().orElseThrow())
                .contains("clusterjar.delay-jobs=off is not one of [true, false]");
    }
}
