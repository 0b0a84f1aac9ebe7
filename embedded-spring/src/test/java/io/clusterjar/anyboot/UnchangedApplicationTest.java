package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.ReadFrom;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.connection.stream.StreamReadOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamReadRequest;
import org.springframework.data.redis.stream.Subscription;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.util.ReflectionTestUtils;

/** A cleanup repairs what a test has broken, and changes nothing else in the application. */
class UnchangedApplicationTest {
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final AtomicInteger threads = new AtomicInteger();
    private final CleanupWarnings warnings = new CleanupWarnings();
    private final Case instance = new Case();
    private final TestContextManager manager = new TestContextManager(Case.class);
    private EmbeddedRedis redis;
    private RedisConnectionFactory factory;
    private StreamMessageListenerContainer<String, MapRecord<String, String, String>> container;

    @EmbeddedRedisStandalone(replicas = 1, betweenTests = BetweenTests.EMPTY)
    static class Case extends SpringCombination.Case {}

    static class Supervisor {
        Subscription current;
    }

    /** Starts an application with a factory, and runs the first cleanup. */
    private ApplicationContext start(ApplicationContextInitializer<GenericApplicationContext> beans) throws Exception {
        SpringCombination.current = context -> {
            context.registerBean("factory", RedisConnectionFactory.class, () -> {
                redis = context.getBean(EmbeddedRedis.class);
                var client = LettuceClientConfiguration.builder().shutdownTimeout(Duration.ZERO);
                context.getBeanProvider(ClientOptions.class).ifAvailable(client::clientOptions);
                context.getBeanProvider(ReadFrom.class).ifAvailable(client::readFrom);
                factory = new LettuceConnectionFactory(
                        new RedisStandaloneConfiguration(redis.node(0).host(), redis.port()), client.build());
                return factory;
            });
            beans.initialize(context);
        };
        cleanUp();
        return manager.getTestContext().getApplicationContext();
    }

    private ApplicationContext startWithListener(String... properties) throws Exception {
        return start(context -> {
            TestPropertyValues.of(properties).applyTo(context);
            context.registerBean(Supervisor.class);
            context.registerBean(Subscription.class, this::listenInANewContainer);
        });
    }

    private Subscription listenInANewContainer() {
        container = StreamMessageListenerContainer.create(
                factory,
                StreamMessageListenerContainerOptions.builder()
                        .pollTimeout(Duration.ofSeconds(55))
                        .executor(task -> new Thread(task, "orders-" + threads.incrementAndGet()).start())
                        .build());
        container.start();
        return listen();
    }

    private Subscription listen() {
        return container.receive(
                StreamOffset.fromStart("orders"),
                entry -> received.add(Thread.currentThread().getName()));
    }

    private void cleanUp() throws Exception {
        Method test = SpringCombination.Case.class.getDeclaredMethod("test");
        manager.beforeTestMethod(instance, test);
        manager.afterTestMethod(instance, test, null);
    }

    private String awaitBlockedClient() {
        Supplier<Optional<String>> id = () -> ((String) redis.node(0).execute("CLIENT", "LIST"))
                .lines()
                .filter(line -> line.contains(" flags=b "))
                .map(line -> line.substring("id=".length(), line.indexOf(' ')))
                .min(Comparator.comparingLong(Long::parseLong));
        redis.await().until("a client is blocked", () -> id.get().isPresent());
        return id.get().orElseThrow();
    }

    private Subscription failListener(ApplicationContext context) {
        Subscription listener = context.getBean(Subscription.class);
        redis.node(0).execute("CLIENT", "UNBLOCK", awaitBlockedClient(), "ERROR");
        redis.await().until("the listener has ended", () -> !listener.isActive());
        return listener;
    }

    private String threadOfNextEntry() throws InterruptedException {
        redis.node(0).execute("XADD", "orders", "*", "item", "book");
        return received.poll(30, TimeUnit.SECONDS);
    }

    @AfterEach
    void close() {
        try (warnings) {
            manager.getTestContext().markApplicationContextDirty(null);
            assertThat(warnings.take()).isEmpty();
        }
    }

    @Test
    void shouldKeepTheThreadOfAListenerWhenItSurvivesAFault() throws Exception {
        startWithListener();
        redis.node(0).pause();

        cleanUp();

        assertThat(threadOfNextEntry()).isEqualTo("orders-1");
    }

    @Tag("slow")
    @Test
    void shouldRestartAListenerOnItsExecutorWhenItHasFailed() throws Exception {
        failListener(startWithListener());

        cleanUp();

        assertThat(threadOfNextEntry()).isEqualTo("orders-2");
    }

    @Test
    void shouldEndThePollOfAListenerWhenTheLastTestHasCancelledIt() throws Exception {
        Subscription listener = startWithListener().getBean(Subscription.class);
        awaitBlockedClient();
        listener.cancel();

        cleanUp();

        assertThat(listener.isActive()).isFalse();
    }

