package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.anyboot.Application.Client;
import io.clusterjar.spring.ClientDefaults;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import io.lettuce.core.RedisURI;
import java.net.InetSocketAddress;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.redisson.spring.starter.RedissonAutoConfigurationCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** The application's {@code sentinel.master} selects one of the deployment's masters. */
@Tag("slow")
class SentinelMasterNameTest {
    private static final String PROPERTY = Application.PREFIX + "sentinel.master";

    @EmbeddedRedisSentinel(
            masters = {"cache", "orders"},
            clientDefaults = ClientDefaults.FAST_FAILOVER)
    static class TwoMasters {}

    @ParameterizedTest
    @CsvSource({
        "LETTUCE, orders, orders",
        "JEDIS, orders, orders",
        "REDISSON, orders, orders",
        "LETTUCE, production, cache",
        "LETTUCE, ${ONLY_IN_PRODUCTION}, cache",
        "LETTUCE, ${shop.master}, cache"
    })
    void shouldUseTheNamedMasterOrElseTheFirst(Client client, String value, String expected) {
        Application application = naming(client, value).property("shop.master", "${" + PROPERTY + "}");
        try (var context = application.run()) {
            assertWritesTo(expected, context);
        }
    }

    @Test
    void shouldUseTheNamedMasterWhenABeanNamesOtherSentinels() {
        Application application = naming(Client.LETTUCE, "orders")
                .bean(
                        "servers",
                        RedisSentinelConfiguration.class,
                        () -> new RedisSentinelConfiguration("orders", Set.of("127.0.0.1:1")));
        try (var context = application.run()) {
            assertWritesTo("orders", context);
        }
    }

    @Test
    void shouldUseTheNamedMasterWhenARedissonCustomizerNamesOtherSentinels() {
        RedissonAutoConfigurationCustomizer customizer =
                config -> config.useSentinelServers().addSentinelAddress("redis://127.0.0.1:1");
        Application application = naming(Client.REDISSON, "orders")
                .bean("customizer", RedissonAutoConfigurationCustomizer.class, () -> customizer);
        try (var context = application.run()) {
            assertWritesTo("orders", context);
        }
    }

    @Test
    void shouldRedirectLettuceToTheSuccessorOfTheNamedMaster() {
        try (var context = naming(Client.LETTUCE, "orders").run()) {
            EmbeddedSentinel deployment = context.getBean(EmbeddedSentinel.class);
            ClusterNode old = deployment.masterNamed("orders");
            old.crash();
            deployment.await().fastForward().masterNamed("orders").isNot(old);

            var address = (InetSocketAddress) context.getBean(LettuceConnectionFactory.class)
                    .getClientResources()
                    .socketAddressResolver()
                    .resolve(RedisURI.create(old.host(), old.port()));

            assertThat(address.getPort())
                    .isEqualTo(deployment.masterNamed("orders").port());
        }
    }

    private static Application naming(Client client, String master) {
        return new Application(client, TwoMasters.class).property(PROPERTY, master);
    }

    private static void assertWritesTo(String master, ConfigurableApplicationContext context) {
        context.getBean(StringRedisTemplate.class).opsForValue().set("cart:42", "book");

        assertThat(context.getBean(EmbeddedSentinel.class).masterNamed(master).execute("GET", "cart:42"))
                .isEqualTo("book");
        assertThat(context.getEnvironment().getProperty(PROPERTY)).isEqualTo(master);
    }
}
