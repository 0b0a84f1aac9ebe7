package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.SentinelNode;
import io.clusterjar.ServerNode;
import io.lettuce.core.api.StatefulRedisConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import redis.clients.jedis.RedisSentinelClient;

/**
 * Runs Jedis, Lettuce and Redisson through a partition, the loss of the sentinel majority, a flapping link and TILT
 * mode.
 */
@RedisSentinel(replicas = 2, minReplicasToWrite = 1, downAfter = "5s")
@Tag("slow")
class SentinelFaultsWithClientsTest {
    private EmbeddedSentinel redis;
    private ClusterNode master;
    /** One writer per client library, which uses the library's name as its key. */
    private Map<String, Consumer<String>> clients;

    @BeforeEach
    void connect(
            EmbeddedSentinel deployment,
            RedisSentinelClient jedis,
            StatefulRedisConnection<String, String> lettuce,
            RedissonClient redisson) {
        redis = deployment;
        master = redis.masterNamed("mymaster");
        clients = Map.of(
                "jedis", value -> jedis.set("jedis", value),
                "lettuce", value -> lettuce.sync().set("lettuce", value),
                "redisson",
                        value -> redisson.getBucket("redisson", StringCodec.INSTANCE)
                                .set(value));
        allWrite("before");
    }

    private void allWrite(String value) {
        clients.keySet().forEach(name -> write(name, value));
    }

    /** Retries the write until the value is on the current master. */
    private void write(String name, String value) {
        redis.await().untilAsserted(() -> {
            clients.get(name).accept(value);
            assertThat(redis.masterNamed("mymaster").execute("GET", name)).isEqualTo(value);
        });
    }

    @Test
    void shouldLoseNothingWhenAMasterIsPartitionedWithItsClients() {
        List<ServerNode> others = redis.servers().stream()
                .filter(server -> !server.equals(master))
                .toList();
        Fault split = redis.network().partition(List.of(master), others);
        ClusterNode next = redis.await().fastForward().masterNamed("mymaster").isNot(master);
        redis.clock().advance(Duration.ofSeconds(11)); // min-replicas-max-lag is 10

        assertThat(master.isMaster()).isTrue();
        write("jedis", "meanwhile"); // Jedis and Redisson get the new master from the sentinels
        write("redisson", "meanwhile");
        // Lettuce queries the sentinels only when it reconnects. The old master closes the connection only when it is
        // demoted.
        assertThatThrownBy(() -> clients.get("lettuce").accept("lost")).hasMessageContaining("NOREPLICAS");

        split.close();
        redis.await().fastForward().converged();
        assertThat(master.master()).contains(next);
        allWrite("after");
    }

    @Test
    @Tag("long")
    void shouldFailUntilAMajorityOfSentinelsIsReachable() {
        // Isolate the sentinels instead of restarting them. A restarted sentinel rejects replicas whose master link has
        // been down for longer than it has observed.
        List<Fault> lost = redis.sentinels().subList(1, 3).stream()
                .map(sentinel -> redis.network().isolate(sentinel, Cut.RESET))
                .toList();
        master.crash();
        redis.clock().advance(Duration.ofSeconds(60));

        assertThat(redis.sentinels().get(0).masterNamed("mymaster")).contains(master);
        clients.values().parallelStream() // each client waits for its timeouts
                .forEach(client ->
                        assertThatThrownBy(() -> client.accept("lost")).isNotNull());

        lost.forEach(Fault::close);
        redis.await().fastForward().masterNamed("mymaster").isNot(master);
        allWrite("after");
    }

    @Test
    @Tag("long")
    void shouldStayWithTheMasterWhenItsLinkFlaps() {
        try (Fault frozen = redis.clock().freeze()) { // otherwise a JVM pause would lengthen the outage
            for (int i = 0; i < 5; i++) {
                try (Fault cut = redis.network().isolate(master, Cut.RESET)) {
                    assertThat(List.of(frozen, cut)).allMatch(Fault::isActive);
                    redis.clock().advance(Duration.ofSeconds(3));
                }
                redis.clock().advance(Duration.ofSeconds(2));
            }
        }

        allWrite("after");
        assertThat(redis.masterNamed("mymaster")).isEqualTo(master);
    }

    @Test
    @Tag("long")
    void shouldWaitForSentinelsWhoseClocksHaveJumped() {
        redis.sentinels().forEach(sentinel -> sentinel.clock().skew(Duration.ofMinutes(5)));
        redis.clock().advance(Duration.ofSeconds(1));
        assertThat(redis.sentinels()).allMatch(SentinelNode::isTilted);

        master.crash();
        redis.clock().advance(Duration.ofSeconds(20));
        assertThat(redis.sentinels())
                .allMatch(sentinel ->
                        sentinel.masterNamed("mymaster").filter(master::equals).isPresent());

        redis.await().fastForward().masterNamed("mymaster").isNot(master);
        allWrite("after");
    }
}
