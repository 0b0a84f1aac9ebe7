package io.clusterjar.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.TimeMeter;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.github.bucket4j.redis.jedis.Bucket4jJedis;
import io.github.bucket4j.redis.lettuce.Bucket4jLettuce;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;

/** Runs unmodified rate limiters: Bucket4j with Lettuce and Jedis, and the Lua script of Spring Cloud Gateway. */
class RateLimiterLibrariesTest {
    private static final Duration TTL = Duration.ofMinutes(1);

    private EmbeddedCluster cluster;
    private Fault frozen;

    @BeforeEach
    void start() {
        cluster = EmbeddedCluster.builder().masters(3).start();
        frozen = cluster.clock().freeze(); // tokens are refilled only when the test advances the clock
    }

    @AfterEach
    void close() {
        frozen.close();
        cluster.close();
    }

    @Test
    void shouldLimitWithBucket4jOverLettuce() {
        try (RedisClusterClient client =
                RedisClusterClient.create("redis://" + cluster.addresses().get(0))) {
            assertRefills(Bucket4jLettuce.casBasedBuilder(client)
                    .clientClock(new ClusterTimeMeter(cluster))
                    .expirationAfterWrite(ExpirationAfterWriteStrategy.fixedTimeToLive(TTL))
                    .build());
        }
    }

    @Test
    void shouldLimitWithBucket4jOverJedis() {
        HostAndPort address = HostAndPort.from(cluster.addresses().get(0));
        try (redis.clients.jedis.RedisClusterClient client = redis.clients.jedis.RedisClusterClient.create(address)) {
            assertRefills(Bucket4jJedis.casBasedBuilder(client)
                    .clientClock(new ClusterTimeMeter(cluster))
                    .expirationAfterWrite(ExpirationAfterWriteStrategy.fixedTimeToLive(TTL))
                    .build());
        }
    }

    /** Checks a bucket with a capacity of three that refills one token per second, and expires when it is idle. */
    private void assertRefills(ProxyManager<byte[]> buckets) {
        byte[] key = "visitor".getBytes(StandardCharsets.UTF_8);
        BucketConfiguration limit = BucketConfiguration.builder()
                .addLimit(bandwidth -> bandwidth.capacity(3).refillGreedy(1, Duration.ofSeconds(1)))
                .build();
        Bucket bucket = buckets.builder().build(key, () -> limit);
        assertThat(bucket.tryConsume(3)).isTrue();
        assertThat(bucket.tryConsume(1)).isFalse();

        cluster.clock().advance(Duration.ofSeconds(1));

        assertThat(bucket.tryConsume(2)).isFalse();
        assertThat(bucket.tryConsume(1)).isTrue();
        assertThat(buckets.getProxyConfiguration(key)).isPresent();

        cluster.clock().advance(TTL.plusSeconds(1));

        assertThat(buckets.getProxyConfiguration(key)).isEmpty();
    }

    @Test
    void shouldLimitWithTheScriptOfSpringCloudGateway() throws IOException {
        String script;
        try (InputStream in = getClass().getResourceAsStream("/META-INF/scripts/request_rate_limiter.lua")) {
            script = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
        try (RedisClusterClient client = RedisClusterClient.create(
                        "redis://" + cluster.addresses().get(0));
                StatefulRedisClusterConnection<String, String> connection = client.connect()) {
            String[] keys = {"request_rate_limiter.{ann}.tokens", "request_rate_limiter.{ann}.timestamp"};
            String[] twoASecondAndThreeAtOnce = {"2", "3", "", "1"}; // the empty argument selects the server's time
            for (long left = 2; left >= 0; left--) {
                assertThat(this.<List<Long>>eval(connection, script, keys, twoASecondAndThreeAtOnce))
                        .containsExactly(1L, left);
            }
            assertThat(this.<List<Long>>eval(connection, script, keys, twoASecondAndThreeAtOnce))
                    .containsExactly(0L, 0L);

            cluster.clock().advance(Duration.ofSeconds(1));

            assertThat(this.<List<Long>>eval(connection, script, keys, twoASecondAndThreeAtOnce))
                    .containsExactly(1L, 1L);
            assertThat(connection.sync().ttl(keys[0])).isEqualTo(3);
        }
    }

    private <T> T eval(
            StatefulRedisClusterConnection<String, String> connection, String script, String[] keys, String[] values) {
        return connection.sync().eval(script, ScriptOutputType.MULTI, keys, values);
    }

    /** Supplies the cluster's time to Bucket4j, which uses a client-side clock. */
    private record ClusterTimeMeter(EmbeddedCluster cluster) implements TimeMeter {
        @Override
        public long currentTimeNanos() {
            Instant now = cluster.clock().now();
            return now.getEpochSecond() * 1_000_000_000L + now.getNano();
        }

        @Override
        public boolean isWallClockBased() {
            return true;
        }
    }
}
