package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.Subscription;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** The cases of a cleanup that {@link IsolationTest} does not combine. */
class ContextCleanupTest {
    @Import(Application.Redis.class)
    static class News {
        @Bean
        RedisMessageListenerContainer news(RedisConnectionFactory factory) {
            var container = new RedisMessageListenerContainer();
            container.setConnectionFactory(factory);
            container.addMessageListener((message, pattern) -> {}, new ChannelTopic("news"));
            return container;
        }
    }

    @SpringJUnitConfig(News.class)
    @TestPropertySource(properties = "spring.data.redis.timeout=2s")
    abstract static class NewsCase {}

    @EmbeddedRedisStandalone
    static class OutageWithoutCleanup extends NewsCase {
        @Test
        void test(@Autowired EmbeddedRedis redis) {
            redis.node(0).crash();
        }
    }

    @SpringJUnitConfig(Object.class)
    static class Unrelated {
        @Test
        void test() {}
    }

    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    @DirtiesContext
    static class Next extends NewsCase {
        @BeforeAll
        static void prepare(@Autowired StringRedisTemplate redis) {
            redis.opsForValue().set("cart:42", "book");
        }

        @Test
        void test(@Autowired EmbeddedRedis redis) {
            assertThat(redis.node(0).execute("PUBLISH", "news", "sale")).isEqualTo(1L);
        }
    }

    @Test
    @Tag("slow")
    void shouldCleanUpBeforeTheContextRestartsWhenTheEarlierClassHasNoCleanup() {
        assertThat(Cases.failures(OutageWithoutCleanup.class, Unrelated.class, Next.class))
                .isEmpty();
    }

    @Import(Application.Redis.class)
    static class OwnGroup {
        @Bean
        StreamMessageListenerContainer<?, ?> orders(RedisConnectionFactory factory, EmbeddedRedis redis) {
            redis.node(0).execute("XGROUP", "CREATE", "orders", "billing", "$", "MKSTREAM");
            var container = SpringCombination.streamListener(factory, new LinkedBlockingQueue<>());
            awaitBlockedClients(redis, 1);
            return container;
        }
    }

    private static void awaitBlockedClients(EmbeddedRedis redis, int count) {
        redis.await()
                .untilAsserted(() -> assertThat((String) redis.node(0).execute("INFO", "clients"))
                        .contains("blocked_clients:" + count));
    }

