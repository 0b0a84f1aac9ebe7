package io.clusterjar.agent;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Timeline;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.simulation.Run;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

class SimulatedApplicationTest {
    @TempDir
    Path directory;

    static final class Idle implements Application {
        static int starts;

        @Override
        public void start(Instance instance) {
            starts++;
        }
    }

    @SimulatedApplication(
            value = Idle.class,
            instances = 2,
            deployment = DeploymentType.SENTINEL,
            nodeTimeout = "2s",
            password = "secret",
            properties = "url=a=b",
            seeds = "1..2")
    void shouldStartWhatTheAnnotationDeclares(Instances all, Instance first, EmbeddedSentinel redis, TestInfo test) {
        assertThat(all.all()).extracting(Instance::name).containsExactly("app-1", "app-2");
        assertThat(first.call(() -> Idle.starts)).isEqualTo(1);
        assertThat(first.properties()).isEqualTo(Map.of("url", "a=b"));
        assertThat(first.redis().masterName()).contains(redis.masterNames().get(0));
        assertThat(first.redis().nodes()).hasSize(3);
        assertThat(first.redis().password()).contains("secret");
        assertThat(test.getDisplayName()).isEqualTo("seed " + all.run().seed());
        assertThat(directory).isDirectory();
    }

    @SimulatedApplication(value = Idle.class, deployment = DeploymentType.STANDALONE, seeds = "1..2")
    void shouldRunAwaitilityInVirtualTime(Instance app, Run run) {
        CompletableFuture<Boolean> slow = app.submit(() -> {
            Thread.sleep(50_000);
            return true;
        });

        await().atMost(ofSeconds(60)).pollInterval(ofSeconds(1)).until(slow::isDone);

        assertThat(run.nowMs()).isBetween(50_000L, 52_000L);
    }

    @SimulatedApplication(value = Idle.class, packages = "org.awaitility", masters = 1, replicas = 0, seeds = "1")
    void shouldSeparateTheStaticFieldsOfNamedPackages(Instance app, Run run) {
        app.execute(() -> Awaitility.setDefaultTimeout(ofSeconds(1)));

        assertThatThrownBy(() -> app.execute(() -> await().until(() -> false))).hasMessageContaining("within 1 sec");
        assertThatThrownBy(() -> await().until(() -> false)).hasMessageContaining("within 10 sec");
        assertThat(run.cluster().nodes()).hasSize(1);
    }

    @Nested
    @RedisCluster(masters = 1)
    class InAClassWithARealTimeCluster {
        @SimulatedApplication(value = Idle.class, seeds = "1")
        void shouldInjectTheSimulatedCluster(EmbeddedCluster cluster, Run run) {
            assertThat(cluster).isSameAs(run.cluster());
            assertThat(cluster.nodes()).hasSize(6);
        }
    }

