package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.api.RedissonClient;
import org.redisson.config.ReadMode;
import org.redisson.spring.starter.RedissonAutoConfigurationCustomizer;
import org.redisson.spring.starter.RedissonAutoConfigurationV4;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.JedisClientConfigurationBuilderCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;

/** The auto-configured clients read from the masters of a site, unless the application selects replicas. */
@Tag("slow")
class SiteReadsTest {
    private static final int READS = 30;

    @TempDir
    Path directory;

    @ImportAutoConfiguration({EdgeAutoConfiguration.class, DataRedisAutoConfiguration.class})
    static class WithSpringData {}

    @Import({EdgeAutoConfiguration.class, RedissonAutoConfigurationV4.class})
    static class WithRedisson {}

    /** Jedis and Redisson connect when their bean is created, and fail if the site has not formed. */
    static class Formed {
        @Bean
        JedisClientConfigurationBuilderCustomizer delayJedis(EdgeRedis edge) {
            return builder -> awaitFormed(edge);
        }

        @Bean
        RedissonAutoConfigurationCustomizer delayRedisson(EdgeRedis edge) {
            return config -> awaitFormed(edge);
        }
    }

    static class ChoosingReplicas {
        @Bean
        @Order(Ordered.HIGHEST_PRECEDENCE)
        RedissonAutoConfigurationCustomizer readFromReplicas() {
            return config -> config.useClusterServers().setReadMode(ReadMode.SLAVE);
        }
    }

    @EmbeddedRedisCluster(masters = 1)
    @Import(RedissonAutoConfigurationV4.class)
    static class TestDeployment {}

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis", "redisson"})
    void shouldSendEveryReadToAMasterWhenTheClientHasItsDefaults(String client) {
        int own = FreePorts.consecutive(4);
        int other = own + 2;
        String[] peers = {"127.0.0.1:" + own, "127.0.0.1:" + other};
        SpringApplicationBuilder application = client.equals("redisson")
                ? application(WithRedisson.class, own, peers)
                : application(WithSpringData.class, own, peers).properties("spring.data.redis.client-type=" + client);
        try (EdgeRedis peer = EdgeRedis.builder(directory.resolve("other"))
                        .port(other)
                        .peers(peers)
                        .start();
                ConfigurableApplicationContext context = application.run()) {
            awaitFormed(context.getBean(EdgeRedis.class));
            awaitFormed(peer);
            StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
            for (int key = 0; key < READS; key++) {
                assertThat(redis.opsForValue().get("cart:" + key)).isNull();
            }

            assertThat(List.of(own, own + 1, other, other + 1))
                    .filteredOn(port -> info(port).contains("role:slave"))
                    .hasSize(2)
                    .noneMatch(port -> info(port).contains("cmdstat_get:"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            config | {clusterServersConfig: {nodeAddresses: ['redis://127.0.0.1:1']}}                  | MASTER
            config | {singleServerConfig: {address: 'redis://127.0.0.1:1'}}                            | MASTER
            file   | {clusterServersConfig: {nodeAddresses: ['redis://127.0.0.1:1']}} # readMode: SLAVE | MASTER
            config | {clusterServersConfig: {nodeAddresses: ['redis://127.0.0.1:1'], readMode: SLAVE}} | SLAVE
            file   | {replicatedServersConfig: {nodeAddresses: ['redis://127.0.0.1:1'], 'readMode': SLAVE}} | SLAVE
            """)
    void shouldReadFromMastersUnlessRedissonsYamlHasAReadMode(String source, String yaml, ReadMode expected)
            throws IOException {
        Path file = Files.writeString(directory.resolve("redisson.yml"), yaml);
        String property = "spring.redis.redisson." + source + "=" + (source.equals("file") ? file.toUri() : yaml);

        assertThat(readMode(siteOfOneMachine().properties(property))).isEqualTo(expected);
    }

    @Test
    void shouldKeepTheReadModeWhenACustomizerSetsIt() {
        assertThat(readMode(siteOfOneMachine().sources(ChoosingReplicas.class))).isEqualTo(ReadMode.SLAVE);
    }

    @Test
    void shouldKeepRedissonsDefaultWhenTheDeploymentIsForTests() {
        assertThat(readMode(new SpringApplicationBuilder(TestDeployment.class))).isEqualTo(ReadMode.SLAVE);
    }

    private static ReadMode readMode(SpringApplicationBuilder application) {
        try (ConfigurableApplicationContext context = application.run()) {
            return context.getBean(RedissonClient.class)
                    .getConfig()
                    .useClusterServers()
                    .getReadMode();
        }
    }

    private SpringApplicationBuilder siteOfOneMachine() {
        int port = FreePorts.next();
        return application(WithRedisson.class, port, "127.0.0.1:" + port);
    }

    private SpringApplicationBuilder application(Class<?> client, int port, String... peers) {
        return new SpringApplicationBuilder(client, Formed.class)
                .properties(
                        "clusterjar.edge.directory=" + directory.resolve("own"),
                        "clusterjar.edge.port=" + port,
                        "clusterjar.edge.peers=" + String.join(",", peers),
                        "spring.data.redis.lettuce.shutdown-timeout=1ms");
    }

    static void awaitFormed(EdgeRedis edge) {
        await().atMost(Duration.ofMinutes(1))
                .until(edge::health, it -> it.isReady() && it.reasons().isEmpty());
    }

    private static String info(int port) {
        try (Jedis node = new Jedis("127.0.0.1", port)) {
            return node.info("all");
        }
    }
}