    @SpringJUnitConfig(OwnGroup.class)
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.EMPTY)
    @DirtiesContext
    static class LosesItsGroup {
        @RepeatedTest(2)
        void test() {}
    }

    @Tag("slow")
    @Test
    void shouldWarnOnceWhenTheCleanupDeletesTheGroupOfAListener() {
        try (CleanupWarnings warnings = new CleanupWarnings()) {
            assertThat(Cases.failures(LosesItsGroup.class)).isEmpty();

            assertThat(warnings.take())
                    .singleElement()
                    .asString()
                    .contains("the bean 'orders'", "initialData", "NOGROUP");
        }
    }

    @SpringJUnitConfig(Application.Redis.class)
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.EMPTY, initialData = SpringCombination.GROUP)
    @DirtiesContext
    static class OwnReader {
        static CompletableFuture<Object> read;

        @BeforeAll
        static void block(@Autowired EmbeddedRedis redis) {
            read = CompletableFuture.supplyAsync(() -> {
                try (Jedis jedis = new Jedis(redis.node(0).host(), redis.port(), 60_000)) {
                    return jedis.sendCommand(
                            Protocol.Command.XREADGROUP,
                            "GROUP",
                            "billing",
                            "one",
                            "BLOCK",
                            "0",
                            "STREAMS",
                            "orders",
                            ">");
                }
            });
            awaitBlockedClients(redis, 1);
        }

        @Test
        void test(@Autowired EmbeddedRedis redis) {
            redis.node(0).execute("XADD", "orders", "*", "item", "book");
            assertThat(read.join()).isNotNull();
        }
    }

    @Test
    void shouldKeepAGroupReaderBlockedWhenTheInitialDataHasItsGroup() {
        assertThat(Cases.failures(OwnReader.class)).isEmpty();
    }

    /** Keeps its container in a field, with one listener in a group and one without. */
    static class OrderService implements AutoCloseable {
        final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        final StreamMessageListenerContainer<String, MapRecord<String, String, String>> container;
        final Subscription audit;

        OrderService(RedisConnectionFactory factory) {
            container = SpringCombination.streamListener(factory, received);
            container.receive(StreamOffset.fromStart("orders"), entry -> received.add("no group"));
            audit = container.receive(StreamOffset.fromStart("audit"), entry -> {});
        }

        @Override
        public void close() {
            container.stop();
        }
    }

    @SpringJUnitConfig({Application.Redis.class, OrderService.class})
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET, initialData = SpringCombination.GROUP)
    @DirtiesContext
    static class ListenersInAField {
        @RepeatedTest(4)
        void test(RepetitionInfo run, @Autowired EmbeddedRedis redis, @Autowired OrderService orders) throws Exception {
            int number = run.getCurrentRepetition();
            if (number == 1) {
                assertThat(orders.audit.await(Duration.ofSeconds(10))).isTrue();
                orders.audit.cancel();
                redis.clock().advance(Duration.ofDays(2));
                redis.await().until("the last read has ended", () -> !orders.audit.isActive());
            }
            redis.node(0).execute("XADD", "orders", "*", "item", "book");
            assertThat(Arrays.asList(
                            orders.received.poll(10, TimeUnit.SECONDS), orders.received.poll(10, TimeUnit.SECONDS)))
                    .containsExactlyInAnyOrder("book", "no group");
            assertThat(orders.audit.isActive()).isFalse();
            if (number == 2) {
                redis.await()
                        .untilAsserted(() -> assertThat((String) redis.node(0).execute("CLIENT", "LIST"))
                                .containsPattern("flags=b .* cmd=xreadgroup"));
                redis.node(0).execute("FLUSHALL");
            }
        }
    }

    @Test
    void shouldRestartListenersAfterAClockJumpOrAFlushUnlessTheyWereCancelled() {
        assertThat(Cases.failures(ListenersInAField.class)).isEmpty();
    }

    @SpringJUnitConfig({Application.Redis.class, OrderService.class})
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.EMPTY, initialData = SpringCombination.GROUP)
    @DirtiesContext
    abstract static class CancelsDuringARead {
        /** Returns the command whose blocked clients get an error. */
        abstract String failingCommand();

        @RepeatedTest(2)
        void test(RepetitionInfo run, @Autowired EmbeddedRedis redis, @Autowired OrderService orders) {
            if (run.getCurrentRepetition() == 1) {
                awaitBlockedClients(redis, 3);
                orders.audit.cancel();
                Pattern.compile("(?m)^id=(\\d+) .* cmd=" + failingCommand() + " ")
                        .matcher((String) redis.node(0).execute("CLIENT", "LIST"))
                        .results()
                        .forEach(client -> redis.node(0).execute("CLIENT", "UNBLOCK", client.group(1), "ERROR"));
            } else {
                redis.await().until("the cancelled listener has ended", () -> !orders.audit.isActive());
                awaitBlockedClients(redis, 2);
            }
        }
    }

    static class LastReadContinues extends CancelsDuringARead {
        @Override
        String failingCommand() {
            return "xreadgroup";
        }
    }

    static class LastReadFails extends CancelsDuringARead {
        @Override
        String failingCommand() {
            return "xread";
        }
    }

    @Tag("slow")
    @Test
    void shouldNotRestartACancelledListenerWhenItsLastReadOutlastsTheTest() {
        assertThat(Cases.failures(LastReadContinues.class)).isEmpty();
    }

    @Tag("slow")
    @Test
    void shouldNotRestartACancelledListenerWhenItsLastReadFails() {
        assertThat(Cases.failures(LastReadFails.class)).isEmpty();
    }

    /** Has a listener whose next connection attempt can be made to hang, as Lettuce's does when Spring stops it. */
    static class HangingService implements AutoCloseable {
        final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        final AtomicBoolean hangsNext = new AtomicBoolean();
        final StreamMessageListenerContainer<?, ?> container;

        HangingService(RedisConnectionFactory factory) {
            ProxyFactory proxy = new ProxyFactory(factory);
            proxy.addAdvice((MethodBeforeAdvice) (method, arguments, target) -> {
                if (hangsNext.getAndSet(false)) {
                    new CountDownLatch(1).await();
                }
            });
            container = SpringCombination.streamListener((RedisConnectionFactory) proxy.getProxy(), received);
        }

        @Override
        public void close() {
            container.stop();
        }
    }

    @SpringJUnitConfig({Application.Redis.class, HangingService.class})
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.EMPTY, initialData = SpringCombination.GROUP)
    @DirtiesContext
    static class HangsAcrossARestart {
        @RepeatedTest(2)
        void test(RepetitionInfo run, ConfigurableApplicationContext context) throws Exception {
            EmbeddedRedis redis = context.getBean(EmbeddedRedis.class);
            HangingService orders = context.getBean(HangingService.class);
            redis.node(0).execute("XADD", "orders", "*", "item", "book");
            assertThat(orders.received.poll(10, TimeUnit.SECONDS)).isEqualTo("book");
            if (run.getCurrentRepetition() == 1) {
                orders.hangsNext.set(true);
                redis.await().until("the listener hangs", () -> !orders.hangsNext.get());
                context.start();
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldRestartAListenerWhenItsConnectionHangsAcrossARestartOfTheContext() {
        assertThat(Cases.failures(HangsAcrossARestart.class)).isEmpty();
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedRedisCluster(replicas = 1, betweenTests = BetweenTests.EMPTY)
    @DirtiesContext
    static class LosesANode {
        @RepeatedTest(2)
        void test(@Autowired EmbeddedCluster cluster) {
            assertThat(cluster.isConverged()).isTrue();
            cluster.node(0).restartWithoutData();
        }
    }

    @Test
    @Tag("slow")
    void shouldResetWhenTheNodesCannotConverge() {
        assertThat(Cases.failures(LosesANode.class)).isEmpty();
    }
}
