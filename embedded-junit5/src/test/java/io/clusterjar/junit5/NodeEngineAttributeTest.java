package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.ExternalData;
import io.clusterjar.NodeEngine;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.RedisClusterClient;

/**
 * The {@code engine} attribute selects the node implementation. An operation that the engine does not support aborts
 * the test.
 */
class NodeEngineAttributeTest {
    private static EmbeddedCluster running;

    @BeforeAll
    static void start() {
        running = EmbeddedCluster.builder().engine(NodeEngine.EMBEDDED).start();
    }

    @AfterAll
    static void stop() {
        running.close();
    }

    private static class ExternalCluster implements DeploymentCustomizer<EmbeddedClusterBuilder> {
        @Override
        public void customize(EmbeddedClusterBuilder builder) {
            builder.external(running.node(0).address());
        }
    }

    private static class ExternalStandalone implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.external(running.node(0).address());
        }
    }

    private static class FlushedExternalCluster implements DeploymentCustomizer<EmbeddedClusterBuilder> {
        @Override
        public void customize(EmbeddedClusterBuilder builder) {
            builder.external(running.node(0).address()).externalData(ExternalData.FLUSH);
        }
    }

    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    @RedisCluster(engine = NodeEngine.EXTERNAL, customizer = ExternalCluster.class)
    static class Cases {
        @Test
        @Order(1)
        void crashesANode(@Master("cart:42") ClusterNode master) {
            master.crash();
        }

        @Test
        @Order(2)
        void leavesAKey(RedisClusterClient jedis) {
            jedis.set("cart:42", "book");
        }

        @Test
        @Order(3)
        void requiresAnEmptyCluster(RedisClusterClient jedis) {
            jedis.get("cart:42");
        }
    }

    @RedisStandalone(customizer = ExternalStandalone.class, lifecycle = DeploymentLifecycle.PER_METHOD)
    static class WithConstructor {
        WithConstructor(EmbeddedRedis redis) {
            throw new AssertionError(redis);
        }

        @Test
        void neverRuns() {}
    }

    @Test
    void shouldAbortWhenAConstructorRequiresAnUnavailableDeployment() {
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(WithConstructor.class))
                .execute()
                .testEvents()
                .assertStatistics(statistics -> statistics.aborted(1).failed(0));
    }

    @Test
    void shouldAbortWhenExternalServersDoNotSupportOrAllowAnOperation() {
        List<TestExecutionResult> results =
                EngineTestKit.engine("junit-jupiter")
                        .selectors(selectClass(Cases.class))
                        .execute()
                        .testEvents()
                        .finished()
                        .stream()
                        .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                        .toList();

        assertThat(results)
                .extracting(TestExecutionResult::getStatus)
                .containsExactly(
                        TestExecutionResult.Status.ABORTED,
                        TestExecutionResult.Status.SUCCESSFUL,
                        TestExecutionResult.Status.ABORTED);
        assertThat(results.get(0).getThrowable().orElseThrow()).hasMessageContaining("EMBEDDED or PROCESS");
        assertThat(results.get(2).getThrowable().orElseThrow()).hasMessageContaining("clusterjar.external.data=flush");
        assertThat(running.masterOf("cart:42").execute("GET", "cart:42")).isEqualTo("book");
    }

    @Test
    @RedisCluster(customizer = FlushedExternalCluster.class)
    void shouldFlushExternalServersWhenAllowed(EmbeddedCluster cluster, RedisClusterClient jedis) {
        assertThat(cluster.engine()).isEqualTo(NodeEngine.EXTERNAL);
        assertThat(jedis.get("cart:42")).isNull();
    }

    @Test
    @RedisStandalone(engine = NodeEngine.EMBEDDED)
    void shouldUseEmbeddedNodesWhenTheAnnotationSelectsThem(EmbeddedRedis redis) {
        assertThat(redis.engine()).isEqualTo(NodeEngine.EMBEDDED);
    }

    @RedisStandalone(engine = {NodeEngine.EMBEDDED, NodeEngine.PROCESS})
    static class TwoEngines {
        @Test
        void neverRuns() {}
    }

    @Test
    void shouldRefuseTwoEngines() {
        assertThat(CaseRunner.failure(TwoEngines.class))
                .hasMessageContaining("engine=[EMBEDDED, PROCESS] must contain at most one engine");
    }
}
