package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RequestPattern;
import io.lettuce.core.Consumer;
import io.lettuce.core.LettuceFutures;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.XReadArgs;
import io.lettuce.core.api.async.RedisAsyncCommands;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.test.context.TestContextManager;
import redis.clients.jedis.Jedis;

/** A blocking command that its client has given up takes no data of the next test, and other consumers continue. */
class AbandonedCommandTest {
    private static final long POLL_SECONDS = 600;

    private final CleanupWarnings warnings = new CleanupWarnings();
    private SpringCombination.Case instance;
    private TestContextManager manager;
    private EmbeddedRedis redis;
    private RedisAsyncCommands<String, String> commands;

    private void start(boolean resets) throws Exception {
        SpringCombination.current = context -> context.registerBean(LettuceConnectionFactory.class, () -> {
            redis = context.getBean(EmbeddedRedis.class);
            return new LettuceConnectionFactory(
                    new RedisStandaloneConfiguration(redis.node(0).host(), redis.port()),
                    LettuceClientConfiguration.builder()
                            .shutdownTimeout(Duration.ZERO)
                            .build());
        });
        instance = resets ? new SpringCombination.StandaloneReset() : new SpringCombination.StandaloneEmpty();
        manager = new TestContextManager(instance.getClass());
        cleanUp();
        warnings.enable();
        ApplicationContext context = manager.getTestContext().getApplicationContext();
        commands = ((RedisClient)
                        context.getBean(LettuceConnectionFactory.class).getNativeClient())
                .connect()
                .async();
    }

    private void cleanUp() throws Exception {
        Method test = SpringCombination.Case.class.getDeclaredMethod("test");
        manager.beforeTestMethod(instance, test);
        manager.afterTestMethod(instance, test, null);
    }

    @AfterEach
    void close() {
        try (warnings) {
            manager.getTestContext().markApplicationContextDirty(null);
            assertThat(warnings.take()).isEmpty();
        }
    }

    private static void giveUp(RedisFuture<?> command) {
        assertThatThrownBy(() -> LettuceFutures.awaitOrCancel(command, 10, TimeUnit.MILLISECONDS))
                .isInstanceOf(RedisCommandTimeoutException.class);
    }

    private void awaitBlockedClient() {
        redis.await()
                .untilAsserted(() -> assertThat((String) redis.node(0).execute("INFO", "clients"))
                        .contains("blocked_clients:1"));
    }

    @SuppressWarnings("unchecked") // Generic varargs.
    private RedisFuture<? extends List<?>> readGroup(XReadArgs args) {
        return commands.xreadgroup(
                Consumer.from("billing", "one"), args, XReadArgs.StreamOffset.lastConsumed("orders"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void shouldKeepTheDataOfTheNextTestWhenCommandsHaveTimedOut(boolean resets) throws Exception {
        start(resets);
        for (String fault : List.of("pause", "delay", "partition", "CLIENT PAUSE", "none")) {
            switch (fault) {
                case "pause" -> redis.node(0).pause();
                case "delay" -> redis.when(RequestPattern.command("BRPOP")).delay(Duration.ofMinutes(5));
                case "partition" -> redis.network().isolate(redis.node(0));
                case "CLIENT PAUSE" -> redis.node(0).execute("CLIENT", "PAUSE", "600000");
                default -> {}
            }
            for (long seconds : List.of(POLL_SECONDS, 0L, POLL_SECONDS)) {
                RedisFuture<?> pop = commands.brpop(seconds, "jobs");
                if (fault.equals("none")) {
                    awaitBlockedClient();
                }
                giveUp(pop);
                giveUp(readGroup(XReadArgs.Builder.block(Duration.ofSeconds(seconds))));
            }
            giveUp(commands.incr("queued"));

            cleanUp();

            redis.node(0).execute("LPUSH", "jobs", "job");
            redis.node(0).execute("XADD", "orders", "*", "item", "book");
            assertThat(redis.node(0).execute("LLEN", "jobs")).as(fault).isEqualTo(1L);
            assertThat(commands.rpop("jobs").get(20, TimeUnit.SECONDS))
                    .as(fault)
                    .isEqualTo("job");
            assertThat(readGroup(new XReadArgs()).get()).as(fault).hasSize(1);
            assertThat(commands.get("queued").get()).as(fault).isNull();
        }
    }

    @Tag("slow")
    @Test
    void shouldTimeOutAPollWhenAHealedFaultHasDelayedIt() throws Exception {
        start(true);
        var pause = redis.node(0).pause();
        var late = commands.brpop(POLL_SECONDS, "jobs");
        pause.close();
        awaitBlockedClient();

        cleanUp();

        assertThat(late.get(20, TimeUnit.SECONDS)).isNull();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(longs = {0, POLL_SECONDS})
    void shouldKeepAPopWithoutATimeoutWhenItFollowsAnAbandonedOne(long abandonedSeconds) throws Exception {
        start(true);
        redis.node(0).pause();
        giveUp(commands.brpop(abandonedSeconds, "jobs"));
        var awaited = commands.brpop(0, "jobs");

        cleanUp();

        redis.node(0).execute("LPUSH", "jobs", "job");
        assertThat(awaited.get(20, TimeUnit.SECONDS).getValue()).isEqualTo("job");
    }

    @Tag("slow")
    @Test
    void shouldTimeOutThePollOfAnotherClientWhenAnEndedClientPauseHasDelayedIt() throws Exception {
        start(true);
        try (Jedis jedis = new Jedis(redis.node(0).host(), redis.port())) {
            redis.node(0).execute("CLIENT", "PAUSE", "600000", "WRITE");
            var late = CompletableFuture.supplyAsync(() -> jedis.brpop((int) POLL_SECONDS, "jobs"));
            awaitBlockedClient();
            redis.node(0).execute("CLIENT", "UNPAUSE");
            commands.ping().get();

            cleanUp();

            assertThat(late.get(20, TimeUnit.SECONDS)).isNullOrEmpty();
        }
    }

    @Test
    void shouldKeepAPollWhenItBeganBeforeTheFault() throws Exception {
        start(true);
        var awaited = commands.brpop(POLL_SECONDS, "jobs");
        awaitBlockedClient();
        cleanUp();
        redis.node(0).pause();

        cleanUp();

        redis.node(0).execute("LPUSH", "jobs", "job");
        assertThat(awaited.get(20, TimeUnit.SECONDS).getValue()).isEqualTo("job");
    }

    @Test
    void shouldKeepThePollOfAnotherClientWhenTheFaultHasNotDelayedIt() throws Exception {
        start(true);
        try (Jedis jedis = new Jedis(redis.node(0).host(), redis.port())) {
            var awaited = CompletableFuture.supplyAsync(() -> jedis.brpop((int) POLL_SECONDS, "jobs"));
            awaitBlockedClient();
            redis.node(0).execute("CLIENT", "PAUSE", "600000");
            giveUp(commands.brpop(POLL_SECONDS, "jobs"));

            cleanUp();

            redis.node(0).execute("LPUSH", "jobs", "job");
            assertThat(awaited.get(20, TimeUnit.SECONDS)).containsExactly("jobs", "job");
        }
    }
}
