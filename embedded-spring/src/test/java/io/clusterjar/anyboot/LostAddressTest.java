package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterjar.anyboot.Application.Client;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.testing.FreePorts;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.client.DefaultNettyHook;
import org.redisson.config.Config;
import org.redisson.spring.starter.RedissonAutoConfigurationCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** The auto-configured clients of a site leave the connections from an address that the machine has lost. */
@Tag("slow")
class LostAddressTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final int port = FreePorts.next();

    @TempDir
    Path directory;

    /** Counted by the application's own Netty customizer or hook. */
    private final AtomicInteger channels = new AtomicInteger();

    @ParameterizedTest
    @EnumSource(names = {"LETTUCE", "REDISSON"})
    void shouldFailASentWriteAndReconnectWhenTheAddressIsLost(Client client) {
        try (ConfigurableApplicationContext context = application(client).run();
                Jedis node = new Jedis("127.0.0.1", port)) {
            awaitFormed(context);
            StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
            assertThat(redis.opsForValue().increment("sales")).isEqualTo(1);
            node.clientPause(Duration.ofMinutes(5).toMillis(), ClientPauseMode.WRITE);
            CompletableFuture<?> sent =
                    CompletableFuture.runAsync(() -> redis.opsForValue().increment("sales"));
            await().atMost(PATIENCE).until(() -> node.info("clients").contains("blocked_clients:1"));

            loseAllAddresses(context, node);

            assertThat(sent)
                    .failsWithin(PATIENCE)
                    .withThrowableOfType(ExecutionException.class)
                    .withStackTraceContaining("has lost the address 127.0.0.1");
            node.clientUnpause();
            assertThat(redis.opsForValue().increment("sales")).isEqualTo(2);
            assertThat(channels).hasPositiveValue();
            if (client == Client.LETTUCE) {
                assertThat(context.getBean(ClientResources.class)
                                .reconnectDelay()
                                .createDelay(100))
                        .isEqualTo(Duration.ofSeconds(5));
            }
        }
    }

    @Test
    void shouldCloseTheIdleConnectionsOfJedisWhenTheAddressIsLost() {
        try (ConfigurableApplicationContext context = application(Client.JEDIS).run();
                Jedis node = new Jedis("127.0.0.1", port)) {
            StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
            assertThat(redis.opsForValue().increment("sales")).isEqualTo(1);

            loseAllAddresses(context, node);

            assertThat(redis.opsForValue().increment("sales")).isEqualTo(2);
        }
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("clusterjar-address-watch"));
    }

    /** Returns once the connections that have sent an increment are closed. */
    private static void loseAllAddresses(ConfigurableApplicationContext context, Jedis node) {
        List<String> ids = node.clientList()
                .lines()
                .filter(line -> line.contains(" cmd=incr"))
                .map(line -> line.substring(0, line.indexOf(' ') + 1))
                .toList();
        assertThat(ids).isNotEmpty();
        ReflectionTestUtils.invokeMethod(context.getBean("clusterjarEdgeAddressWatch"), "update", Set.of());
        await().atMost(PATIENCE)
                .until(() ->
                        node.clientList().lines().noneMatch(line -> ids.stream().anyMatch(line::startsWith)));
    }

    private static void awaitFormed(ConfigurableApplicationContext context) {
        await().atMost(Duration.ofMinutes(1))
                .until(
                        context.getBean(EdgeRedis.class)::health,
                        it -> it.isReady() && it.reasons().isEmpty());
    }

    private Application application(Client client) {
        return new Application(client, ClassUtils.resolveClassName("io.clusterjar.spring.EdgeAutoConfiguration", null))
                .property("clusterjar.edge.directory", directory)
                .property("clusterjar.edge.port", port)
                .property("clusterjar.edge.peers", "127.0.0.1:" + port)
                .redis("timeout", "1m")
                .with(context -> customize(context, client));
    }

    /** Jedis and Redisson connect when their bean is created, and fail if the site has not formed. */
    private void customize(GenericApplicationContext context, Client client) {
        switch (client) {
            case LETTUCE ->
                customize(
                        context,
                        Application.bootType("ClientResourcesBuilderCustomizer"),
                        builder -> ((ClientResources.Builder) builder).nettyCustomizer(new NettyCustomizer() {
                            @Override
                            public void afterChannelInitialized(Channel channel) {
                                channels.incrementAndGet();
                            }
                        }));
            case JEDIS ->
                customize(
                        context,
                        Application.bootType("JedisClientConfigurationBuilderCustomizer"),
                        _ -> awaitFormed(context));
            case REDISSON ->
                customize(context, RedissonAutoConfigurationCustomizer.class, config -> {
                    awaitFormed(context);
                    ((Config) config).setNettyHook(new DefaultNettyHook() {
                        @Override
                        public void afterChannelInitialization(Channel channel) {
                            channels.incrementAndGet();
                        }
                    });
                });
        }
    }

    private static <T> void customize(GenericApplicationContext context, Class<T> type, Consumer<Object> change) {
        context.registerBean(type, () -> type.cast(Application.implement(type, Map.of(), change)));
    }
}
