package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.SentinelNode;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import redis.clients.jedis.RedisSentinelClient;

/** Injected clients discover the master through the sentinels, and switch to the new master after a failover. */
@RedisSentinel(masters = "orders", replicas = 1)
class SentinelWithClientsTest {
    @Test
    void shouldRecoverWithJedisWhenTheMasterCrashes(
            EmbeddedSentinel redis, @Master("orders") ClusterNode old, RedisSentinelClient jedis) {
        jedis.set("k", "before");
        failOver(redis, old);
        assertThat(retrying(redis, () -> jedis.get("k"))).isEqualTo("before");
        assertThat(jedis.set("k", "after")).isEqualTo("OK");
    }

    @Test
    void shouldRecoverWithLettuceWhenTheMasterCrashes(
            EmbeddedSentinel redis,
            @Master("orders") ClusterNode old,
            StatefulRedisConnection<String, String> connection) {
        connection.sync().set("k", "before");
        failOver(redis, old);
        assertThat(retrying(redis, () -> connection.sync().get("k"))).isEqualTo("before");
        assertThat(retrying(redis, () -> connection.sync().set("k", "after"))).isEqualTo("OK");
    }

    @Test
    void shouldRecoverWithRedissonWhenTheMasterCrashes(
            EmbeddedSentinel redis, @Master("orders") ClusterNode old, RedissonClient redisson) {
        var bucket = redisson.<String>getBucket("k", StringCodec.INSTANCE);
        bucket.set("before");
        failOver(redis, old);
        assertThat(retrying(redis, bucket::get)).isEqualTo("before");
    }

    @Test
    void shouldInjectSentinelsByName(EmbeddedSentinel redis, @Node("sentinel-1") SentinelNode sentinel) {
        assertThat(redis.sentinels()).hasSize(3).startsWith(sentinel);
        assertThat(sentinel.masterNamed("orders")).contains(redis.masterNamed("orders"));
    }

    @Tag("slow")
    @Test
    @RedisSentinel(password = "secret", sentinelConfig = "requirepass=guarded")
    void shouldAuthenticateWhenSentinelsHaveTheirOwnPassword(
            EmbeddedSentinel redis,
            RedisSentinelClient jedis,
            StatefulRedisConnection<String, String> lettuce,
            StatefulRedisMasterReplicaConnection<String, String> all,
            RedissonClient redisson) {
        assertThat(redis.sentinelPassword()).isEqualTo("guarded");
        jedis.set("k", "book");
        assertThat(lettuce.sync().get("k")).isEqualTo("book");
        assertThat(all.sync().get("k")).isEqualTo("book");
        assertThat(redisson.<String>getBucket("k", StringCodec.INSTANCE).get()).isEqualTo("book");
    }

    @Tag("slow")
    @Test
    @RedisSentinel(tls = true, sentinels = 1)
    void shouldQuerySentinelsOverTls(RedisSentinelClient jedis, StatefulRedisConnection<String, String> lettuce) {
        jedis.set("k", "book");
        assertThat(lettuce.sync().get("k")).isEqualTo("book");
    }

    private static void failOver(EmbeddedSentinel redis, ClusterNode old) {
        redis.await().replicated();
        old.crash();
        redis.await().fastForward().masterNamed("orders").isNot(old);
    }

    /** Commands fail while a client still holds the connection to the dead master. */
    private static <T> T retrying(EmbeddedSentinel redis, Supplier<T> command) {
        AtomicReference<T> result = new AtomicReference<>();
        redis.await().untilAsserted(() -> result.set(command.get()));
        return result.get();
    }
}
