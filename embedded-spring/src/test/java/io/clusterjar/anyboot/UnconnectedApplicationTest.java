package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.junit5.DeploymentLifecycle;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.RedisSentinel;
import io.clusterjar.junit5.RedisStandalone;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.spring.data.connection.RedissonConnectionFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.objenesis.ObjenesisStd;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.test.context.support.DirtiesContextTestExecutionListener;
import redis.clients.jedis.Jedis;

/** A JUnit annotation on a Spring test. The factories that have another address never connect. */
class UnconnectedApplicationTest {
    private static final String HOST = "127.0.0.1";

    static class Lettuce {
        @Bean
        LettuceConnectionFactory factory() {
            return new LettuceConnectionFactory(HOST, 1);
        }
    }

    static class JedisFactory {
        @Bean
        JedisConnectionFactory factory() {
            return new JedisConnectionFactory(new RedisStandaloneConfiguration(HOST, 1));
        }
    }

    static class ClusterFactory {
        @Bean
        LettuceConnectionFactory factory() {
            return new LettuceConnectionFactory(new RedisClusterConfiguration().clusterNode(HOST, 1));
        }
    }

    static class SentinelFactory {
        @Bean
        LettuceConnectionFactory factory() {
            return new LettuceConnectionFactory(
                    new RedisSentinelConfiguration().master("main").sentinel(HOST, 1));
        }
    }

    static class FactorySubclass {
        @Bean
        LettuceConnectionFactory factory() {
            return new LettuceConnectionFactory(HOST, 1) {};
        }
    }

    static class MasterReplicaFactory {
        @Bean
        LettuceConnectionFactory factory() {
            return new LettuceConnectionFactory(new RedisStaticMasterReplicaConfiguration(HOST, 1));
        }
    }

    static class NeverStarted extends LettuceConnectionFactory {
        NeverStarted(RedisStandaloneConfiguration servers) {
            super(servers);
        }

        @Override
        public boolean isAutoStartup() {
            return false;
        }

        @Override
        public boolean isRunning() {
            return false;
        }
    }

    static class Mocks {
        @Bean
        static BeanFactoryPostProcessor mocks() {
            return beans -> {
                Stream.of(NeverStarted.class, Redisson.class, RedissonConnectionFactory.class)
                        .forEach(type -> beans.registerSingleton(type.getName(), mock(type)));
                beans.registerSingleton("factory", new NeverStarted(mock(RedisStandaloneConfiguration.class)));
            };
        }

        /** Like a mock of the class, the instance has null in all fields. */
        private static <T> T mock(Class<T> type) {
            return new ObjenesisStd().newInstance(type);
        }
    }

    static class OnPort {
        @Bean
        LettuceConnectionFactory factory(@Value("${cache.port}") int port) {
            return new LettuceConnectionFactory(HOST, port);
        }
    }

    static class RedissonOnPort {
        @Bean(destroyMethod = "shutdown")
        RedissonClient redisson(@Value("${cache.port}") int port) {
            Config config = new Config();
            config.useSingleServer().setAddress("redis://" + HOST + ":" + port);
            return Redisson.create(config);
        }
    }

    static class RedissonAndItsFactory extends RedissonOnPort {
        @Bean
        RedissonConnectionFactory factory(RedissonClient redisson) {
            return new RedissonConnectionFactory(redisson);
        }
    }

    static class LazyBean {
        @Bean
        @Lazy
        Jedis unused() {
            throw new IllegalStateException("The check must not create a bean");
        }
    }

    abstract static class Case {
        @RepeatedTest(2)
        void test() {}
    }

    @SpringJUnitConfig(Lettuce.class)
    @RedisStandalone
    abstract static class Unconnected {}

    static class Inherited extends Unconnected {
        @RepeatedTest(2)
        void test(EmbeddedRedis redis) {
            redis.node(0).execute("PING");
        }

        @Nested
        class Inner extends Case {}
    }

    @Retention(RetentionPolicy.RUNTIME)
    @RedisCluster(masters = 1)
    @interface Composed {}

    @SpringJUnitConfig(ClusterFactory.class)
    @Composed
    static class MetaAnnotated extends Case {}

    @SpringJUnitConfig(SentinelFactory.class)
    static class OnMethod {
        @Test
        @RedisSentinel
        void test() {}
    }

