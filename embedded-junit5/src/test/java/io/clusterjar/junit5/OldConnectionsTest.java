package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Fault;
import io.clusterjar.OldConnections;
import io.lettuce.core.RedisClient;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

class OldConnectionsTest {
    private static EmbeddedRedis start(OldConnections policy) {
        return EmbeddedRedis.builder()
                .replicas(1)
                .managedFailover(Duration.ofSeconds(10), policy)
                .start();
    }

    private static Jedis connect(int port) {
        Jedis jedis = new Jedis("127.0.0.1", port, 60_000);
        jedis.ping();
        return jedis;
    }

    private static void assertClosed(Jedis jedis) {
        assertThatThrownBy(() -> jedis.get("k")).isInstanceOf(JedisConnectionException.class);
    }

    private static void failOver(EmbeddedRedis redis, String trigger) {
        ClusterNode old = redis.node(0);
        switch (trigger) {
            case "planned" -> redis.failover();
            case "command" -> old.execute("FAILOVER");
            default -> {
                Fault fault =
                        trigger.equals("pause") ? old.pause() : redis.network().isolate(old);
                redis.clock().advance(Duration.ofSeconds(11));
                fault.close();
            }
        }
        redis.await().fastForward().node(old).isReplicaOf(redis.node(1));
        redis.await()
                .until(
                        "the endpoint has moved",
                        () -> redis.primaryEndpoint().nodes().equals(List.of(redis.node(1))));
    }

    @ParameterizedTest
    @CsvSource({
        "KEEP, planned",
        "KEEP, pause",
        "CLOSE_ON_WRITE, planned",
        "CLOSE_ON_WRITE, pause",
        "CLOSE_ON_FAILOVER, planned",
        "CLOSE_ON_FAILOVER, pause",
        "CLOSE_ON_FAILOVER, isolation",
        "CLOSE_ON_FAILOVER, command"
    })
    void shouldApplyThePolicyToTheClientsOfTheOldMaster(OldConnections policy, String trigger) {
        try (EmbeddedRedis redis = start(policy);
                Jedis old = connect(redis.primaryEndpoint().port());
                Jedis reader = connect(redis.readerEndpoint().port())) {
            old.set("k", "1");
            redis.await().replicated();

            failOver(redis, trigger);

            if (policy != OldConnections.CLOSE_ON_FAILOVER) {
                assertThat(old.get("k")).isEqualTo("1");
                assertThatThrownBy(() -> old.set("k", "2")).hasMessageStartingWith("READONLY");
            }
            if (policy == OldConnections.KEEP) {
                assertThatThrownBy(() -> old.set("k", "2")).hasMessageStartingWith("READONLY");
            } else {
                assertClosed(old);
            }
            assertThat(reader.get("k")).isEqualTo("1");
        }
    }

    @Test
    void shouldCloseOnAnyWriteToAReplicaAfterARestartOrReset() {
        try (EmbeddedRedis redis = start(OldConnections.CLOSE_ON_WRITE)) {
            List<Consumer<Jedis>> writes = List.of(
                    jedis -> jedis.eval("return redis.call('SET', 'k', 1)"),
                    jedis -> jedis.eval("#!lua\nreturn 1"),
                    jedis -> jedis.del("k"));
            List<Runnable> events = List.of(() -> {}, redis.node(1)::restart, redis::reset);
            for (int i = 0; i < writes.size(); i++) {
                events.get(i).run();
                redis.await().converged();
                Consumer<Jedis> write = writes.get(i);
                try (Jedis jedis = connect(redis.node(1).port())) {
                    assertThatThrownBy(() -> write.accept(jedis)).hasMessageContaining("READONLY");
                    assertClosed(jedis);
                }
            }
        }
    }

    @Test
    void shouldLetLettuceRecoverWithoutAListener() {
        EmbeddedRedisBuilder builder = EmbeddedRedis.builder().replicas(1);
        Logger reconnects = Logger.getLogger("io.lettuce.core.protocol");
        Level level = reconnects.getLevel();
        reconnects.setLevel(Level.WARNING);
        builder.managedFailover(Duration.ofSeconds(10), OldConnections.CLOSE_ON_WRITE);
        try (EmbeddedRedis redis = builder.start();
                var client =
                        RedisClient.create("redis://" + redis.primaryEndpoint().address())) {
            var lettuce = client.connect().sync();

            ClusterNode promoted = redis.failover();

            redis.await().untilAsserted(() -> lettuce.set("cart:42", "book"));
            assertEquals("book", promoted.execute("GET", "cart:42"));
        } finally {
            reconnects.setLevel(level);
        }
    }
}
