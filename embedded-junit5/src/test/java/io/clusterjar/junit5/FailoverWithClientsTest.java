package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.UnifiedJedis;

/** Runs each injected client through a crash of the master that owns its key. */
@RedisCluster(masters = 3, replicas = 1)
@SuppressWarnings("deprecation")
class FailoverWithClientsTest {
    @Test
    void shouldRecoverWithJedisClusterWhenMasterCrashes(
            EmbeddedCluster cluster, @Master("k") ClusterNode old, JedisCluster jedis) {
        jedis.set("k", "before");
        failOver(cluster, old);
        assertThat(jedis.get("k")).isEqualTo("before");
        assertThat(jedis.set("k", "after")).isEqualTo("OK");
    }

    @Test
    void shouldRecoverWithUnifiedJedisWhenMasterCrashes(
            EmbeddedCluster cluster, @Master("k") ClusterNode old, UnifiedJedis jedis) {
        jedis.set("k", "before");
        failOver(cluster, old);
        assertThat(jedis.get("k")).isEqualTo("before");
        assertThat(jedis.set("k", "after")).isEqualTo("OK");
    }

    @Test
    void shouldRecoverWithJedisClientWhenMasterCrashes(
            EmbeddedCluster cluster, @Master("k") ClusterNode old, redis.clients.jedis.RedisClusterClient jedis) {
        jedis.set("k", "before");
        failOver(cluster, old);
        assertThat(jedis.get("k")).isEqualTo("before");
    }

    @Tag("slow")
    @Test
    void shouldRecoverWithLettuceWhenMasterCrashes(
            EmbeddedCluster cluster,
            @Master("k") ClusterNode old,
            StatefulRedisClusterConnection<String, String> connection) {
        connection.sync().set("k", "before");
        failOver(cluster, old);
        assertThat(retrying(cluster, () -> connection.sync().get("k"))).isEqualTo("before");
        assertThat(retrying(cluster, () -> connection.sync().set("k", "after"))).isEqualTo("OK");
    }

    @Test
    void shouldSendBufferedLettuceCommandsToTheNewMaster(
            EmbeddedCluster cluster,
            @Master("k") ClusterNode old,
            StatefulRedisClusterConnection<String, String> connection) {
        connection.sync().set("k", "before");
        cluster.await().replicated();
        old.crash();
        Future<String> value = connection.async().get("k");
        cluster.await().fastForward().masterOf("k").isNot(old);
        assertThat(cluster.await().resultOf(value)).isEqualTo("before");
    }

    @Test
    void shouldInjectOneLettuceClientPerTypeAndTest(
            RedisClusterClient client, RedisClusterClient same, RedisAdvancedClusterCommands<String, String> commands) {
        assertThat(client).isSameAs(same);
        commands.set("k", "1");
        try (var connection = client.connect()) {
            assertThat(connection.sync().get("k")).isEqualTo("1");
        }
    }

    @Tag("slow")
    @Test
    void shouldRecoverWithRedissonWhenMasterCrashes(
            EmbeddedCluster cluster, @Master("k") ClusterNode old, RedissonClient redisson) {
        var bucket = redisson.<String>getBucket("k", StringCodec.INSTANCE);
        bucket.set("before");
        failOver(cluster, old);
        assertThat(retrying(cluster, bucket::get)).isEqualTo("before");
        retrying(cluster, () -> {
            bucket.set("after");
            return "OK";
        });
    }

    @Tag("slow")
    @Test
    void shouldCutOffOnlyTheClientOnTheOtherSide(
            EmbeddedCluster cluster,
            @Master("k") ClusterNode b,
            @View("z1") io.clusterjar.ClientView z1,
            @View("z1") JedisCluster minority,
            JedisCluster majority) {
        z1.placeWith(b);
        cluster.network().isolate(b);
        minority.set("k", "beside");
        cluster.await().fastForward().masterOf("k").isNot(b);
        assertThat(majority.get("k")).isNull();
    }

    private static void failOver(EmbeddedCluster cluster, ClusterNode old) {
        cluster.await().replicated();
        old.crash();
        cluster.await().fastForward().masterOf("k").isNot(old);
    }

    /** Retries the command until it succeeds, as an application would. */
    private static <T> T retrying(EmbeddedCluster cluster, Supplier<T> command) {
        List<T> answer = new ArrayList<>();
        cluster.await().until("an answer", () -> answer.add(command.get()));
        return answer.get(0);
    }
}
