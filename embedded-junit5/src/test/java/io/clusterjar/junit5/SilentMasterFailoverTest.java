package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.api.RedissonClient;
import redis.clients.jedis.UnifiedJedis;

/** The failover test of the README, without retries, when the master fails without closing its connections. */
@Tag("slow")
class SilentMasterFailoverTest {
    private static final String KEY = "k";
    private static final String NAME = "mymaster";

    enum Failure {
        POWER_LOSS,
        PAUSE,
        ISOLATION
    }

    @ParameterizedTest
    @EnumSource
    @RedisCluster(replicas = 1)
    void shouldWriteWithLettuceWhenAClusterMasterIsSilent(
            Failure failure, EmbeddedCluster cluster, RedisAdvancedClusterCommands<String, String> lettuce) {
        lettuce.set(KEY, "1");
        failOver(cluster, KEY, failure);
        assertThat(lettuce.incr(KEY)).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    @RedisSentinel(replicas = 1)
    void shouldWriteWithLettuceAndJedisWhenASentinelMasterIsSilent(
            Failure failure, EmbeddedSentinel redis, RedisCommands<String, String> lettuce, UnifiedJedis jedis) {
        lettuce.set(KEY, "0");
        jedis.incr(KEY);
        failOver(redis, NAME, failure);
        assertThat(jedis.incr(KEY)).isEqualTo(2);
        assertThat(lettuce.incr(KEY)).isEqualTo(3);
    }

    @Test
    @RedisCluster(replicas = 1)
    void shouldWriteWithJedisWhenAClusterMasterLostPower(EmbeddedCluster cluster, UnifiedJedis jedis) {
        assertJedisFollows(Failure.POWER_LOSS, cluster, jedis);
    }

    /** Each case waits for several of Jedis' timeouts in real time. */
    @Tag("long")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "POWER_LOSS")
    @RedisCluster(replicas = 1)
    void shouldWriteWithJedisWhenAClusterMasterIsSilent(Failure failure, EmbeddedCluster cluster, UnifiedJedis jedis) {
        assertJedisFollows(failure, cluster, jedis);
    }

    private static void assertJedisFollows(Failure failure, EmbeddedCluster cluster, UnifiedJedis jedis) {
        jedis.set(KEY, "1");
        failOver(cluster, KEY, failure);
        assertThat(jedis.incr(KEY)).isEqualTo(2);
    }

    @Test
    @RedisSentinel(replicas = 1)
    void shouldKeepTheOldMasterWhenAViewStillReachesIt(
            EmbeddedSentinel redis,
            @View("minority") RedisCommands<String, String> lettuce,
            @View("minority") UnifiedJedis jedis,
            RedisCommands<String, String> majority) {
        ClusterNode old = redis.masterNamed(NAME);
        redis.clientView("minority").placeWith(old);
        jedis.set(KEY, "1");
        failOver(redis, NAME, Failure.ISOLATION);

        assertThat(majority.incrby(KEY, 10)).isEqualTo(11);
        assertThat(lettuce.incr(KEY)).isEqualTo(2);
        assertThat(jedis.incr(KEY)).isEqualTo(3);
    }

    @Test
    @RedisCluster(replicas = 1)
    void shouldKeepTheOldClusterMasterWhenAViewStillReachesIt(
            EmbeddedCluster cluster, @View("minority") RedisAdvancedClusterCommands<String, String> lettuce) {
        ClusterNode old = cluster.masterOf(KEY);
        cluster.clientView("minority").placeWith(old);
        lettuce.set(KEY, "1");
        failOver(cluster, KEY, Failure.ISOLATION);
        cluster.await().fastForward().until("the old master rejects commands", () -> !old.isClusterOk());

        assertThatThrownBy(() -> lettuce.incr(KEY)).hasMessageStartingWith("CLUSTERDOWN");
    }

    @Test
    @RedisSentinel(replicas = 1)
    void shouldWriteWithLettuceMasterReplicaWhenTheMasterLostPower(
            EmbeddedSentinel redis, StatefulRedisMasterReplicaConnection<String, String> lettuce) {
        lettuce.sync().set(KEY, "1");
        failOver(redis, NAME, Failure.POWER_LOSS);
        assertThat(lettuce.sync().incr(KEY)).isEqualTo(2);
    }

    @Test
    @RedisCluster(replicas = 1)
    void shouldReadWithRedissonWhenAClusterMasterLostPower(EmbeddedCluster cluster, RedissonClient redisson) {
        redisson.getBucket(KEY).set("book");
        failOver(cluster, KEY, Failure.POWER_LOSS);
        assertThat(redisson.getBucket(KEY).get()).isEqualTo("book");
    }

    @Test
    @RedisSentinel(replicas = 1)
    void shouldReadWithRedissonWhenASentinelMasterLostPower(EmbeddedSentinel redis, RedissonClient redisson) {
        redisson.getBucket(KEY).set("book");
        failOver(redis, NAME, Failure.POWER_LOSS);
        assertThat(redisson.getBucket(KEY).get()).isEqualTo("book");
    }

    private static void failOver(RedisDeployment deployment, String keyOrName, Failure failure) {
        deployment.await().replicated();
        ClusterNode old = deployment.await().masterOf(keyOrName).isKnown();
        switch (failure) {
            case POWER_LOSS -> old.crash(CrashMode.POWER_LOSS);
            case PAUSE -> old.pause();
            case ISOLATION -> deployment.network().isolate(old);
        }
        deployment.await().fastForward().masterOf(keyOrName).isNot(old);
    }
}
