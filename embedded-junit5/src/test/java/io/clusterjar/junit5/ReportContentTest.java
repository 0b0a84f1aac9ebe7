package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Journal;
import io.clusterjar.ServerNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** What failure reports show and hide, and the property that turns request recording off. */
class ReportContentTest {
    private static Events run(Class<?> type, String parameter, String value) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter(parameter, value)
                .selectors(selectClass(type))
                .execute()
                .testEvents();
    }

    /** Sends the requests and returns the number of error replies. */
    private static int send(ServerNode node, String... requests) {
        int errors = 0;
        try (Jedis jedis = new Jedis(node.host(), node.port(), 60_000)) {
            for (String request : requests) {
                String[] words = request.split(" ");
                try {
                    jedis.sendCommand(
                            () -> words[0].getBytes(StandardCharsets.UTF_8),
                            Arrays.copyOfRange(words, 1, words.length));
                } catch (JedisDataException e) {
                    errors++;
                }
            }
        }
        return errors;
    }

    @RedisStandalone(journal = true, config = "rename-command=CONFIG hunter0")
    static class SecretsCase {
        @Test
        void fails(EmbeddedRedis redis, Journal journal) {
            journal.showInTimeline();
            int errors = send(
                    redis.node(0),
                    "hunter0 SET masterauth hunter1",
                    "hunter0 GET master*",
                    "hunter0 GET hz",
                    "CONFIG SET requirepass hunter2",
                    "AUHT hunter3",
                    "AUTH a b hunter4",
                    "ACL SETUSER x <hunter5",
                    "ACL GENPASS",
                    "ACL LIST",
                    "ACL GETUSER x",
                    "MULTI",
                    "hunter0 GET masterauth",
                    "EXEC");
            assertThat(errors).isEqualTo(4);
            assertThat(journal.entries()).anyMatch(entry -> entry.reply().contains("hunter1"));
            throw new AssertionError("expected");
        }
    }

    @Test
    void shouldRedactSecretsWhenTheJournalIsShown(@TempDir Path directory) throws IOException {
        run(SecretsCase.class, "clusterjar.timeline.directory", directory.toString());

        List<Path> files;
        try (Stream<Path> all = Files.walk(directory)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        assertThat(files).hasSize(2);
        for (Path file : files) {
            assertThat(Files.readString(file).replace("\\u003e", ">").replace("\\\"", "\""))
                    .doesNotContainIgnoringCase("hunter")
                    .contains(
                            "CONFIG SET masterauth (redacted) -> OK",
                            "CONFIG GET hz -> [\"hz\"",
                            "AUHT (redacted) -> ERR unknown command",
                            "ACL GENPASS -> (redacted)",
                            "ACL LIST -> (redacted)",
                            "ACL GETUSER x -> (redacted)",
                            "EXEC -> (redacted)");
        }
    }

    static class Managed implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.managedFailover(Duration.ofSeconds(10));
        }
    }

    @RedisStandalone(replicas = 1, customizer = Managed.class)
    static class FailoverCase {
        @Test
        void fails(EmbeddedRedis redis) {
            redis.failover();
            redis.await().fastForward().converged();
            redis.node(1).crash();
            redis.await().fastForward().converged();
            throw new AssertionError("expected");
        }
    }

    @Test
    void shouldListFailoversAndNoClusterFieldsWhenAManagedServiceFails() {
        assertThat(CaseRunner.failure(FailoverCase.class).getMessage())
                .containsPattern("at [0-9.]+s: managed failover from node-1 to node-2 \\(planned\\)")
                .contains("managed failover from node-2 to node-1 (unavailable for 10s)")
                .doesNotContain("epoch", "state ok", "state fail");
    }

    static class UnrecordedCase {
        @RegisterExtension
        static final RedisStandaloneExtension REDIS =
                RedisStandaloneExtension.builder().build();

        @Test
        void registered(EmbeddedRedis redis) {
            assertThatThrownBy(redis::lostWrites).hasMessageContaining("clusterjar.record-requests");
        }
    }

    static class UnrecordedAnnotationsCase {
        @Test
        @RedisStandalone
        void annotated(EmbeddedRedis redis) {
            assertThatThrownBy(redis::lostWrites).hasMessageContaining("clusterjar.record-requests");
        }

        @SimulatedCluster(seeds = "1")
        void simulated(EmbeddedCluster cluster) {
            assertThatThrownBy(cluster::lostWrites).hasMessageContaining("clusterjar.record-requests");
        }
    }

    @Test
    void shouldNotRecordWhenAConfigurationParameterTurnsItOff() {
        run(UnrecordedCase.class, "clusterjar.record-requests", "false").assertStatistics(tests -> tests.succeeded(1));
        run(UnrecordedAnnotationsCase.class, "clusterjar.record-requests", "false")
                .assertStatistics(tests -> tests.succeeded(2));
    }
}
