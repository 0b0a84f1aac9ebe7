package io.clusterjar.agent.calls;

import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.agent.Workloads;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The limits of the delays that make jobs and replication meet requests. All sleeps are in virtual time. */
class BackgroundWorkTest {
    /** Has a job with two calls, and records how late it starts and how long it takes. */
    public static class Worker implements Application {
        final List<Long> lateMs = new ArrayList<>();
        final List<Long> tookMs = new ArrayList<>();
        Instance instance;

        @Override
        public void start(Instance started) {
            instance = started;
        }

        Jedis connect(int node) {
            return new Jedis(HostAndPort.from(instance.run().redis().node(node).address()));
        }

        long view() {
            try (Jedis jedis = connect(0)) {
                jedis.get("page");
                return jedis.incr("views");
            }
        }

        void schedule(long periodMs) {
            Jedis jedis = connect(0);
            long originMs = System.currentTimeMillis();
            Runnable job = () -> {
                long startMs = System.currentTimeMillis();
                lateMs.add(startMs - originMs - (lateMs.size() + 1) * periodMs);
                jedis.get("views");
                jedis.del("views");
                tookMs.add(System.currentTimeMillis() - startMs);
            };
            var _ = Executors.newScheduledThreadPool(1)
                    .scheduleAtFixedRate(job, periodMs, periodMs, TimeUnit.MILLISECONDS);
        }
    }

    /** Sends a request each second, which begins this long after the job is due. Returns the test's longest pause. */
    private static long sendRounds(Instance app, long periodMs, long phaseMs) {
        app.execute(() -> app.bean(Worker.class).schedule(periodMs));
        app.run().sleep(Duration.ofMillis(phaseMs));
        long longestMs = 0;
        for (int round = 0; round < 60; round++) {
            var _ = app.submit(() -> app.bean(Worker.class).view());
            long startMs = app.run().nowMs();
            app.run().sleep(Duration.ofSeconds(1));
            longestMs = Math.max(longestMs, app.run().nowMs() - startMs);
        }
        return longestMs;
    }

    private static Worker worker(Instance app) {
        return app.call(() -> app.bean(Worker.class));
    }

    @SimulatedApplication(value = Worker.class, deployment = STANDALONE, seeds = "1")
    void shouldDelayAJobWithinTheLimitsWhenRequestsAreNear(Instance app) {
        sendRounds(app, 3_000, 499);

        assertThat(worker(app).lateMs).allMatch(ms -> ms >= 0 && ms <= 500).anyMatch(ms -> ms >= 499);
        assertThat(Collections.max(worker(app).tookMs)).isBetween(200L, 220L);
    }

    @SimulatedApplication(value = Worker.class, deployment = STANDALONE, seeds = "1")
    void shouldDelayNothingWhenRequestsAreMoreThanAFifthOfThePeriodAway(Instance app) {
        assertThat(sendRounds(app, 1_000, 201)).isEqualTo(1_000);

        assertThat(worker(app).lateMs).containsOnly(0L);
        assertThat(Collections.max(worker(app).tookMs)).isLessThanOrEqualTo(40);
    }

    @SimulatedApplication(value = Worker.class, deployment = STANDALONE, seeds = "1")
    void shouldEndAPauseOfTheTestOnTimeWhenAJobIsDueJustAfterIt(Instance app) {
        assertThat(sendRounds(app, 1_000, 951)).isEqualTo(1_000);
    }

    @SimulatedApplication(value = Worker.class, deployment = STANDALONE, seeds = "1")
    void shouldRunAJobOnTimeWhenTheTestWaitsForItAfterItsRequests(Instance app) {
        sendRounds(app, 32_500, 0);

        app.run().sleep(Duration.ofMillis(5_050));

        assertThat(worker(app).lateMs).containsExactly(0L, 0L);
        assertThat(worker(app).tookMs).hasSize(2);
    }

    @Tag("slow")
    @SimulatedApplication(value = Worker.class, deployment = STANDALONE, replicas = 1, seeds = "1")
    void shouldConvergeWhenWritesNeverStop(Instances apps, Run run) {
        Instance app = apps.any();
        run.sleep(Duration.ofMillis(700));
        AtomicBoolean done = new AtomicBoolean();
        for (int i = 0; i < 16; i++) {
            var _ = app.submit(() -> {
                try (Jedis jedis = app.bean(Worker.class).connect(0)) {
                    while (!done.get()) {
                        jedis.incr("views");
                    }
                    return true;
                }
            });
        }
        run.sleep(Duration.ofMillis(20));
        assertThat(run.redis().isConverged()).isFalse();

        apps.awaitRecovery();

        done.set(true);
        assertThat(run.nowMs()).isLessThan(2_000);
    }

    /** As in Redis, the replica exits. That is an effect of the fault, and not a crash of its own. */
    @SimulatedApplication(
            value = Worker.class,
            deployment = STANDALONE,
            replicas = 1,
            config = "appendonly=yes",
            faults = "@0s+8s fail-fsync node-2",
            seeds = "1")
    void shouldPassWhenAReplicaStopsBecauseOfADiskFault(Instances apps, Run run) {
        for (int i = 0; i < 5; i++) {
            run.redis().node(0).execute("INCR", "views");
            run.sleep(Duration.ofSeconds(1));
        }
        assertThat(run.redis().node(1).isRunning()).isFalse();

        apps.awaitRecovery();

        assertThat(run.redis().node(1).execute("GET", "views")).isEqualTo("5");
    }

    public static class ReadsItsWrites implements Scenario {
        @Override
        public void run(Instances apps) {
            Instance app = apps.any();
            app.execute(() -> {
                try (Jedis master = worker(app).connect(0);
                        Jedis replica = worker(app).connect(1)) {
                    for (int i = 0; i < 500; i++) {
                        master.set("session:" + i, "user");
                        assertThat(replica.get("session:" + i)).isNotNull();
                    }
                }
            });
        }
    }

    public static class ReadsAtOnce implements Scenario {
        @Override
        public void run(Instances apps) {
            Instance app = apps.any();
            app.execute(() -> {
                try (Jedis master = worker(app).connect(0);
                        Jedis replica = worker(app).connect(1)) {
                    for (int i = 0; app.run().nowMs() < 80; i++) {
                        master.set("session:" + i, "user");
                        if (replica.get("session:" + i) == null) {
                            app.run().reached("stale");
                        }
                    }
                }
            });
        }
    }

    @Test
    void shouldLetTheSeedDecideWhetherTheFirstReadsAreStale() {
        Simulation simulation = Simulation.of(EmbeddedRedis.builder().replicas(1))
                .endsWithThreads()
                .workload(Workloads.of(Worker.class).scenario(ReadsAtOnce.class));

        assertThat(IntStream.rangeClosed(1, 10)
                        .mapToObj(seed -> simulation
                                .runSeed(seed, FaultPlan.NONE)
                                .probes()
                                .contains("stale")))
                .contains(true, false);
    }

    @Test
    void shouldNameTheReplicaWhenAReadWasStale() {
        SeedResult result = Simulation.of(EmbeddedRedis.builder().replicas(1))
                .workload(Workloads.of(Worker.class).scenario(ReadsItsWrites.class))
                .runSeed(1, FaultPlan.NONE);

        assertThat(result.report())
                .containsPattern("GET session:\\d+ -> nil \\(replica node-2 was \\d+ bytes behind\\)");
    }
}
