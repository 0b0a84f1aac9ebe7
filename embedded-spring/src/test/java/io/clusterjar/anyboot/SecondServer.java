package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;

/** A bean with a message listener and a stream listener on a server that no cleanup concerns. */
final class SecondServer implements DisposableBean {
    private final EmbeddedRedis server = EmbeddedRedis.builder().start();
    private final RedisConnectionFactory factory;
    private final RedisMessageListenerContainer news = new RedisMessageListenerContainer();
    private final StreamMessageListenerContainer<String, MapRecord<String, String, String>> orders;
    private final List<String> initialActivity;

    SecondServer(boolean jedis) throws Exception {
        var address = new RedisStandaloneConfiguration(server.node(0).host(), server.port());
        factory = jedis
                ? new JedisConnectionFactory(address)
                : new LettuceConnectionFactory(
                        address,
                        LettuceClientConfiguration.builder()
                                .commandTimeout(Duration.ofHours(2))
                                .shutdownTimeout(Duration.ZERO)
                                .build());
        ((InitializingBean) factory).afterPropertiesSet();
        news.setConnectionFactory(factory);
        news.setMaxSubscriptionRegistrationWaitingTime(60_000);
        news.addMessageListener((message, pattern) -> {}, new ChannelTopic("news"));
        news.afterPropertiesSet();
        news.start();
        orders = StreamMessageListenerContainer.create(
                factory,
                StreamMessageListenerContainerOptions.builder()
                        .pollTimeout(Duration.ofHours(1))
                        .build());
        orders.receive(StreamOffset.fromStart("orders"), entry -> {});
        orders.start();
        server.await().untilAsserted(() -> assertThat(info()).contains("blocked_clients:1"));
        new StringRedisTemplate(factory).opsForValue().get("settings"); // Leaves an idle connection.
        initialActivity = activity();
    }

    /** Asserts that no client has disconnected, connected or read again. */
    void verify() {
        assertThat(activity()).as("second server").isEqualTo(initialActivity);
    }

    private List<String> activity() {
        return info().lines()
                .filter(line -> line.matches("(connected_clients|total_connections|cmdstat_xread).*"))
                .toList();
    }

    private String info() {
        return (String) server.node(0).execute("INFO", "all");
    }

    @Override
    public void destroy() throws Exception {
        try (server) {
            orders.stop();
            news.destroy();
            ((DisposableBean) factory).destroy();
        }
    }
}