    /** Returns the exceptions of a class's tests and containers, in order. */
    private List<Throwable> failures(Class<?> tests, String... settings) {
        EngineTestKit.Builder engine = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(tests))
                .configurationParameter(Timeline.DIRECTORY_PROPERTY, directory.toString());
        for (int i = 0; i < settings.length; i += 2) {
            engine.configurationParameter(settings[i], settings[i + 1]);
        }
        return engine.execute().allEvents().finished().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .toList();
    }

    @Test
    void shouldCallTheLifecycleMethodsInTheSimulation() {
        assertThat(failures(Lifecycle.class)).singleElement().satisfies(failure -> {
            assertThat(failure).hasMessageStartingWith("the test fails");
            assertThat(failure.getSuppressed()[0]).hasMessage("[outer before, inner before, test, inner after] at 3s");
        });
    }

    static class Lifecycle {
        final List<String> calls = new ArrayList<>();

        @BeforeEach
        void before() throws InterruptedException {
            Thread.sleep(3000);
            calls.add("outer before");
        }

        @AfterEach
        void after(Run run) {
            throw new IllegalStateException(calls + " at " + run.nowMs() / 1000 + "s");
        }

        @Nested
        class Inner {
            @BeforeEach
            void before(Instance app) {
                calls.add(app.call(() -> "inner before"));
            }

            @SimulatedApplication(value = Idle.class, deployment = DeploymentType.STANDALONE, seeds = "1")
            void test() {
                calls.add("test");
                throw new AssertionError("the test fails");
            }

            @AfterEach
            void after() {
                calls.add("inner after");
            }
        }
    }

    @Test
    void shouldShrinkAndReplayAFailure() {
        String report =
                failures(Restarts.class, "clusterjar.shrink", "true").get(0).getMessage();
        String shrunk = report.substring(0, report.indexOf("before shrinking:"));
        String line = shrunk.lines()
                .filter(text -> text.contains("clusterjar-replay:"))
                .findFirst()
                .orElseThrow();

        assertThat(report).contains("-Dclusterjar.seed=1").doesNotContain("nondeterministic");
        assertThat(shrunk).contains("from 3 faults", "crash client(app-1)").doesNotContain("pause");
        assertThat(directory).isDirectoryRecursivelyContaining("glob:**-seed-1-shrunk.html");
        assertThat(failures(Restarts.class, "clusterjar.replay", line.strip()))
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageStartingWith("expected: <1> but was: <2>"));
    }

    @Tag("slow")
    @Test
    void shouldReportTheFailureAndRequestsOfTheShrunkRun() throws IOException {
        String report =
                failures(Locks.class, "clusterjar.shrink", "true").get(0).getMessage();

        assertThat(report).startsWith("failed with 2 faults").contains("  failure: failed with 0 faults");
        assertThat(timeline("-seed-1-shrunk.jsonl")).contains("SET lock");
    }

    @Tag("slow")
    @Test
    void shouldShowRepliesWithoutChangingTheRun() throws IOException {
        String plain = failures(Locks.class).get(0).getMessage();
        String withReplies = failures(LocksWithReplies.class).get(0).getMessage();

        assertThat(withReplies.lines().filter(line -> line.contains("clusterjar-replay:")))
                .singleElement()
                .satisfies(line -> assertThat(plain).contains(line));
        assertThat(timeline("LocksWithReplies.test-seed-1.jsonl"))
                .containsPattern("SET lock -\\S+ OK")
                .containsPattern("SET lock -\\S+ nil");
    }

    private String timeline(String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return Files.readString(
                    files.filter(file -> (file.getParent().getFileName() + "." + file.getFileName()).endsWith(suffix))
                            .findFirst()
                            .orElseThrow());
        }
    }

    static class Locks {
        static final String FAULTS = "@1s+1s pause client(app-1); @3s+1s pause node-1";

        @SimulatedApplication(value = Idle.class, deployment = DeploymentType.STANDALONE, faults = FAULTS, seeds = "1")
        void test(Instance app, Run run) {
            app.execute(() -> {
                try (Jedis jedis =
                        new Jedis(HostAndPort.from(app.redis().nodes().get(0)))) {
                    jedis.set("lock", "a", SetParams.setParams().nx());
                    jedis.set("lock", "b", SetParams.setParams().nx());
                }
            });
            throw new AssertionError("failed with " + run.plan().steps().size() + " faults");
        }
    }

    static class LocksWithReplies {
        @SimulatedApplication(
                value = Idle.class,
                deployment = DeploymentType.STANDALONE,
                faults = Locks.FAULTS,
                seeds = "1")
        void test(Instance app, Run run) {
            run.deployment().journal().showInTimeline();
            new Locks().test(app, run);
        }
    }

    static class Restarts {
        int calls;

        @SimulatedApplication(
                value = Idle.class,
                deployment = DeploymentType.STANDALONE,
                faults = "@1s+1s pause client(app-1); @3s+1s crash client(app-1); @5s+1s pause node-1",
                seeds = "1")
        void test(Instances instances) {
            assertEquals(1, ++calls, "Each run has a new test object");
            instances.awaitRecovery();
            assertEquals(1, instances.any().incarnation());
        }
    }

    @Tag("slow")
    @Test
    void shouldReportFailuresWithoutClassesOfTheRun() throws Exception {
        List<Throwable> failures = failures(Outcomes.class);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(failures);
        }

        assertThat(new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject())
                .hasToString(failures.toString());
        assertThat(failures.get(0)).isInstanceOf(TestAbortedException.class);
        assertThat(((AssertionFailedError) failures.get(1)).getActual().getValue())
                .isEqualTo("Price[cents=2]");
        assertThat(failures.get(2).toString()).isEqualTo(Outcomes.Declined.class.getName() + ": declined");
        assertThat(failures.get(2)).hasStackTraceContaining("-Dclusterjar.seed=3");
    }

    static class Outcomes {
        record Price(int cents) implements Serializable {}

        @SuppressWarnings("serial") // Its field is deliberately not serializable.
        static class Declined extends RuntimeException {
            final Object connection = new Object();

            Declined() {
                super("declined");
            }
        }

        @SimulatedApplication(value = Idle.class, deployment = DeploymentType.STANDALONE, seeds = "1..3")
        void test(Run run) {
            assumeTrue(run.seed() > 1);
            assertThat(new Price((int) run.seed())).isEqualTo(new Price(3));
            throw new Declined();
        }
    }

    @Import(Idle.class)
    static class SpringAnnotation {
        @SimulatedApplication(value = Idle.class, deployment = DeploymentType.STANDALONE, seeds = "1")
        void test() {}
    }

    static class Misleading {
        @SimulatedApplication(
                value = Idle.class,
                deployment = DeploymentType.STANDALONE,
                faults = "@5s+1s pause node-1",
                seeds = "1..2")
        void early() {}

        @SimulatedApplication(
                value = Idle.class,
                deployment = DeploymentType.STANDALONE,
                faults = "@5s+1s pause node-1",
                seeds = "1")
        void late(Instances instances) {
            instances.awaitRecovery();
        }
    }

    @Test
    void shouldFailOnceWhenATestReturnsBeforeItsFaults() {
        assertThat(failures(Misleading.class)).singleElement().asString().contains("No fault met the workload");
    }

    @Test
    void shouldRefuseWhatWouldHaveNoEffect() {
        assertThat(failures(StaticSetUp.class))
                .singleElement()
                .asString()
                .contains("@BeforeAll method setUp() would have no effect");
        assertThat(failures(SpringAnnotation.class))
                .singleElement()
                .asString()
                .contains("@Import on SpringAnnotation would have no effect", "Set imports on @SimulatedApplication");
        assertThat(failures(ConstructorParameter.class))
                .singleElement()
                .asString()
                .contains("the constructor of ConstructorParameter must have no parameters");
        assertThat(failures(InjectedField.class))
                .singleElement()
                .asString()
                .contains("Cannot inject Idle into field injected");
        assertThat(failures(BadAttributes.class))
                .map(Throwable::getMessage)
                .containsExactlyInAnyOrder(
                        "@SimulatedApplication on BadAttributes.property(): properties=\"a\" must be name=value",
                        "@SimulatedApplication on BadAttributes.masters(): masters does not apply to a Sentinel"
                                + " deployment",
                        "@SimulatedApplication on BadAttributes.timeout(): nodeTimeout does not apply to a standalone"
                                + " deployment");
    }

    static class StaticSetUp {
        @BeforeAll
        static void setUp() {}

        @SimulatedApplication(Idle.class)
        void test() {}
    }

    static class ConstructorParameter {
        ConstructorParameter(TestInfo test) {}

        @SimulatedApplication(Idle.class)
        void test() {}
    }

    @ExtendWith(Injector.class)
    static class InjectedField {
        @Autowired
        Idle injected;

        @SimulatedApplication(value = Idle.class, deployment = DeploymentType.STANDALONE, seeds = "1")
        void test() {}
    }

    static class Injector implements TestInstancePostProcessor {
        @Override
        public void postProcessTestInstance(Object test, ExtensionContext context) {
            ((InjectedField) test).injected = new Idle();
        }
    }

    static class BadAttributes {
        @SimulatedApplication(value = Idle.class, properties = "a")
        void property() {}

        @SimulatedApplication(value = Idle.class, deployment = DeploymentType.SENTINEL, masters = 2)
        void masters() {}

        @SimulatedApplication(value = Idle.class, deployment = DeploymentType.STANDALONE, nodeTimeout = "1s")
        void timeout() {}
    }
}
