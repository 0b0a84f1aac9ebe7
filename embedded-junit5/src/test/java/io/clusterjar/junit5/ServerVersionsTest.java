package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RollingUpgrade;
import io.clusterjar.ServerNode;
import io.clusterjar.ServerVersion;
import io.clusterjar.UpgradeStep;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/** Server versions in annotations, the test template, failure reports and a live upgrade. */
class ServerVersionsTest {
    @Test
    @RedisSentinel(version = ServerVersion.VALKEY_8_1, config = "availability-zone=a")
    void shouldStartTheVersionOfTheAnnotation(EmbeddedSentinel redis) {
        assertThat(redis.servers()).extracting(ServerNode::version).containsOnly(ServerVersion.VALKEY_8_1);
    }

    @SimulatedCluster(version = ServerVersion.REDIS_7_4, seeds = "1")
    void shouldSimulateTheVersionOfTheAnnotation(EmbeddedCluster cluster) {
        assertThat(cluster.node(0).version()).isEqualTo(ServerVersion.REDIS_7_4);
    }

    @RedisCluster
    @ForEachServerVersion({ServerVersion.REDIS_7_2, ServerVersion.VALKEY_9_1})
    void shouldKeepCarts(RedisClusterClient jedis) {
        jedis.set("cart:42", "book");
        assertThat(jedis.get("cart:42")).isEqualTo("book");
    }

    @Test
    @RedisCluster(replicas = 1, version = ServerVersion.REDIS_7_2)
    void shouldSurviveTheMoveToValkey(EmbeddedCluster cluster, RedisClusterClient jedis) {
        AtomicBoolean upgraded = new AtomicBoolean();
        CompletableFuture<Integer> service = CompletableFuture.supplyAsync(() -> {
            int acknowledged = 0;
            while (!upgraded.get()) {
                jedis.set("order:" + acknowledged, "book"); // call your service here
                acknowledged++;
            }
            return acknowledged;
        });

        try (RollingUpgrade upgrade = cluster.rollingUpgrade(ServerVersion.VALKEY_9_1, UpgradeStep.FIRST_FAILED_OVER)) {
            assertThat(cluster.masters())
                    .extracting(ClusterNode::version)
                    .contains(ServerVersion.REDIS_7_2, ServerVersion.VALKEY_9_1);
            upgrade.advanceTo(UpgradeStep.ALL_FAILED_OVER);
        } finally {
            upgraded.set(true);
        }

        int acknowledged = service.join();
        assertThat(cluster.masters().stream().mapToLong(ClusterNode::keyCount).sum())
                .isEqualTo(acknowledged);
    }

    @RedisStandalone(version = ServerVersion.REDIS_7_4, replicas = 1, lifecycle = DeploymentLifecycle.PER_RUN)
    static class EachVersion {
        private final EmbeddedRedis constructed;

        EachVersion(EmbeddedRedis constructed) {
            this.constructed = constructed;
        }

        @ForEachServerVersion
        void each(EmbeddedRedis redis, ServerVersion version) {
            assertThat(redis).isSameAs(constructed);
            assertThat(redis.nodes()).extracting(ClusterNode::version).containsExactly(version, version);
        }

        @Test
        void plain(ClusterNode node) {
            assertThat(node.version()).isEqualTo(ServerVersion.REDIS_7_4);
        }
    }

    @RedisStandalone(version = ServerVersion.REDIS_8_8, replicas = 1, lifecycle = DeploymentLifecycle.PER_RUN)
    static class OtherVersionPerRun {
        @Test
        void other(ClusterNode node) {
            assertThat(node.version()).isEqualTo(ServerVersion.REDIS_8_8);
        }
    }

    static class Registered {
        @RegisterExtension
        static final RedisStandaloneExtension REDIS = RedisStandaloneExtension.builder()
                .version(ServerVersion.VALKEY_9_1)
                .build();

        @Test
        void registered(ClusterNode node) {
            assertThat(node.version()).isEqualTo(ServerVersion.VALKEY_9_1);
        }
    }

    @Test
    void shouldGiveEachVersionItsOwnDeployment() {
        assertThat(EngineTestKit.engine("junit-jupiter")
                        .selectors(
                                selectClass(EachVersion.class),
                                selectClass(OtherVersionPerRun.class),
                                selectClass(Registered.class))
                        .execute()
                        .testEvents()
                        .succeeded()
                        .map(event -> event.getTestDescriptor().getDisplayName()))
                .hasSize(8)
                .contains("redis-7.2", "redis-7.4", "redis-8.8", "valkey-8.1", "valkey-9.1");
    }

    static class WithoutDeployment {
        @ForEachServerVersion
        void neverRuns() {}
    }

    @RedisStandalone
    static class TwoTemplates {
        @RepeatedTest(1)
        @ForEachServerVersion
        void neverRuns() {}
    }

    @RedisStandalone(version = {ServerVersion.REDIS_7_2, ServerVersion.REDIS_7_4})
    static class TwoVersions {
        @Test
        void neverRuns() {}
    }

    @Test
    void shouldRefuseInvalidDeclarations() {
        assertThat(CaseRunner.failure(WithoutDeployment.class)).hasMessageContaining("requires @RedisCluster");
        assertThat(CaseRunner.failures(TwoTemplates.class))
                .isNotEmpty()
                .allMatch(failure -> failure.getMessage().contains("cannot be combined with @RepeatedTest"));
        assertThat(CaseRunner.failure(TwoVersions.class)).hasMessageContaining("must contain at most one version");
    }

    @RedisStandalone(version = ServerVersion.REDIS_7_2)
    static class NeedsALaterVersion {
        @Test
        void expiresAField(Jedis jedis) {
            jedis.hexpire("session", 60, "token");
        }
    }

    @Test
    void shouldNameTheRequiredVersionWhenATestFails() {
        assertThat(CaseRunner.failure(NeedsALaterVersion.class))
                .hasMessageStartingWith("ERR unknown command 'HEXPIRE'")
                .hasStackTraceContaining("-Dclusterjar.version=redis-7.4");
    }
}
