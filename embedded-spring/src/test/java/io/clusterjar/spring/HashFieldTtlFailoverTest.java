package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.ServerVersion;
import io.lettuce.core.cluster.RedisClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisHashCommands.HashFieldSetOption;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.HashOperations;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.types.Expiration;

/** Spring Data Redis' hash field TTLs through a cluster failover. */
class HashFieldTtlFailoverTest {
    private static final String KEY = "cart:42";

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"REDIS_8_8", "VALKEY_9_1"})
    void shouldExpireFieldsWhenTheirMasterHasFailedOver(ServerVersion version) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .version(version)
                .masters(3)
                .replicas(1)
                .start()) {
            LettuceConnectionFactory factory =
                    new LettuceConnectionFactory(new RedisClusterConfiguration(cluster.addresses()));
            factory.start();
            try {
                HashOperations<String, String, String> hash = new StringRedisTemplate(factory).opsForHash();
                hash.putAll(KEY, Map.of("book", "1", "coupon", "10%"));
                assertThat(hash.expire(KEY, Duration.ofMinutes(10), List.of("coupon"))
                                .allOk())
                        .isTrue();
                hash.putAndExpire(KEY, Map.of("gift", "1"), HashFieldSetOption.UPSERT, Expiration.seconds(600));
                cluster.await().replicated();

                ClusterNode master = cluster.masterOf(KEY);
                master.crash();
                cluster.await().fastForward().masterOf(KEY).isNot(master);
                cluster.await().fastForward().clusterOk();
                ((RedisClusterClient) factory.getRequiredNativeClient()).refreshPartitions();

                assertThat(hash.getTimeToLive(KEY, List.of("coupon")).ttlOf("coupon"))
                        .isBetween(Duration.ofSeconds(1), Duration.ofMinutes(10));
                assertThat(hash.size(KEY)).isEqualTo(3);
                cluster.clock().advance(Duration.ofMinutes(11));
                assertThat(hash.size(KEY)).isEqualTo(1);
                assertThat(hash.getAndDelete(KEY, List.of("book"))).containsExactly("1");
            } finally {
                factory.destroy();
            }
        }
    }
}
