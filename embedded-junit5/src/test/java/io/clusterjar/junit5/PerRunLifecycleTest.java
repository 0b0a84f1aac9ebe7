package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** With {@code PER_RUN}, the classes of a launcher session share a cluster. */
class PerRunLifecycleTest {
    private static final Queue<EmbeddedCluster> SEEN = new ConcurrentLinkedQueue<>();

    @Retention(RetentionPolicy.RUNTIME)
    @RedisCluster(masters = 2, config = "hz=50", lifecycle = DeploymentLifecycle.PER_RUN)
    @interface Shared {}

    @Shared
    static class Orders {
        @RepeatedTest(2)
        void startsFromACleanCluster(EmbeddedCluster cluster) {
            SEEN.add(cluster);
            assertThat(cluster.faults()).isEmpty();
            assertThat(cluster.masterOf("order").execute("INCR", "order")).isEqualTo(1L);
            Fault left = cluster.network().isolate(cluster.node(1));
            assertThat(left.isActive()).isTrue();
        }
    }

    @RedisCluster(masters = 2, config = " HZ = 50 ", lifecycle = DeploymentLifecycle.PER_RUN)
    static class EqualSettings extends Orders {}

    @RedisCluster(masters = 1, lifecycle = DeploymentLifecycle.PER_RUN)
    static class DifferentSettings {
        @Test
        void hasItsOwn(EmbeddedCluster cluster) {
            SEEN.add(cluster);
            assertThat(cluster.masters()).hasSize(1);
        }
    }

    @BeforeEach
    void clearSeen() {
        SEEN.clear();
    }

    private static void run(LauncherSession session, int tests, Class<?>... cases) {
        TestExecutionSummary summary = summary(session, cases);
        assertThat(summary.getFailures()).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(tests);
    }

    private static TestExecutionSummary summary(LauncherSession session, Class<?>... cases) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        session.getLauncher()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(cases)
                                        .map(type -> selectClass(type))
                                        .toList())
                                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
                                .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
                                .configurationParameter(
                                        "junit.jupiter.execution.parallel.config.fixed.parallelism", "3")
                                .build(),
                        listener);
        return listener.getSummary();
    }

    @Test
    void shouldShareAClusterAmongClassesWithEqualSettings() {
        try (LauncherSession session = LauncherFactory.openSession()) {
            run(session, 5, Orders.class, EqualSettings.class, DifferentSettings.class);
            run(session, 2, Orders.class); // Surefire executes each class separately
            assertThat(SEEN).hasSize(7);
            assertThat(Set.copyOf(SEEN)).hasSize(2);
        }
        assertThat(SEEN).allSatisfy(cluster -> assertThatIllegalStateException().isThrownBy(cluster::masters));
    }

    @Shared
    static class Slip {
        @Test
        void hasWrongParameterType(EmbeddedRedis redis) {}
    }

    @Test
    void shouldNameTheClassThatHasTheInvalidParameter() {
        try (LauncherSession session = LauncherFactory.openSession()) {
            run(session, 2, Orders.class);
            assertThat(summary(session, Slip.class).getFailures())
                    .singleElement()
                    .satisfies(failure -> assertThat(failure.getException())
                            .hasMessageContaining("@RedisCluster on Slip starts a cluster"));
        }
    }

    @Test
    void shouldRejectPerRunInARegisteredExtension() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RedisClusterExtension.builder().lifecycle(DeploymentLifecycle.PER_RUN))
                .withMessageContaining("lifecycle=PER_RUN is supported only by annotations");
    }
}
