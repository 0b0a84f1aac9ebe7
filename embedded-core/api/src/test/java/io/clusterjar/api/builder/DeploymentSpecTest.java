package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.EngineLimitException;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeploymentSpecTest {
    private static EmbeddedClusterBuilder sixNodes() {
        return EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(Duration.ofSeconds(2));
    }

    @Test
    void shouldNotChangeWhenItsBuilderChanges() {
        EmbeddedClusterBuilder builder = sixNodes();
        DeploymentSpec spec = builder.spec();

        builder.masters(5).config("hz", "20").nodeTimeout(Duration.ofSeconds(9)).name("other");

        assertThat(spec.masters()).isEqualTo(3);
        assertThat(spec.nodes()).isEqualTo(6);
        assertThat(spec.nodeTimeout()).isEqualTo(Duration.ofSeconds(2));
        assertThat(spec)
                .isEqualTo(sixNodes().spec())
                .hasSameHashCodeAs(sixNodes().spec());
        assertThat(spec).isNotEqualTo(builder.spec());
        assertThat(spec.resized(5, 1)).isNotEqualTo(builder.spec());
    }

    @Test
    void shouldStartSeveralDeployments() {
        DeploymentSpec spec = EmbeddedRedis.builder().config("hz", "20").spec();

        try (RedisDeployment first = spec.start();
                RedisDeployment second = spec.start()) {
            assertThat(first).isInstanceOf(EmbeddedRedis.class);
            assertThat(first.node(0).port()).isNotEqualTo(second.node(0).port());
        }
    }

    @Test
    void shouldPrintNonDefaultSettingsWithoutSecrets() {
        DeploymentSpec spec = EmbeddedRedis.builder()
                .replicas(2)
                .password("very secret")
                .config("hz", "20")
                .spec();

        assertThat(spec).hasToString("standalone replicas=2 hz=20 masterauth=*** requirepass=***");
        assertThat(sixNodes().spec()).hasToString("masters=3 replicasPerMaster=1 cluster-node-timeout=2000");
    }

    @Test
    void shouldHaveOtherNumbersOfNodesWhenResized() {
        DeploymentSpec spec = sixNodes().port(7000).name("mine").spec();

        assertThat(spec.resized(1, 2))
                .isEqualTo(sixNodes().masters(1).replicas(2).name("mine").spec());
        assertThat(EmbeddedCluster.builder()
                        .masters(1)
                        .config("cluster-port", "17000")
                        .spec()
                        .resized(3, 0))
                .isEqualTo(EmbeddedCluster.builder().masters(3).spec());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> spec.resized(600, 1))
                .withMessageContaining("makes 1200 nodes; at most 1000");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> EmbeddedRedis.builder().masters(600).replicas(1).spec())
                .withMessageContaining("masters=600 with replicas=1 each makes 1200 nodes; at most 1000");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedSentinel.builder()
                        .masters("a", "b")
                        .replicas(599)
                        .spec())
                .withMessageContaining("makes 1200 nodes; at most 1000");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedRedis.builder().spec().resized(2, 1))
                .withMessageContaining("masters=2");
    }

    /** The same seed must give the same run. */
    @Test
    void shouldReplicateInVirtualTimeWhenStandalone() {
        assertThat(runReplicationScenario(7)).isEqualTo(runReplicationScenario(7));
    }

    private static String runReplicationScenario(long seed) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).startStepped(seed);
                LocalClient client = redis.client()) {
            client.set("a", "1");
            redis.await().replicated();
            Fault cut = redis.network().isolate(redis.node(1));
            client.set("a", "2");
            redis.clock().advance(Duration.ofMinutes(2));
            assertThat(redis.node(1).isLinkedTo(redis.initialMaster())).isFalse();
            cut.close();
            redis.await().replicated();
            assertThat(redis.node(1).execute("GET", "a")).isEqualTo("2");
            return redis.describe() + redis.timeline().jsonLines();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mymaster", "shard1", "5"})
    void shouldReportDownAfterForAnyMasterName(String name) {
        EmbeddedSentinelBuilder builder = EmbeddedSentinel.builder().masters("first", name);
        assertThat(builder.spec().nodeTimeout()).isEqualTo(Duration.ofSeconds(30));
        assertThat(EmbeddedSentinel.builder()
                        .masters(name, "second")
                        .downAfter(Duration.ofSeconds(5))
                        .spec()
                        .nodeTimeout())
                .isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void shouldHonourTheEngineOfASentinelBuilder() {
        EmbeddedSentinelBuilder real = EmbeddedSentinel.builder().engine(NodeEngine.PROCESS);
        assertThat(real.spec().engine()).isEqualTo(NodeEngine.PROCESS);
        assertThatThrownBy(real::start).isInstanceOf(EngineLimitException.class).hasMessageContaining("sentinels");
        assertThatThrownBy(
                        () -> EmbeddedSentinel.builder().external("127.0.0.1:1").start())
                .isInstanceOf(EngineLimitException.class);

        String before = System.getProperty(NodeEngine.PROPERTY);
        System.setProperty(NodeEngine.PROPERTY, "process");
        try {
            assertThat(EmbeddedSentinel.builder().spec().engine()).isEqualTo(NodeEngine.PROCESS);
            assertThat(EmbeddedSentinel.builder()
                            .engine(NodeEngine.EMBEDDED)
                            .spec()
                            .engine())
                    .isEqualTo(NodeEngine.EMBEDDED);
        } finally {
            if (before == null) {
                System.clearProperty(NodeEngine.PROPERTY);
            } else {
                System.setProperty(NodeEngine.PROPERTY, before);
            }
        }
    }
}
