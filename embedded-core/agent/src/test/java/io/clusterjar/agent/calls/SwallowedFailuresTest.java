package io.clusterjar.agent.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.Workloads;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.SanityCheck;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Errors and exceptions that the executors and schedulers of an application keep from the test. */
@SuppressWarnings("FutureReturnValueIgnored") // Ignored futures are under test.
class SwallowedFailuresTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    public static class Worker implements Application {
        @Override
        public void start(Instance instance) throws Exception {
            Runnable failing = () -> {
                throw new AssertionError("the books differ");
            };
            Supplier<Jedis> redis =
                    () -> new Jedis(HostAndPort.from(instance.redis().nodes().getFirst()));
            ScheduledExecutorService pool = Executors.newScheduledThreadPool(1);
            SimpleAsyncTaskScheduler spring = new SimpleAsyncTaskScheduler();
            spring.setVirtualThreads(true);
            switch (instance.properties().get("case")) {
                case "submit" -> pool.submit(failing);
                case "periodic" -> pool.scheduleAtFixedRate(failing, 1, 1, TimeUnit.SECONDS);
                case "async" -> CompletableFuture.runAsync(failing).thenRun(() -> {});
                case "forked" -> ForkJoinPool.commonPool().schedule(failing, 1, TimeUnit.SECONDS);
                case "spring" -> spring.scheduleAtFixedRate(failing, SECOND);
                case "get" -> assertThatThrownBy(pool.submit(failing)::get).hasRootCauseMessage("the books differ");
                case "join" ->
                    assertThatThrownBy(CompletableFuture.runAsync(failing).thenRun(() -> {})::join)
                            .hasRootCauseMessage("the books differ");
                case "handled" -> CompletableFuture.runAsync(failing).exceptionally(_ -> null);
                case "forked-join" ->
                    assertThatThrownBy(ForkJoinPool.commonPool().submit(failing)::join)
                            .hasStackTraceContaining("the books differ");
                case "stops-itself" ->
                    assertThatThrownBy(
                                    pool.scheduleAtFixedRate(() -> List.of().getFirst(), 0, 1, TimeUnit.SECONDS)::get)
                            .hasCauseInstanceOf(NoSuchElementException.class);
                case "cancelled" ->
                    pool.scheduleAtFixedRate(
                            () -> {
                                throw new CancellationException();
                            },
                            0,
                            1,
                            TimeUnit.SECONDS);
                case "every-order" -> spring.scheduleAtFixedRate(() -> ship(redis, _ -> true), SECOND);
                case "first-order" -> pool.scheduleAtFixedRate(() -> ship(redis, _ -> true), 0, 1, TimeUnit.SECONDS);
                case "one-order" -> spring.scheduleAtFixedRate(() -> ship(redis, "1"::equals), SECOND);
                default -> spring.scheduleAtFixedRate(() -> ship(redis, _ -> false), SECOND);
            }
        }

        private static void ship(Supplier<Jedis> redis, Predicate<String> isInvalid) {
            try (Jedis jedis = redis.get()) {
                jedis.set("heartbeat", "1");
                String order = jedis.lpop("orders");
                if (order != null && isInvalid.test(order)) {
                    throw new IllegalStateException("no carrier");
                }
            }
        }
    }

    public static class Orders implements Scenario {
        @Override
        public void run(Instances apps) {
            for (int order = 1; order <= 3; order++) {
                apps.run().sleep(SECOND.multipliedBy(2));
                apps.run().redis().node(0).execute("RPUSH", "orders", "" + order);
            }
        }
    }

    private static Simulation simulation(String name) {
        return Simulation.of(EmbeddedRedis.builder()).endsWithThreads().workload(workload(name));
    }

    private static ApplicationWorkload workload(String name) {
        return Workloads.of(Worker.class).property("case", name).scenario(Orders.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"submit", "periodic", "async", "forked", "spring"})
    void shouldFailWhenAnErrorIsSwallowed(String name) {
        try (PreparedRun run = simulation(name).prepare(1)) { // runSeed would repeat the failure in a new class loader
            assertThat(run.play(workload(name)).report())
                    .contains("swallowed an error of thread", "the books differ", "waive SanityCheck.ERRORS");
        }
        simulation(name).waive(SanityCheck.ERRORS).run().assertPassed();
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "join", "handled", "forked-join", "one-order", "stops-itself", "cancelled"})
    void shouldPassWhenTheErrorIsRetrievedOrTheJobAlsoWorks(String name) {
        simulation(name).run().assertPassed();
    }

    @ParameterizedTest
    @ValueSource(strings = {"every-order", "first-order"})
    void shouldFailWhenAJobThrowsWheneverItHasWork(String name) {
        assertThat(simulation(name).run().unchecked())
                .singleElement()
                .asString()
                .contains("threw whenever it had work", "no carrier", "waive SanityCheck.JOBS");
    }

    @Test
    void shouldPassWhenAFaultMakesEveryRunOfAJobThrow() {
        simulation("correct")
                .faults(FaultPlan.parse("@0s+1m isolate client(app-1) mode=reset"))
                .run()
                .assertPassed();
    }
}
