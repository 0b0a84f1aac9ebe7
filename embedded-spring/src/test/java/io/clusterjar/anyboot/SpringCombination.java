package io.clusterjar.anyboot;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.RedisDeployment;
import io.clusterjar.anyboot.IsolationTest.Combination;
import io.clusterjar.anyboot.IsolationTest.Topology;
import io.clusterjar.anyboot.TestSequence.Client;
import io.clusterjar.anyboot.TestSequence.Feature;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration.LettuceClientConfigurationBuilder;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Tests of a Spring application with production settings, a message listener and a stream listener.
 *
 * @param separateClasses whether each test has its own class, which follows a class with another context
 * @param busy whether the application also has a {@link BusyApplication} and a {@link SecondServer}
 */
record SpringCombination(
        Library library, Topology topology, BetweenTests cleanup, boolean separateClasses, boolean busy)
        implements Combination {
    static final String GROUP = "classpath:consumer-group.redis";

    /** Spring instantiates the initializer, so it gets its work from here. */
    static ApplicationContextInitializer<GenericApplicationContext> current;

    enum Library {
        LETTUCE,
        LETTUCE_POOL,
        LETTUCE_REACTIVE_POOL,
        LETTUCE_REPLICA_READS,
        JEDIS,
        JEDIS_POOL,
        REDISSON
    }

    static class Initializer implements ApplicationContextInitializer<GenericApplicationContext> {
        @Override
        public void initialize(GenericApplicationContext context) {
            current.initialize(context);
        }
    }

    static class Managed implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.stableEndpoints(Duration.ofSeconds(1)).managedFailover(Duration.ofSeconds(10));
        }
    }

    @ContextConfiguration(initializers = Initializer.class)
    abstract static class Case {
        void test() {}
    }

    @ContextConfiguration(classes = Object.class)
    static class Unrelated {}

    @EmbeddedRedisStandalone(initialData = GROUP, betweenTests = BetweenTests.RESET)
    static class StandaloneReset extends Case {}

    @EmbeddedRedisStandalone(initialData = GROUP, betweenTests = BetweenTests.EMPTY)
    static class StandaloneEmpty extends Case {}

    @EmbeddedRedisStandalone(
            replicas = 1,
            customizer = Managed.class,
            initialData = GROUP,
            betweenTests = BetweenTests.RESET)
    static class ManagedReset extends Case {}

    @EmbeddedRedisStandalone(
            replicas = 1,
            customizer = Managed.class,
            initialData = GROUP,
            betweenTests = BetweenTests.EMPTY)
    static class ManagedEmpty extends Case {}

    @EmbeddedRedisSentinel(initialData = GROUP, betweenTests = BetweenTests.RESET)
    static class SentinelReset extends Case {}

    @EmbeddedRedisSentinel(initialData = GROUP, betweenTests = BetweenTests.EMPTY)
    static class SentinelEmpty extends Case {}

    @EmbeddedRedisCluster(replicas = 1, initialData = GROUP, betweenTests = BetweenTests.RESET)
    static class ClusterReset extends Case {}

    @EmbeddedRedisCluster(replicas = 1, initialData = GROUP, betweenTests = BetweenTests.EMPTY)
    static class ClusterEmpty extends Case {}

    static List<Combination> all() {
        List<Combination> all = new ArrayList<>();
        for (Library library : Library.values()) {
            for (Topology topology : Topology.values()) {
                for (BetweenTests cleanup : List.of(BetweenTests.RESET, BetweenTests.EMPTY)) {
                    for (boolean busy : List.of(false, true)) {
                        all.add(new SpringCombination(library, topology, cleanup, false, busy));
                        all.add(new SpringCombination(library, topology, cleanup, true, busy));
                    }
                }
            }
        }
        return all;
    }

    Case newInstance() {
        boolean resets = cleanup == BetweenTests.RESET;
        return switch (topology) {
            case STANDALONE -> resets ? new StandaloneReset() : new StandaloneEmpty();
            case MANAGED -> resets ? new ManagedReset() : new ManagedEmpty();
            case SENTINEL -> resets ? new SentinelReset() : new SentinelEmpty();
            case CLUSTER -> resets ? new ClusterReset() : new ClusterEmpty();
        };
    }

    @Override
    public void run(TestSequence sequence, int tests) throws Exception {
        current = context -> configure(context, sequence.received);
        Case instance = newInstance();
        Method method = Case.class.getDeclaredMethod("test");
        TestContextManager manager = new TestContextManager(instance.getClass());
        ApplicationContext context = manager.getTestContext().getApplicationContext();
        try {
            Client client = clientOf(context);
            sequence.warnings.enable();
            for (int i = 0; i < tests; i++) {
                if (separateClasses && i > 0) {
                    manager.afterTestClass();
                    new TestContextManager(Unrelated.class).getTestContext().getApplicationContext();
                    manager.beforeTestClass();
                    manager.getTestContext().getApplicationContext();
                    sequence.check(() -> client.set().accept("a", "from @BeforeAll"));
                }
                manager.prepareTestInstance(instance);
                manager.beforeTestMethod(instance, method);
                RedisDeployment redis = context.getBean(RedisDeployment.class);
                sequence.runNext(redis, client, busy, () -> {
                    if (busy) {
                        context.getBean(BusyApplication.class).verify(redis);
                        context.getBean(SecondServer.class).verify();
                    }
                });
                manager.afterTestMethod(instance, method, null);
            }
            manager.afterTestClass();
        } finally {
            manager.getTestContext().markApplicationContextDirty(null);
        }
    }

    private Client clientOf(ApplicationContext context) {
        Set<Feature> features = EnumSet.allOf(Feature.class);
        if (library == Library.LETTUCE_REACTIVE_POOL) {
            var values = context.getBean(ReactiveStringRedisTemplate.class).opsForValue();
            return new Client(
                    key -> values.get(key).block(),
                    (key, value) -> values.set(key, value).block(),
                    features);
        }
        var values = context.getBean(StringRedisTemplate.class).opsForValue();
        return new Client(values::get, values::set, features);
    }

    void configureClient(GenericApplicationContext context, String timeout) {
        String type = library.name().startsWith("JEDIS") ? "jedis" : "lettuce";
        TestPropertyValues.of(Stream.of(
                                "client-type=" + type,
                                type + ".pool.enabled=" + library.name().endsWith("POOL"),
                                "timeout=" + timeout,
                                "lettuce.shutdown-timeout=1ms",
                                "lettuce.cluster.refresh.period=5s")
                        .map(property -> Application.PREFIX + property))
                .applyTo(context);
        new AnnotatedBeanDefinitionReader(context)
                .register(library == Library.REDISSON ? Application.Redisson.class : Application.Redis.class);
        // The delay that Lettuce reaches after a long outage. Few event loops make a deadlock likely.
        customize(
                context,
                "ClientResourcesBuilderCustomizer",
                ClientResources.Builder.class,
                builder -> builder.reconnectDelay(Delay.constant(Duration.ofSeconds(30)))
                        .ioThreadPoolSize(2));
        if (library == Library.LETTUCE_REPLICA_READS) {
            customize(
                    context,
                    "LettuceClientConfigurationBuilderCustomizer",
                    LettuceClientConfigurationBuilder.class,
                    builder -> builder.readFrom(ReadFrom.REPLICA_PREFERRED));
        }
    }

    private void configure(GenericApplicationContext context, BlockingQueue<String> received) {
        configureClient(context, "4s");
        context.registerBean("news", RedisMessageListenerContainer.class, () -> {
            var container = new RedisMessageListenerContainer();
            container.setConnectionFactory(context.getBean(RedisConnectionFactory.class));
            container.setRecoveryInterval(500);
            container.addMessageListener(
                    (message, pattern) -> received.add(new String(message.getBody(), StandardCharsets.UTF_8)),
                    new ChannelTopic(TestSequence.CHANNEL));
            return container;
        });
        context.registerBean(
                "orders",
                StreamMessageListenerContainer.class,
                () -> streamListener(context.getBean(RedisConnectionFactory.class), received));
        if (busy) {
            context.registerBean(BusyApplication.class);
            context.registerBean(SecondServer.class, library.name().startsWith("JEDIS"));
        }
    }

    static StreamMessageListenerContainer<String, MapRecord<String, String, String>> streamListener(
            RedisConnectionFactory factory, BlockingQueue<String> received) {
        var options = StreamMessageListenerContainer.StreamMessageListenerContainerOptions.builder();
        if (SpringBootVersion.getVersion().startsWith("4.0.")) { // Spring would not restart it in a paused context.
            ReflectionTestUtils.invokeMethod(options, "autoStartup", true);
        }
        var container = StreamMessageListenerContainer.create(factory, options.build());
        container.receiveAutoAck(
                Consumer.from("billing", "one"),
                StreamOffset.create(TestSequence.STREAM, ReadOffset.lastConsumed()),
                entry -> received.add(entry.getValue().get("item")));
        container.start();
        return container;
    }

    private static <T> void customize(
            GenericApplicationContext context, String name, Class<T> builder, UnaryOperator<T> change) {
        context.getBeanFactory()
                .registerSingleton(name, Application.implement(Application.bootType(name), Map.of(), it -> {
                    var _ = change.apply(builder.cast(it));
                }));
    }
}
