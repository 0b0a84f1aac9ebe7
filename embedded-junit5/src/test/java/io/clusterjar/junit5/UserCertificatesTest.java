package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import redis.clients.jedis.UnifiedJedis;

/** Injected clients with the user's own certificate, which names no host. Clients must present a certificate. */
@Tag("slow")
class UserCertificatesTest {
    private static final String DIRECTORY = "classpath:production/";

    /** Only a source of PEM files. */
    private static EmbeddedRedis issuer;

    @BeforeAll
    static void issueCertificates() throws IOException, URISyntaxException {
        issuer = EmbeddedRedis.builder().tls().start();
        Path resources = Path.of(
                UserCertificatesTest.class.getResource("/production/redis.conf").toURI());
        Map<String, Path> files = Map.of(
                "redis.crt", issuer.tls().clientCertificate(),
                "redis.key", issuer.tls().clientKey(),
                "ca.crt", issuer.tls().caCertificate());
        for (Map.Entry<String, Path> file : files.entrySet()) {
            Path copy = resources.resolveSibling(file.getKey());
            Files.writeString(copy, Files.readString(file.getValue()), StandardCharsets.UTF_16);
            copy.toFile().deleteOnExit();
        }
    }

    @AfterAll
    static void deleteCertificates() {
        issuer.close();
    }

    private static void configure(DeploymentBuilder<?> builder) {
        builder.tls()
                .config("tls-auth-clients", "yes")
                .config("tls-cert-file", issuer.tls().clientCertificate().toString())
                .config("tls-key-file", issuer.tls().clientKey().toString())
                .config("tls-ca-cert-file", issuer.tls().caCertificate().toString());
    }

    private static class OfCluster implements DeploymentCustomizer<EmbeddedClusterBuilder> {
        @Override
        public void customize(EmbeddedClusterBuilder builder) {
            configure(builder);
        }
    }

    private static class OfSentinel implements DeploymentCustomizer<EmbeddedSentinelBuilder> {
        @Override
        public void customize(EmbeddedSentinelBuilder builder) {
            configure(builder);
        }
    }

    @Test
    @RedisCluster(masters = 2, replicas = 0, customizer = OfCluster.class)
    void shouldConnectWhenAClusterHasUserCertificates(
            UnifiedJedis jedis, StatefulRedisClusterConnection<String, String> lettuce, RedissonClient redisson) {
        jedis.set("k", "book");
        assertThat(lettuce.sync().get("k")).isEqualTo("book");
        assertThat(redisson.<String>getBucket("k", StringCodec.INSTANCE).get()).isEqualTo("book");
    }

    @Test
    @RedisStandalone(tlsFiles = {DIRECTORY + "redis.crt", DIRECTORY + "redis.key", DIRECTORY + "ca.crt"})
    void shouldConnectWhenAnAttributeNamesTheCertificates(EmbeddedRedis redis, UnifiedJedis jedis) {
        assertThat(redis.tls().isGenerated()).isFalse();
        assertThat(jedis.ping()).isEqualTo("PONG");
    }

    @Test
    @RedisSentinel(sentinels = 1, customizer = OfSentinel.class)
    void shouldConnectWhenSentinelsHaveUserCertificates(
            UnifiedJedis jedis,
            StatefulRedisConnection<String, String> lettuce,
            StatefulRedisMasterReplicaConnection<String, String> masterReplica,
            RedissonClient redisson) {
        jedis.set("k", "book");
        assertThat(lettuce.sync().get("k")).isEqualTo("book");
        assertThat(masterReplica.sync().get("k")).isEqualTo("book");
        assertThat(redisson.<String>getBucket("k", StringCodec.INSTANCE).getAndSet("pen"))
                .isEqualTo("book");
    }
}
