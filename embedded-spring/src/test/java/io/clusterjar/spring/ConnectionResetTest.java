package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.annotation.DirtiesContext.ClassMode;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.support.AnnotationConfigContextLoader;

/** When connections are reset between tests, and which deployment is checked for leftover faults. */
class ConnectionResetTest {
    private static final String KEY = "cart:42";

    /** Returns the shared native connection. */
    private static Object connection(RedisConnectionFactory factory) {
        try (RedisConnection connection = factory.getConnection()) {
            return connection.getNativeConnection();
        }
    }

    abstract static class Case {
        void test() {}

        static Method method() throws NoSuchMethodException {
            return Case.class.getDeclaredMethod("test");
        }
    }

    @SpringBootTest(classes = SampleApplication.class)
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET, config = "hz=20")
    static class Quiet extends Case {
        @Autowired
        RedisConnectionFactory factory;
    }

    @Tag("slow")
    @Test
    void shouldKeepConnectionsWhenTheDeploymentIsUnchanged() throws Exception {
        TestContextManager manager = new TestContextManager(Quiet.class);
        Quiet instance = new Quiet();
        manager.prepareTestInstance(instance);
        Object initial = connection(instance.factory);

        manager.beforeTestMethod(instance, Case.method());

        assertThat(connection(instance.factory)).isSameAs(initial);
        manager.afterTestMethod(instance, Case.method(), null);
    }

    @ContextHierarchy({
        @ContextConfiguration(classes = ParentConfig.class, loader = AnnotationConfigContextLoader.class),
        @ContextConfiguration(classes = ChildConfig.class, loader = AnnotationConfigContextLoader.class)
    })
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    static class InAHierarchy extends Case {
        @Autowired
        RedisConnectionFactory factory;

        @Autowired
        EmbeddedRedis redis;
    }

    static class ParentConfig {
        @Bean
        LettuceConnectionFactory factory(EmbeddedRedis redis) {
            return new LettuceConnectionFactory(redis.node(0).host(), redis.port());
        }
    }

    static class ChildConfig {}

    @Test
    void shouldReconnectConnectionsOfTheParentContextWhenTheirNodeWasDown() throws Exception {
        TestContextManager manager = new TestContextManager(InAHierarchy.class);
        InAHierarchy instance = new InAHierarchy();
        manager.prepareTestInstance(instance);
        Object initial = connection(instance.factory);
        instance.redis.node(0).crash();

        manager.beforeTestMethod(instance, Case.method());

        assertThat((String) instance.redis.node(0).execute("CLIENT", "LIST")).contains("cmd=ping");
        assertThat(connection(instance.factory)).isSameAs(initial);
        manager.afterTestMethod(instance, Case.method(), null);
    }

    @SpringBootTest(classes = SampleApplication.class)
    @Import(SecondDeployment.class)
    @EmbeddedRedisCluster(masters = 1, failOnFaultsLeft = true)
    @DirtiesContext(classMode = ClassMode.AFTER_EACH_TEST_METHOD)
    static class Dirtied extends Case {
        @Autowired
        EmbeddedCluster cluster;
    }

    /** Adds a second deployment, besides the one from the annotation. */
    static class SecondDeployment {
        @Bean
        EmbeddedRedis sessions() {
            return EmbeddedRedis.builder().start();
        }
    }

    @Tag("slow")
    @Test
    void shouldReportLeftoverFaultsWhenTheContextClosesWithTheTest() throws Exception {
        TestContextManager manager = new TestContextManager(Dirtied.class);
        Dirtied instance = new Dirtied();
        manager.prepareTestInstance(instance);
        manager.beforeTestMethod(instance, Case.method());
        instance.cluster.node(0).crash();

        assertThatThrownBy(() -> manager.afterTestMethod(instance, Case.method(), null))
                .hasMessageContaining("test ended with active faults")
                .hasMessageContaining("crash node-1");
        assertThat(manager.getTestContext().hasApplicationContext()).isFalse();
    }

    /** Every repetition crashes the master. */
    @Nested
    @SpringBootTest(classes = SampleApplication.class, properties = "spring.data.redis.timeout=20s")
    @EmbeddedRedisSentinel(betweenTests = BetweenTests.RESET)
    class WithSentinels {
        @Autowired
        private EmbeddedSentinel deployment;

        @Autowired
        private StringRedisTemplate redis;

        @RepeatedTest(3)
        void shouldResetWhenThePreviousTestCrashedTheMaster() {
            ClusterNode master = deployment.masterNamed("mymaster");
            assertThat(master).isSameAs(deployment.node(0));
            assertThat(redis.opsForValue().get(KEY)).isNull();
            redis.opsForValue().set(KEY, "book");

            master.crash();
            deployment.await().fastForward().masterNamed("mymaster").isNot(master);
        }
    }
}
