package io.clusterjar.api.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.report.InlineState;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real servers must not crash because of their generated files, and a crash must show its cause. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class ProcessCrashTest {
    static <T> T startWith(RealServer server, Supplier<T> start) {
        return startWith(RealRedis.require(server), start);
    }

    static <T> T startWith(Path executable, Supplier<T> start) {
        String previous = System.setProperty(NodeEngine.BINARY_PROPERTY, executable.toString());
        try {
            return start.get();
        } finally {
            if (previous == null) {
                System.clearProperty(NodeEngine.BINARY_PROPERTY);
            } else {
                System.setProperty(NodeEngine.BINARY_PROPERTY, previous);
            }
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(RealServer.class)
    void shouldKnowItsShardsWhenAClusterStartsFromGeneratedFiles(RealServer server) {
        try (EmbeddedCluster cluster = startWith(
                server,
                () -> EmbeddedCluster.builder()
                        .masters(2)
                        .replicas(1)
                        .engine(NodeEngine.PROCESS)
                        .start())) {
            assertThat(cluster.masterOf("news").execute("SPUBLISH", "news", "hello"))
                    .isEqualTo(0L);
            for (ClusterNode node : cluster.nodes()) {
                assertThat((Iterable<?>) node.execute("CLUSTER", "SHARDS")).hasSize(2);
            }
        }
    }

    @Test
    void shouldShowTheLogWhenAServerCrashes() {
        try (EmbeddedRedis redis = startWith(
                RealServer.REDIS_7_2,
                () -> EmbeddedRedis.builder()
                        .config("enable-debug-command", "yes")
                        .config("crash-memcheck-enabled", "no")
                        .engine(NodeEngine.PROCESS)
                        .start())) {
            ClusterNode node = redis.node(0);
            String[] expected = {"exited with code", "BUG REPORT START", "ASSERTION FAILED"};

            assertThatThrownBy(() -> node.execute("DEBUG", "ASSERT")).hasMessageContainingAll(expected);
            redis.await().until("the node is down", () -> !node.isRunning());

            assertThatThrownBy(() -> node.execute("PING")).hasMessageContainingAll(expected);
            assertThat(InlineState.of(Handles.deployment(redis))).contains(expected);
            assertThat(redis.describe()).contains(expected);

            node.restart();
            node.crash();
            assertThat(redis.describe()).doesNotContain("exited with code");
        }
    }
}