    @RedisStandalone(lifecycle = DeploymentLifecycle.PER_METHOD)
    @DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
    @SpringJUnitConfig(JedisFactory.class)
    static class Dirtied extends Case {}

    @RedisStandalone
    @DirtiesContext
    @SpringJUnitConfig(RedissonOnPort.class)
    static class WithRedisson extends Case {}

    @RedisStandalone
    @DirtiesContext
    @SpringJUnitConfig(RedissonAndItsFactory.class)
    @TestPropertySource(properties = "clusterjar.external-clients=redisson")
    static class WithExternalRedisson extends Case {}

    @SpringJUnitConfig(FactorySubclass.class)
    @RedisStandalone
    static class Subclassed extends Case {}

    @SpringJUnitConfig(MasterReplicaFactory.class)
    @RedisStandalone
    static class StaticMasterReplica extends Case {}

    @TestPropertySource(properties = "clusterjar.external-clients=${undefined}")
    static class CannotBeChecked extends Unconnected {
        @Test
        void test() {}
    }

    static class CannotBeCheckedAndFails extends CannotBeChecked {
        @BeforeEach
        void setUp() {
            throw new IllegalStateException("no connection");
        }
    }

    @SpringJUnitConfig(Mocks.class)
    @RedisStandalone
    static class Mocked extends Case {}

    /** Some of Spring's default listeners fail a test that closes its context. */
    @SpringJUnitConfig(LazyBean.class)
    @TestExecutionListeners(DirtiesContextTestExecutionListener.class)
    @DirtiesContext
    @RedisStandalone
    static class ClosesItsContext {
        @Test
        void test(ConfigurableApplicationContext context) {
            context.close();
        }
    }

    static class Fails extends Unconnected {
        @Test
        void test(Jedis jedis) {
            assertThat(jedis.get("cart")).isEqualTo("book");
        }
    }

    static class FailsInSetUp extends Inherited {
        @BeforeEach
        void setUp() {
            throw new IllegalStateException("no connection");
        }
    }

    @SpringJUnitConfig(LazyBean.class)
    @RedisStandalone
    static class NoClient extends Case {}

    static class NeverLoaded extends Lettuce {}

    @SpringJUnitConfig(NeverLoaded.class)
    @TestExecutionListeners(listeners = {})
    @RedisStandalone
    static class NoContext extends Case {}

    @SpringJUnitConfig(Application.Redis.class)
    @RedisStandalone
    @EmbeddedRedisStandalone
    @DirtiesContext
    static class BothAnnotations extends Case {}

    @TestPropertySource(properties = "clusterjar.external-clients=other, factory")
    static class MeantForAnotherServer extends Unconnected {
        @Test
        void test() {}
    }

    @SpringJUnitConfig(Lettuce.class)
    @RedisStandalone
    static class AddressKnownEarly extends Case {
        @BeforeAll
        static void publish(EmbeddedRedis redis) {}
    }