    @Test
    void shouldEndAListenerWhenItIsRemovedBeforeItsThreadStarts() throws Exception {
        BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        start(context -> context.registerBean(StreamMessageListenerContainer.class, () -> {
            var options = StreamMessageListenerContainerOptions.builder().executor(tasks::add);
            container = StreamMessageListenerContainer.create(factory, options.build());
            container.start();
            return container;
        }));
        container.remove(listen());
        cleanUp();
        redis.node(0).execute("XADD", "orders", "*", "item", "book");

        Thread late = new Thread(tasks.remove());
        late.start();

        redis.await().until("it has ended or has read", () -> !late.isAlive() || !received.isEmpty());
        assertThat(received).isEmpty();
    }

    @Test
    void shouldWriteNoFinalFieldWhenItRecoversAListener() throws Exception {
        startWithListener().getAutowireCapableBeanFactory().initializeBean(container, "container");
        Object task = ReflectionTestUtils.getField(listen(), "task");
        List<Object> before = finalFieldsOf(task);
        redis.node(1).pause();

        cleanUp();

        assertThat(finalFieldsOf(task)).isNotEmpty().isEqualTo(before);
    }

    private static List<Object> finalFieldsOf(Object object) {
        return Arrays.stream(object.getClass().getDeclaredFields())
                .filter(field -> Modifier.isFinal(field.getModifiers()))
                .map(field -> ReflectionTestUtils.getField(object, field.getName()))
                .toList();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRestartAListenerOnlyWhenTheErrorOfItsHandlerHasCancelledIt(boolean cancelOnError) throws Exception {
        ApplicationContext context = startWithListener();
        Supervisor supervisor = context.getBean(Supervisor.class);
        var request = StreamReadRequest.builder(StreamOffset.fromStart("audit"))
                .cancelOnError(error -> cancelOnError)
                .errorHandler(error -> {
                    received.add(error.getMessage());
                    supervisor.current.cancel();
                })
                .build();
        supervisor.current = container.register(request, entry -> {
            throw new IllegalStateException("rejected");
        });
        context.getAutowireCapableBeanFactory().initializeBean(supervisor.current, "audit");
        cleanUp();
        redis.node(0).execute("XADD", "audit", "*", "item", "book");
        assertThat(received.poll(30, TimeUnit.SECONDS)).isEqualTo("rejected");
        redis.await().until("the listener has ended", () -> !supervisor.current.isActive());

        cleanUp();

        assertThat(supervisor.current.isActive()).isEqualTo(cancelOnError);
        assertThat(received).isEmpty();
    }

    @Test
    void shouldRestartAListenerWhenAnUncaughtErrorHasEndedItsThread() throws Exception {
        startWithListener().getAutowireCapableBeanFactory().initializeBean(container, "container");
        Subscription audit = container.receive(StreamOffset.fromStart("audit"), entry -> {
            received.add("handled");
            throw new AssertionError("rejected");
        });
        Object task = ReflectionTestUtils.getField(audit, "task");
        cleanUp();
        redis.node(0).execute("XADD", "audit", "1-1", "item", "book");
        assertThat(received.poll(30, TimeUnit.SECONDS)).isEqualTo("handled");
        redis.await().until("its thread ends", () -> !(boolean) ReflectionTestUtils.getField(task, "isInEventLoop"));

        cleanUp();

        redis.node(0).execute("XADD", "audit", "2-1", "item", "pen");
        assertThat(received.poll(30, TimeUnit.SECONDS)).isEqualTo("handled");
    }

    @Test
    void shouldDeliverToEachListenerWhenTheyShareTheirKeyAndOffsetObjects() throws Exception {
        start(context -> context.registerBean(StreamMessageListenerContainer.class, () -> {
            StreamMessageListenerContainer<byte[], MapRecord<byte[], byte[], byte[]>> binary =
                    StreamMessageListenerContainer.create(
                            factory,
                            StreamMessageListenerContainerOptions.builder()
                                    .serializer(RedisSerializer.byteArray())
                                    .build());
            var stream = StreamOffset.fromStart(new byte[] {'s'});
            binary.receive(stream, entry -> received.add("first"));
            binary.receive(stream, entry -> received.add("second"));
            binary.start();
            return binary;
        }));

        redis.node(0).execute("XADD", "s", "*", "item", "book");

        assertThat(Arrays.asList(received.poll(30, TimeUnit.SECONDS), received.poll(30, TimeUnit.SECONDS)))
                .containsExactlyInAnyOrder("first", "second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replaced", "replaced with its container", "removed", "stopped"})
    @Tag("slow")
    void shouldNotRestartAListenerWhenTheApplicationHasDroppedIt(String how) throws Exception {
        ApplicationContext context = startWithListener();
        Subscription failed = failListener(context);
        switch (how) {
            case "replaced" -> listen();
            case "removed" -> container.remove(failed);
            case "stopped" -> container.stop();
            default -> context.getBean(Supervisor.class).current = listenInANewContainer();
        }

        for (int i = 0; i < 2; i++) {
            redis.node(1).pause();
            cleanUp();

            assertThat(failed.isActive()).isFalse();
        }
    }

    @Test
    void shouldEndARestartedListenerWhenTheApplicationReplacesItLater() throws Exception {
        Subscription failed = failListener(startWithListener());
        cleanUp();

        listen();

        assertThat(threadOfNextEntry()).isEqualTo("orders-3");
        redis.await().until("the restarted listener has ended", () -> !failed.isActive());
        assertThat(received).isEmpty();
    }

    @Test
    void shouldNotRestartAListenerWhenTheRecoveryIsOff() throws Exception {
        Subscription failed = failListener(startWithListener("clusterjar.recover-clients=false"));
        redis.node(0).crash();

        cleanUp();

        assertThat(redis.node(0).isRunning()).isTrue();
        assertThat(failed.isActive()).isFalse();
    }

    @Test
    void shouldNotEndABlockingReadWhenItHasNoTimeout() throws Exception {
        ApplicationContext context = startWithListener();
        failListener(context);
        var read = CompletableFuture.supplyAsync(() -> {
            @SuppressWarnings("unchecked") // Generic varargs.
            var entries = new StringRedisTemplate(factory)
                    .opsForStream()
                    .read(StreamReadOptions.empty().block(Duration.ZERO), StreamOffset.fromStart("orders"));
            return entries;
        });
        String reader = awaitBlockedClient();
        for (int i = 0; i < 2; i++) {
            redis.node(1).pause();
            cleanUp();
        }

        assertThat(awaitBlockedClient()).isEqualTo(reader);
        assertThat(threadOfNextEntry()).isNotNull();
        assertThat(read.join()).hasSize(1);
    }

    @Test
    void shouldRepairAKeptConnectionAndDiscardItsQueuedWriteWhenItsNodeWasDown() throws Exception {
        start(context -> {});
        var commands = ((ReactiveRedisConnectionFactory) factory)
                .getReactiveConnection()
                .numberCommands();
        byte[] key = {'k'};
        redis.node(0).crash();
        var _ = commands.incr(ByteBuffer.wrap(key)).toFuture();

        cleanUp();

        assertThat(commands.incr(ByteBuffer.wrap(key)).block()).isOne();
    }

    @Test
    @Tag("slow")
    void shouldGiveAKeptConnectionTheNewRolesWhenItReadsFromReplicas() throws Exception {
        start(context -> context.registerBean(ReadFrom.class, () -> ReadFrom.REPLICA_PREFERRED));
        RedisConnection kept = factory.getConnection();
        redis.node(0).execute("FAILOVER");
        redis.await().until("the roles have changed", () -> redis.masters().equals(List.of(redis.node(1))));

        cleanUp();

        assertThat(kept.stringCommands().incr(new byte[] {'k'})).isOne();
    }

    @Test
    void shouldReplaceTheSharedConnectionOnlyWhenItIsLostAndCannotReconnect() throws Exception {
        start(context -> context.registerBean(
                ClientOptions.class,
                () -> ClientOptions.builder().autoReconnect(false).build()));
        RedisConnection kept = factory.getConnection();
        redis.node(1).crash();
        cleanUp();
        assertThat(kept.ping()).isEqualTo("PONG");

        redis.node(0).crash(CrashMode.POWER_LOSS);
        cleanUp();

        assertThat(factory.getConnection().ping()).isEqualTo("PONG");
    }

    @Test
    @Tag("slow")
    void shouldWarnWhenASubscriptionCannotReconnect() throws Exception {
        start(context -> context.registerBean(
                ClientOptions.class,
                () -> ClientOptions.builder().autoReconnect(false).build()));
        factory.getConnection().subscribe((message, pattern) -> {}, new byte[] {'c'});
        redis.node(0).crash();
        warnings.enable();

        cleanUp();

        assertThat(warnings.take()).singleElement().asString().contains("the bean 'factory'", "autoReconnect");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void shouldRestoreASubscriptionWhenItsFactoryUsesTheUsersProxy(boolean jedis) throws Exception {
        start(context -> {
            TestPropertyValues.of("clusterjar.external-clients=proxied").applyTo(context);
            context.registerBean(TcpProxy.class);
            context.registerBean("proxied", RedisConnectionFactory.class, () -> {
                var address = new RedisStandaloneConfiguration(
                        "127.0.0.1", context.getBean(TcpProxy.class).port());
                return jedis ? new JedisConnectionFactory(address) : new LettuceConnectionFactory(address);
            });
            context.registerBean(RedisMessageListenerContainer.class, () -> {
                var news = new RedisMessageListenerContainer();
                news.setConnectionFactory(context.getBean("proxied", RedisConnectionFactory.class));
                news.setRecoveryInterval(500);
                news.addMessageListener((message, pattern) -> {}, new ChannelTopic("news"));
                return news;
            });
        });
        redis.node(0).crash(CrashMode.POWER_LOSS);

        cleanUp();

        assertThat(redis.node(0).execute("PUBLISH", "news", "sale")).isEqualTo(1L);
    }
}
