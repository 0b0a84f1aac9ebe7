package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.ClientDefaults;
import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Method;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.util.ReflectionTestUtils;

/** The main features, once each. Other tests cover them in depth with the newest Spring Boot. */
@Tag("slow")
class WholeApplicationTest {
    private static final String KEY = "cart:42";

    @EnableAutoConfiguration
    static class Shop {}

    private static void failOver(RedisDeployment deployment, StringRedisTemplate redis, String masterKey) {
        assertThat(redis.opsForValue().get(KEY)).isNull();
        redis.opsForValue().set(KEY, "book");
        deployment.await().replicated();

        ClusterNode master = deployment.findMasterOf(masterKey).orElseThrow();
        master.crash();
        deployment.await().fastForward().masterOf(masterKey).isNot(master);

        deployment
                .await()
                .untilAsserted(() -> assertThat(redis.opsForValue().get(KEY)).isEqualTo("book"));
    }

    @Nested
    @SpringBootTest(classes = Shop.class)
    @EmbeddedRedisCluster(
            replicas = 1,
            clientDefaults = ClientDefaults.FAST_FAILOVER,
            betweenTests = BetweenTests.RESET)
    @DirtiesContext
    class LettuceInACluster {
        @RepeatedTest(2)
        void shouldKeepTheCartWhenItsMasterCrashes(
                @Autowired EmbeddedCluster cluster, @Autowired StringRedisTemplate redis) {
            failOver(cluster, redis, KEY);
        }
    }

    @Nested
    @SpringBootTest(classes = Application.Redis.class)
    @EmbeddedRedisSentinel(clientDefaults = ClientDefaults.FAST_FAILOVER, betweenTests = BetweenTests.EMPTY)
    @DirtiesContext
    class LettuceWithSentinels {
        @RepeatedTest(2)
        void shouldKeepTheCartWhenItsMasterCrashes(
                @Autowired EmbeddedSentinel sentinels, @Autowired StringRedisTemplate redis) {
            failOver(sentinels, redis, "mymaster");
        }
    }

    @Nested
    @SpringBootTest(classes = Application.Redis.class, properties = "spring.data.redis.client-type=jedis")
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    @DirtiesContext
    class JedisWithAPool {
        @RepeatedTest(2)
        void shouldConnectWhenThePreviousTestCrashedTheServer(
                @Autowired EmbeddedRedis server, @Autowired StringRedisTemplate redis) {
            assertThat(redis.opsForValue().increment("visits")).isEqualTo(1);
            server.node(0).crash();
        }
    }

    @SpringBootTest(classes = Application.Redis.class)
    @EmbeddedRedisCluster(replicas = 1, config = "hz=11")
    static class WithLeftovers {
        private static EmbeddedRedis container;

        @Autowired
        EmbeddedCluster cluster;

        @Autowired
        StringRedisTemplate redis;

        @DynamicPropertySource
        static void fromContainer(DynamicPropertyRegistry registry) {
            registry.add(Application.PREFIX + "cluster.nodes", container.node(0)::address);
        }

        void test() {}
    }

    @Test
    void shouldOverrideDynamicPropertiesAndReportAFailure() throws Exception {
        TestContextManager manager = new TestContextManager(WithLeftovers.class);
        WithLeftovers test = new WithLeftovers();
        Method method = WithLeftovers.class.getDeclaredMethod("test");
        AssertionError failure = new AssertionError("on purpose");
        try (EmbeddedRedis container = EmbeddedRedis.builder().start()) {
            WithLeftovers.container = container;
            manager.prepareTestInstance(test);
            manager.beforeTestMethod(test, method);
            test.redis.opsForValue().set(KEY, "book");
            ClusterNode master = test.cluster.masterOf(KEY);
            assertThat(master.keyCount()).isEqualTo(1);
            assertThat(manager.getTestContext()
                            .getApplicationContext()
                            .getEnvironment()
                            .getProperty(Application.PREFIX + "cluster.nodes"))
                    .isEqualTo(String.join(",", test.cluster.addresses()));
            master.crash();
            test.cluster.await().fastForward().masterOf(KEY).isNot(master);

            manager.afterTestMethod(test, method, failure);
        } finally {
            manager.getTestContext().markApplicationContextDirty(null);
        }

        assertThat(failure)
                .hasStackTraceContaining("crash node-")
                .hasStackTraceContaining(Application.PREFIX + "timeout=2s");
    }

    @Test
    void shouldEmbedRedisWithHealthAndMeters() {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Shop.class)
                .properties("clusterjar.enabled=true", "clusterjar.password=secret")
                .run()) {
            context.getBean(StringRedisTemplate.class).opsForValue().set(KEY, "book", Duration.ofHours(1));
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            context.getBean("embeddedRedisMeters", MeterBinder.class).bindTo(meters);
            Object health = ReflectionTestUtils.invokeMethod(context.getBean("embeddedRedisHealthIndicator"), "health");

            assertThat(meters.get("clusterjar.keys").gauge().value()).isEqualTo(1);
            assertThat(health).hasToString("UP {node-1=running}");
        }
    }
}
