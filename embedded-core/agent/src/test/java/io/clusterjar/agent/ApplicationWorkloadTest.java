package io.clusterjar.agent;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class ApplicationWorkloadTest {
    private static final ApplicationWorkload RECORDER = ApplicationWorkload.of(Recorder.class);

    /** What the instances of a run did. */
    static final class Events extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        static Events of(Run run) {
            return run.shared(Events.class, Events::new);
        }
    }

    /** Records its starts, which fail between the seconds {@code failsFrom} and {@code failsUntil}. */
    static final class Recorder implements Application {
        int calls;

        @Override
        public void start(Instance instance) throws IOException {
            long second = instance.run().nowMs() / 1000;
            Events.of(instance.run()).add(instance.name() + "#" + instance.incarnation() + " at " + second);
            if (second >= Long.parseLong(instance.properties().getOrDefault("failsFrom", "0"))
                    && second < Long.parseLong(instance.properties().getOrDefault("failsUntil", "0"))) {
                throw new IOException("Redis is unreachable");
            }
            instance.run().reached("started " + instance.name() + "#" + instance.incarnation());
        }
    }

    private static SeedResult run(ApplicationWorkload workload, String plan) {
        return Simulation.of(EmbeddedRedis.builder())
                .workload(workload)
                .faults(FaultPlan.parse(plan))
                .duration(ofSeconds(60))
                .convergence(ofSeconds(200))
                .endsWithThreads()
                .runSeed(1);
    }

    private static void assertPasses(ApplicationWorkload workload, String plan) {
        SeedResult result = run(workload, plan);
        result.violation().ifPresent(violation -> {
            throw violation;
        });
        assertThat(result.probes()).contains("checked");
    }

    @Test
    void shouldStartEveryInstanceWithoutAScenario() {
        SeedResult result = run(RECORDER.instances(2), "");

        assertThat(result.violation()).isEmpty();
        assertThat(result.probes()).contains("started app-1#1", "started app-2#1");
    }

    @Test
    void shouldRunCallsInsideAnInstance() {
        assertPasses(RECORDER.instances(2).scenario(Calls.class), "");
    }

    static final class Calls implements Scenario {
        @Override
        public void run(Instances instances) {
            Instance first = instances.get("app-1");
            Instance second = instances.get("app-2");
            first.execute(() -> first.bean(Recorder.class).calls++);

            assertThat(first.call(() -> first.bean(Recorder.class).calls)).isEqualTo(1);
            assertThat(second.call(() -> second.bean(Recorder.class).calls)).isZero();
            assertThatThrownBy(() -> first.execute(() -> {
                        throw new IOException("checked");
                    }))
                    .isInstanceOf(CompletionException.class)
                    .hasCauseInstanceOf(IOException.class);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> first.call(() -> first.bean(String.class)))
                    .withMessageContaining("one unnamed bean");
            assertThatIllegalStateException()
                    .isThrownBy(() -> first.bean(Recorder.class))
                    .withMessageContaining("instance.call(() -> instance.bean(Recorder.class)");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> instances.get("app-3"))
                    .withMessageContaining("[app-1, app-2]");
            assertThat(first.redis().type()).isEqualTo(DeploymentType.STANDALONE);
            assertThat(first.redis().nodes()).isEqualTo(instances.run().redis().addresses());
            instances.run().reached("checked");
        }
    }

    @Test
    void shouldEndCallsWhenAnInstanceIsKilled() {
        assertPasses(RECORDER.instances(2).scenario(Kill.class), "@5s+10s crash client(app-1)");
    }

    static final class Kill implements Scenario {
        @Override
        public void run(Instances instances) {
            Run run = instances.run();
            Instance app = instances.get("app-1");
            CompletableFuture<Boolean> background = app.submit(() -> run.await(() -> false, ofSeconds(30)));

            assertThatThrownBy(() -> app.execute(() -> run.sleep(ofSeconds(30))))
                    .isInstanceOf(InstanceDownException.class)
                    .hasMessage("app-1 was killed during the call");
            assertThatThrownBy(() -> app.call(() -> 1)).hasMessage("app-1 is down");
            assertThat(app.submit(() -> 1)).isCompletedExceptionally();
            for (int i = 0; i < 20; i++) {
                assertThat(instances.any().name()).isEqualTo("app-2");
            }
            instances.awaitRecovery();

            assertThatThrownBy(() -> background.getNow(true)).hasCauseInstanceOf(InstanceDownException.class);
            assertThat(Events.of(run)).containsExactlyInAnyOrder("app-1#1 at 0", "app-2#1 at 0", "app-1#2 at 15");
            run.reached("checked");
        }
    }

    @Test
    void shouldPauseKillAndRestartOnRequest() {
        assertPasses(RECORDER.scenario(Control.class), "");
    }

    static final class Control implements Scenario {
        @Override
        public void run(Instances instances) {
            Run run = instances.run();
            Instance app = instances.any();
            app.pause();
            CompletableFuture<Long> second = app.submit(() -> run.nowMs() / 1000);
            run.sleep(ofSeconds(7));
            app.resume();
            run.sleep(ofSeconds(1));
            assertThat(second).isCompletedWithValue(7L);

            app.kill();
            instances.awaitRecovery();
            run.sleep(ofSeconds(20));
            assertThat(app.isRunning()).isFalse();

            app.restart();
            app.restart();
            assertThat(app.call(app::incarnation)).isEqualTo(3);
            run.reached("checked");
        }
    }

    @Test
    void shouldFailWithTheCauseWhenStartUpFailsWithoutAFault() {
        SeedResult result = run(RECORDER.property("failsUntil", "1"), "@30s+1s pause client(app-1)");

        InvariantViolation violation = result.violation().orElseThrow();
        assertThat(violation.getCause()).isInstanceOf(IOException.class).hasMessage("Redis is unreachable");
        assertThat(result.violatedAt()).isLessThan(ofSeconds(1));
    }

    @Test
    void shouldRetryAStartUpThatFailsAfterAFault() {
        assertPasses(
                RECORDER.property("failsFrom", "1").property("failsUntil", "10").scenario(Retries.class),
                "@1s+1s crash client(app-1)");
    }

    static final class Retries implements Scenario {
        @Override
        public void run(Instances instances) {
            instances.awaitRecovery();
            assertThat(Events.of(instances.run()))
                    .isEqualTo(List.of("app-1#1 at 0", "app-1#2 at 2", "app-1#3 at 7", "app-1#4 at 12"));
            instances.run().reached("checked");
        }
    }

    @Test
    void shouldFailWhenStartUpKeepsFailingAfterTheFaults() {
        SeedResult result = run(
                RECORDER.property("failsFrom", "1")
                        .property("failsUntil", "9999")
                        .scenario(Retries.class),
                "@1s+1s crash client(app-1)");

        assertThat(result.violation().orElseThrow().getCause()).hasMessage("Redis is unreachable");
        assertThat(result.violatedAt()).isBetween(ofSeconds(62), ofSeconds(68));
    }

    @Test
    void shouldFailWhenAnAssertionFailsInTheBackground() {
        SeedResult result = run(RECORDER.scenario(BackgroundAssertion.class), "");

        assertThat(result.violation().orElseThrow().getCause()).hasMessage("in the background");
    }

    static final class BackgroundAssertion implements Scenario {
        @Override
        public void run(Instances instances) {
            CompletableFuture<?> failed = instances.any().submit(() -> {
                throw new AssertionError("in the background");
            });
            instances.run().await(failed::isDone, ofSeconds(1));
        }
    }

    @Test
    void shouldMuteTheJdkLoggerInTheSimulationUnlessLogsAreEnabled() {
        List<String> logged = new ArrayList<>();
        Logger logger = Logger.getLogger(Chatter.LOGGER);
        logger.setFilter(record -> !logged.add(record.getMessage()));
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(run(RECORDER.scenario(Chatter.class), "").violation()).isEmpty();
            logger.severe("outside");
            System.setProperty("clusterjar.logs", "true");
            assertThat(run(RECORDER.scenario(Chatter.class), "").violation()).isEmpty();
        } finally {
            System.clearProperty("clusterjar.logs");
            logger.setFilter(null);
            System.setOut(console);
        }

        assertThat(logged).containsExactly("outside", "inside");
        assertThat(printed.toString(StandardCharsets.UTF_8)).containsOnlyOnce("===== clusterjar: a run of seed ");
    }

    static final class Chatter implements Scenario {
        static final String LOGGER = "com.example.chatter";

        @Override
        public void run(Instances instances) {
            Logger.getLogger(LOGGER).severe("inside");
        }
    }

    @Test
    void shouldRefuseWhatARunCannotUse() {
        Scenario lambda = instances -> {};

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ApplicationWorkload.of(String.class))
                .withMessageContainingAll("application=java.lang.String", "@SpringBootApplication");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RECORDER.scenario(lambda.getClass()))
                .withMessageContainingAll("no-argument constructor", "run.history()");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RECORDER.instances(33))
                .withMessage("instances=33 must be between 1 and 32");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RECORDER.profiles("test"))
                .withMessageContaining("profiles applies only to a Spring Boot application");
    }
}
