package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.spring.SiteReadsTest.Formed;
import io.clusterjar.spring.SiteReadsTest.WithRedisson;
import io.clusterjar.spring.SiteReadsTest.WithSpringData;
import io.clusterjar.testing.FreePorts;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** The auto-configured clients of a site leave the connections from an address that the machine has lost. */
@Tag("slow")
class LostAddressTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final int port = FreePorts.next();

    @TempDir
    Path directory;

    static class OwnNettyCustomizer {
        final AtomicInteger channels = new AtomicInteger();

        @Bean
        ClientResourcesBuilderCustomizer countChannels() {
            return builder -> builder.nettyCustomizer(new NettyCustomizer() {
                @Override
                public void afterChannelInitialized(Channel channel) {
                    channels.incrementAndGet();
                }
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "redisson"})
    void shouldFailASentWriteAndReconnectWhenTheAddressIsLost(String client) {
        try (ConfigurableApplicationContext context = application(client).run();
                Jedis node = new Jedis("127.0.0.1", port)) {
            SiteReadsTest.awaitFormed(context.getBean(EdgeRedis.class));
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
            if (client.equals("lettuce")) {
                assertThat(context.getBean(OwnNettyCustomizer.class).channels).hasPositiveValue();
                assertThat(context.getBean(ClientResources.class)
                                .reconnectDelay()
                                .createDelay(100))
                        .isEqualTo(Duration.ofSeconds(5));
            }
        }
    }

    @Test
    void shouldCloseTheIdleConnectionsOfJedisWhenTheAddressIsLost() {
        try (ConfigurableApplicationContext context = application("jedis").run();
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
        context.getBean(AddressWatch.class).update(Set.of());
        await().atMost(PATIENCE)
                .until(() ->
                        node.clientList().lines().noneMatch(line -> ids.stream().anyMatch(line::startsWith)));
    }

    private SpringApplicationBuilder application(String client) {
        SpringApplicationBuilder application = client.equals("redisson")
                ? new SpringApplicationBuilder(WithRedisson.class)
                : new SpringApplicationBuilder(WithSpringData.class, OwnNettyCustomizer.class)
                        .properties("spring.data.redis.client-type=" + client);
        return application
                .sources(Formed.class)
                .properties(
                        "clusterjar.edge.directory=" + directory,
                        "clusterjar.edge.port=" + port,
                        "clusterjar.edge.peers=127.0.0.1:" + port,
                        "spring.data.redis.timeout=1m",
                        "spring.data.redis.lettuce.shutdown-timeout=1ms");
    }
}
