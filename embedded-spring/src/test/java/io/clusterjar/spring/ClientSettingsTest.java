package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.redis.autoconfigure.DataRedisProperties;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.PropertySource;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * The application's settings take precedence over the client defaults. Only the connection details are overridden.
 */
@SpringBootTest(
        classes = SampleApplication.class,
        properties = {
            "spring.data.redis.timeout=70s",
            "spring.data.redis.cluster.nodes=redis.production.invalid:6379",
            "spring.data.redis.url=${REDIS_URL_OF_PRODUCTION}",
            "spring.data.redis.port=${REDIS_PORT_OF_PRODUCTION}",
            "spring.data.redis.database=${REDIS_DATABASE_OF_PRODUCTION}",
            "spring.data.redis.username=${REDIS_USER_OF_PRODUCTION}",
            "spring.data.redis.password=${REDIS_PASSWORD_OF_PRODUCTION}"
        })
@Import(ClientSettingsTest.WithPropertySource.class)
@EmbeddedRedisCluster(clientDefaults = ClientDefaults.FAST_FAILOVER)
class ClientSettingsTest {
    @Autowired
    private DataRedisProperties properties;

    @Autowired
    private EmbeddedCluster cluster;

    @Test
    void shouldKeepApplicationSettingsFromAnyPropertySource() {
        assertThat(properties.getTimeout()).isEqualTo(Duration.ofSeconds(70));
        assertThat(properties.getConnectTimeout()).isEqualTo(Duration.ofMillis(12_340));
    }

    @Test
    void shouldSetAShortRefreshPeriodByDefault() {
        assertThat(properties.getLettuce().getCluster().getRefresh().getPeriod())
                .isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void shouldReplaceTheNodesThatTheApplicationNames() {
        List<String> addresses =
                cluster.nodes().stream().map(ClusterNode::address).toList();
        assertThat(properties.getCluster().getNodes()).isEqualTo(addresses);
    }

    @Test
    void shouldIgnoreUnresolvedProductionPlaceholders(@Autowired StringRedisTemplate redis) {
        redis.opsForValue().set("greeting", "hello");

        assertThat(cluster.masterOf("greeting").execute("GET", "greeting")).isEqualTo("hello");
    }

    @Test
    void shouldSupportConnectionFactoriesBuiltFromTheProperties() {
        RedisClusterConfiguration configuration =
                new RedisClusterConfiguration(properties.getCluster().getNodes());
        configuration.setUsername(properties.getUsername());
        configuration.setPassword(properties.getPassword());

        LettuceConnectionFactory lettuce = new LettuceConnectionFactory(configuration);
        lettuce.start();
        assertThat(new StringRedisTemplate(lettuce).hasKey("greeting")).isNotNull();
        lettuce.destroy();
        JedisConnectionFactory jedis = new JedisConnectionFactory(configuration);
        jedis.start();
        assertThat(new StringRedisTemplate(jedis).hasKey("greeting")).isNotNull();
        jedis.destroy();
    }

    @Configuration(proxyBeanMethods = false)
    @PropertySource("classpath:client-settings.properties")
    static class WithPropertySource {}
}
