package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.FailureReport;
import io.clusterjar.Journal;
import io.clusterjar.RedisDeployment;
import io.clusterjar.assertj.ClusterAssertions;
import io.clusterjar.assertj.ClusterSoftAssertions;
import io.clusterjar.frameworks.DeploymentState;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The message of a failed test has at most 25 lines and lists the nodes once. */
@Tag("slow")
class FailureMessageLengthTest {
    /** Returns the failure's message and the attached report. */
    private static String message(Throwable failure) {
        return Stream.concat(
                        Stream.of(failure),
                        Stream.of(failure.getSuppressed()).filter(DeploymentState.class::isInstance))
                .map(Throwable::getMessage)
                .collect(Collectors.joining("\n"));
    }

    private static String attached(Throwable failure, RedisDeployment... deployments) {
        String message = message(FailureReport.attach(failure, FailureMessageLengthTest.class, "test", deployments));
        assertThat(message.lines()).hasSizeLessThanOrEqualTo(25);
        return message;
    }

    @RedisCluster(replicas = 1)
    static class AwaitCase {
        @Test
        void fails(EmbeddedCluster cluster) {
            cluster.await()
                    .atMost(Duration.ofMillis(1))
                    .untilAsserted(() -> ClusterAssertions.assertThat(cluster).hasMasters(2));
        }
    }

    @RedisCluster(replicas = 0)
    static class ParameterCase {
        @Test
        void fails(@Replica("k") ClusterNode replica) {}
    }

    @RedisSentinel
    static class AssertAllCase {
        @Test
        void fails(RedisDeployment redis) {
            assertAll(
                    () -> ClusterAssertions.assertThat(redis.node(0)).isDown(),
                    () -> ClusterAssertions.assertThat(redis.node(1)).isDown());
        }
    }

    @RedisCluster(replicas = 1)
    static class SoftCase {
        @Test
        void fails(EmbeddedCluster cluster) {
            ClusterSoftAssertions softly = new ClusterSoftAssertions();
            softly.assertThat(cluster).hasMasters(1).hasMasters(2);
            softly.assertAll();
        }
    }

    @RedisCluster(replicas = 1)
    static class JournalCase {
        @Test
        void fails(EmbeddedCluster cluster, Journal journal) {
            IntStream.range(0, 50).forEach(i -> cluster.client().set("key-" + i, "value"));
            ClusterAssertions.assertThat(journal).received("DEL");
        }
    }

    static class SeedCase {
        @SimulatedCluster(seeds = "5")
        void fails() {
            throw new AssertionError("no");
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                AwaitCase.class,
                ParameterCase.class,
                AssertAllCase.class,
                SoftCase.class,
                JournalCase.class,
                SeedCase.class
            })
    void shouldListTheNodesOnceWhenTheFailureComesFromTheLibrary(Class<?> type) {
        Throwable failure = CaseRunner.failure(type);

        assertThat(message(failure).lines()).hasSizeLessThanOrEqualTo(25);
        assertThat(message(failure)).contains("Full timeline: ");
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        assertThat(trace.toString()).containsOnlyOnce("  node-1 127.").containsOnlyOnce("Redis state");
    }

    @Test
    void shouldShowTheAffectedNodesAndActiveFaultsWhenThereAreAHundredNodes() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(50).replicas(1).startStepped(1)) {
            cluster.node("node-99").pause();
            IntStream.range(0, 40)
                    .forEach(i ->
                            cluster.network().isolate(cluster.node("node-77")).close());

            assertThat(attached(new AssertionError("no"), cluster))
                    .contains("100 nodes, 99 running (", "\n  node-77 ", "\n  node-99 ", "41 faults, 1 active (")
                    .contains("active: pause node-99", ", healed at ", "test.html");
            assertThat(attached(
                            catchThrowable(
                                    () -> ClusterAssertions.assertThat(cluster).hasMasters(1)),
                            cluster))
                    .containsOnlyOnce("100 nodes")
                    .contains("test.html");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 10, 30})
    void shouldShareTheLinesWhenThereAreSeveralDeployments(int count) {
        List<EmbeddedRedis> all = IntStream.range(0, count)
                .mapToObj(seed -> EmbeddedRedis.builder().replicas(2).startStepped(seed))
                .toList();
        try {
            assertThat(attached(new AssertionError("no"), all.toArray(RedisDeployment[]::new)))
                    .contains("--- deployment 3", "test-deployment-3.html");
        } finally {
            all.forEach(EmbeddedRedis::close);
        }
    }

    @Test
    void shouldKeepTheWholeAssertionWhenItIsLong() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().startStepped(1)) {
            for (int lines = 1; lines <= 23; lines++) {
                String assertion = "line\n".repeat(lines).strip();
                assertThat(attached(new AssertionError(assertion), cluster))
                        .startsWith(assertion)
                        .contains("test.html");
            }
            String assertion = "line\n".repeat(100);
            assertThat(message(FailureReport.attach(new AssertionError(assertion), getClass(), "test", cluster)))
                    .startsWith(assertion)
                    .contains("node-1", "test.html");
        }
    }

    @RedisCluster(replicas = 0)
    static class QuotingCase {
        @Test
        void fails(EmbeddedCluster cluster) {
            assertEquals("other", catchThrowable(() -> cluster.replicaOf("k")).getMessage());
        }
    }

    @Test
    void shouldKeepTheStateWhenTheAssertionQuotesIt() {
        assertThat(CaseRunner.failure(QuotingCase.class)).hasMessageContaining("faults: none>\n");
    }

    @Test
    void shouldForgetHealedFaultsWhenTheDeploymentIsReset() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().startStepped(1)) {
            cluster.network().isolate(cluster.node(0));
            cluster.network().heal();
            assertThat(attached(new AssertionError("no"), cluster)).containsPattern("healed at .*s: isolate");

            cluster.reset();

            assertThat(attached(new AssertionError("no"), cluster)).contains("faults: none");
        }
    }
}