    static class AnyCustomizer implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {}
    }

    @SpringJUnitConfig(Lettuce.class)
    @RedisStandalone(customizer = AnyCustomizer.class)
    static class Customized {
        @Test
        void test(Jedis jedis) {
            jedis.get("cart");
        }
    }

    @SpringJUnitConfig(Lettuce.class)
    @RedisStandalone
    @DirtiesContext
    static class ReconfiguredFactory extends Case {
        @BeforeEach
        void connect(@Autowired LettuceConnectionFactory factory, EmbeddedRedis redis) {
            factory.getStandaloneConfiguration().setPort(redis.port());
        }
    }

    static class NeverRuns extends Unconnected {
        @Test
        void test() {
            fail("The test could have written to the other server");
        }
    }

    @RedisStandalone
    @DirtiesContext
    abstract static class Wired {
        @AfterAll
        static void withdraw() {
            System.clearProperty("cache.port");
        }
    }

    @SpringJUnitConfig(OnPort.class)
    static class BehindAProxy extends Wired {
        static TcpProxy proxy;

        @BeforeAll
        static void publish(EmbeddedRedis redis) throws IOException {
            proxy = new TcpProxy(redis);
            System.setProperty("cache.port", String.valueOf(proxy.port()));
        }

        @AfterAll
        static void close() throws IOException {
            proxy.close();
        }

        @Test
        void test(@Autowired LettuceConnectionFactory factory) {
            new StringRedisTemplate(factory).opsForValue().set("cart", "book");
        }
    }

    @SpringJUnitConfig(OnPort.class)
    static class Connected extends Wired {
        @BeforeAll
        static void publish(EmbeddedRedis redis) {
            System.setProperty("cache.port", String.valueOf(redis.port()));
        }

        @Test
        void test() {}

        @Test
        @RedisStandalone
        void withASecondDeployment() {}
    }

    @SpringJUnitConfig(classes = RedissonOnPort.class, inheritLocations = false)
    static class ConnectedRedisson extends Connected {}

    static class ConnectedAndFails extends Connected {
        @Test
        void fails() {
            fail("This is not a book");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Inherited, Standalone, 4",
        "MetaAnnotated, Cluster, 2",
        "OnMethod, Sentinel, 1",
        "Dirtied, Standalone, 2",
        "BothAnnotations, Standalone, 2",
        "AddressKnownEarly, Standalone, 2",
        "Customized, Standalone, 1",
        "NeverRuns, Standalone, 1",
        "Subclassed, Standalone, 2",
        "StaticMasterReplica, Standalone, 2"
    })
    void shouldFailWhenTheApplicationUsesAnotherServer(String name, String topology, int tests) throws Exception {
        assertThat(Cases.failures(Class.forName(getClass().getName() + "$" + name)))
                .hasSize(tests)
                .allSatisfy(it -> assertThat(it)
                        .hasMessageContainingAll("@Redis" + topology + " on ", "@EmbeddedRedis" + topology)
                        .hasMessageNotContaining("could have written"));
    }

    @Test
    @Tag("slow")
    void shouldFailWhenRedissonUsesAnotherServerUnlessItIsListed() {
        try (EmbeddedRedis other = EmbeddedRedis.builder().start()) {
            System.setProperty("cache.port", String.valueOf(other.port()));
            assertThat(Cases.failures(WithRedisson.class))
                    .hasSize(2)
                    .allSatisfy(it -> assertThat(it)
                            .hasMessageContainingAll("'redisson' uses " + HOST + ":" + other.port(), "@EmbeddedRedis"));
            assertThat(Cases.failures(WithExternalRedisson.class)).isEmpty();
        } finally {
            System.clearProperty("cache.port");
        }
    }

    @Test
    void shouldFailWithTheCauseWhenTheCheckCannotBeMade() {
        assertThat(Cases.failures(CannotBeChecked.class))
                .singleElement()
                .satisfies(it -> assertThat(it)
                        .hasMessageContaining("Cannot check whether Spring uses the deployment")
                        .cause()
                        .hasMessageContaining("placeholder 'undefined'"));
    }

    @Test
    void shouldKeepTheFailureOfATestWhenTheCheckCannotBeMade() {
        assertThat(Cases.failures(CannotBeCheckedAndFails.class))
                .singleElement()
                .satisfies(it -> assertThat(it)
                        .hasMessage("no connection")
                        .hasStackTraceContaining("Cannot check whether Spring uses the deployment"));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(classes = {Mocked.class, ClosesItsContext.class})
    void shouldPassWhenNoClientCanConnect(Class<?> type) {
        assertThat(Cases.failures(type)).isEmpty();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(classes = {Fails.class, FailsInSetUp.class})
    void shouldNameTheSpringAnnotationOnceWhenATestFails(Class<?> type) {
        assertThat(Cases.failures(type))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(text(it)).containsOnlyOnce("@EmbeddedRedisStandalone"));
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            classes = {
                NoClient.class,
                NoContext.class,
                MeantForAnotherServer.class,
                ReconfiguredFactory.class,
                BehindAProxy.class,
                Connected.class,
                ConnectedRedisson.class
            })
    void shouldPassWhenTheApplicationIsConnectedOrNeedNotBe(Class<?> type) {
        assertThat(Cases.failures(type)).isEmpty();
    }

    @Tag("slow")
    @Test
    void shouldNotNameTheSpringAnnotationWhenAConnectedTestFails() {
        assertThat(Cases.failures(ConnectedAndFails.class))
                .singleElement()
                .satisfies(it -> assertThat(text(it)).contains("is not a book").doesNotContain("@EmbeddedRedis"));
    }

    private static String text(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
