package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.redisson.api.RedissonClient;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** What the JUnit extension leaves to others, and what it removes between tests. */
class ExtensionIsolationTest {
    @RedisStandalone
    static class OwnArguments {
        static List<Arguments> clients(EmbeddedRedis redis) {
            Jedis own = new Jedis(redis.node(0).host(), redis.port(), 60_000);
            own.clientSetname("own");
            return List.of(Arguments.of("own", own));
        }

        @ParameterizedTest
        @MethodSource("clients")
        void test(String name, Jedis argument, Jedis injected) {
            assertThat(argument.clientGetname()).isEqualTo(name);
            assertThat(injected.clientGetname()).isNull();
        }
    }

    /** Claims parameters by an annotation, as Mockito's extension does. */
    static class Mocks implements ParameterResolver {
        @Retention(RetentionPolicy.RUNTIME)
        @interface Mock {}

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.isAnnotated(Mock.class);
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return null;
        }
    }

    @RedisStandalone
    @ExtendWith(Mocks.class)
    static class OtherExtension {
        @Test
        void test(@Mocks.Mock UnifiedJedis mock, UnifiedJedis injected) {
            assertThat(mock).isNull();
            assertThat(injected.ping()).isEqualTo("PONG");
        }
    }

    @RedisStandalone
    static class Interrupted {
        @RepeatedTest(3)
        void test(RedisCommands<String, String> lettuce, RedissonClient redisson) {
            assertThat(lettuce.ping()).isEqualTo("PONG");
            Thread.currentThread().interrupt();
        }
    }

    @RedisStandalone(lifecycle = DeploymentLifecycle.PER_RUN)
    static class SharedByClasses {
        @BeforeAll
        static void prepare(UnifiedJedis jedis) {
            assertThat(jedis.incr("visits")).isOne();
        }

        @Test
        void test(EmbeddedRedis redis) {
            redis.node(0).crash();
        }
    }

    static class NextClass extends SharedByClasses {}

    @RedisStandalone
    static class FactoriesAndNestedClasses {
        static List<ClusterNode> masters(EmbeddedRedis redis) {
            return redis.masters();
        }

        @ParameterizedTest
        @MethodSource("masters")
        void first(ClusterNode master) {
            master.crash();
        }

        @ParameterizedTest
        @MethodSource("masters")
        void second(ClusterNode master) {
            master.crash();
        }

        @Nested
        @TestInstance(TestInstance.Lifecycle.PER_CLASS)
        class Inner {
            Inner(Jedis jedis) {
                assertThat(jedis.ping()).isEqualTo("PONG");
            }

            @Test
            void test() {}
        }
    }

    @RedisStandalone
    static class QueuedWrite {
        static StatefulRedisConnection<String, String> connection;

        @BeforeAll
        static void connect(StatefulRedisConnection<String, String> injected) {
            connection = injected;
        }

        @RepeatedTest(3)
        void test(EmbeddedRedis redis) {
            assertThat(connection.sync().get("cart:42")).isNull();
            redis.node(0).crash();
            var _ = connection.async().set("cart:42", "book");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {OwnArguments.class, OtherExtension.class})
    void shouldLeaveAParameterAloneWhenAnotherResolverSuppliesIt(Class<?> type) {
        assertThat(CaseRunner.failures(type)).isEmpty();
    }

    @RedisStandalone
    static class SharedJedis {
        static Jedis jedis;

        @BeforeAll
        static void connect(Jedis injected) {
            jedis = injected;
        }

        @RepeatedTest(2)
        void test(EmbeddedRedis redis) {
            assertThat(jedis.ping()).isEqualTo("PONG");
            redis.node(0).crash();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReconnectASharedClientOnlyWhenTheRecoveryIsOn(boolean on) {
        EngineTestKit.engine("junit-jupiter")
                .configurationParameter("clusterjar.recover-clients", String.valueOf(on))
                .selectors(DiscoverySelectors.selectClass(SharedJedis.class))
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.started(2).failed(on ? 0 : 1));
    }

    @RedisStandalone
    static class BrokenJedis {
        @Test
        void test(EmbeddedRedis redis, Jedis jedis) {
            assertThat(jedis.ping()).isEqualTo("PONG");
            redis.network().allLinks().reset();
            assertThatThrownBy(jedis::ping).isInstanceOf(JedisConnectionException.class);
            assertThatThrownBy(jedis::ping).isInstanceOf(JedisConnectionException.class);
        }
    }

    @Test
    void shouldCloseAJedisThatCannotSendItsLastCommand() {
        assertThat(CaseRunner.failures(BrokenJedis.class)).isEmpty();
    }

    @Test
    void shouldCloseClientsWhenTheThreadIsInterrupted() {
        assertThat(CaseRunner.failures(Interrupted.class)).isEmpty();
    }

    @Test
    void shouldResetBeforeSetUpCodeWhenAnEarlierTestLeftAFault() {
        assertThat(CaseRunner.failures(SharedByClasses.class, NextClass.class)).isEmpty();
        assertThat(CaseRunner.failures(FactoriesAndNestedClasses.class)).isEmpty();
    }

    @Test
    void shouldRemoveAWriteThatAClientResendsAfterTheReset() {
        assertThat(CaseRunner.failures(QueuedWrite.class)).isEmpty();
    }
}
