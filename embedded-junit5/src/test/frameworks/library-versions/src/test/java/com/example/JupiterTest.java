package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.junit5.DeploymentLifecycle;
import io.clusterjar.junit5.ForEachServerVersion;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisChaos;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.RedisStandalone;
import java.util.Map;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.UnifiedJedis;

/** The parts of the extension that depend most on JUnit's own behaviour. */
class JupiterTest {
    /** Below the ephemeral ports of every system, so that no outgoing connection has it. */
    private static final int PORT = 17_461;

    @RedisStandalone
    static class SharedCase {
        @RepeatedTest(8)
        void counts(UnifiedJedis jedis) {
            for (long expected = 1; expected <= 20; expected++) {
                assertThat(jedis.incr("visits")).isEqualTo(expected);
            }
        }
    }

    @RedisStandalone(ports = PORT)
    static class PortCase extends SharedCase {}

    @RedisStandalone(ports = PORT, lifecycle = DeploymentLifecycle.PER_METHOD)
    static class SamePortCase extends SharedCase {}

    @Test
    void shouldSerialiseParallelTestsThatShareADeploymentOrAPort() {
        assertThat(Cases.run(Cases.PARALLEL, SharedCase.class, PortCase.class, SamePortCase.class))
                .isEqualTo(Cases.passing(24));
    }

    @RedisCluster(replicas = 1)
    static class ConstructorCase {
        private final ClusterNode master;
        private final UnifiedJedis jedis;

        ConstructorCase(@Master("visits") ClusterNode master, UnifiedJedis jedis) {
            this.master = master;
            this.jedis = jedis;
            jedis.incr("visits");
        }

        @RepeatedTest(2)
        void failsOver(EmbeddedCluster cluster, UnifiedJedis same) {
            assertThat(same).isSameAs(jedis);
            assertThat(cluster.masterOf("visits")).isSameAs(master);
            assertThat(jedis.get("visits")).isEqualTo("1");
            master.crash();
            cluster.await().fastForward().masterOf("visits").isNot(master);
        }

        @Test
        @Disabled("JUnit still calls the constructor")
        void isSkipped() {}

        @Nested
        class Inner {
            @Test
            void reads() {
                assertThat(jedis.get("visits")).isEqualTo("1");
            }
        }
    }

    @RedisCluster(replicas = 1, lifecycle = DeploymentLifecycle.PER_METHOD)
    static class PerMethodConstructorCase extends ConstructorCase {
        PerMethodConstructorCase(@Master("visits") ClusterNode master, UnifiedJedis jedis) {
            super(master, jedis);
        }
    }

    @Test
    void shouldGiveAConstructorTheParametersOfItsTest() {
        assertThat(Cases.run(Map.of(), ConstructorCase.class, PerMethodConstructorCase.class))
                .isEqualTo(Cases.passing(6));
        assertThat(Cases.run(Cases.PARALLEL, ConstructorCase.class, PerMethodConstructorCase.class))
                .isEqualTo(Cases.passing(6));
    }

    @RedisStandalone
    static class FailingConstructorCase {
        FailingConstructorCase(EmbeddedRedis redis) {
            throw new IllegalStateException("on purpose");
        }

        @RepeatedTest(4)
        void neverRuns() {}
    }

    @Test
    void shouldReleaseTheDeploymentWhenAConstructorFails() {
        assertThat(Cases.run(Cases.PARALLEL, FailingConstructorCase.class).failures())
                .hasSize(4)
                .containsOnly("java.lang.IllegalStateException: on purpose");
    }

    @RedisStandalone
    static class OverriddenCase {
        OverriddenCase(EmbeddedRedis redis) {}

        @Test
        @RedisStandalone(replicas = 1)
        void hasItsOwn() {}
    }

    @Test
    void shouldGiveAConstructorTheDeploymentOfItsMethod() {
        assertThat(Cases.run(Map.of(), OverriddenCase.class)).isEqualTo(Cases.passing(1));
    }

    @RedisStandalone(lifecycle = DeploymentLifecycle.PER_RUN)
    static class PerRunCase extends SharedCase {}

    @Test
    void shouldShareADeploymentInARunOrNameTheVersionThatItNeeds() {
        String version = Test.class.getPackage().getImplementationVersion();
        Cases result = Cases.run(Map.of(), PerRunCase.class);

        if (version.startsWith("5.12.")) {
            assertThat(result.failures())
                    .singleElement()
                    .asString()
                    .contains(
                            "lifecycle=PER_RUN requires JUnit 5.13 or later, but the class path has JUnit " + version);
        } else {
            assertThat(result).isEqualTo(Cases.passing(8));
        }
    }

    @RedisStandalone
    @ForEachServerVersion({ServerVersion.REDIS_7_4, ServerVersion.VALKEY_9_1})
    void shouldRunOnEachVersion(EmbeddedRedis redis, ServerVersion version) {
        assertThat(redis.node(0).version()).isEqualTo(version);
    }

    @Test
    @RedisCluster
    @RedisChaos(faults = "@0+60000 crash node-1")
    void shouldRunAFaultPlan(EmbeddedCluster cluster) {
        cluster.await()
                .untilAsserted(
                        () -> assertThat(cluster.node("node-1").isRunning()).isFalse());
    }

    /** Fails on purpose. LibraryVersionsTest checks the report. */
    @Test
    @RedisCluster
    void shouldFail(EmbeddedCluster cluster) {
        cluster.node("node-1").crash();
        throw new AssertionError("on purpose");
    }
}
