package io.clusterjar.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeState;
import io.clusterjar.RedisErrorException;
import io.clusterjar.engine.client.JavaReplyDecoder;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code DEBUG SLEEP}, which blocks only its own node. */
class DebugSleepTest {
    @Tag("slow")
    @Test
    void shouldSleepWithinATransaction() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RespClient waiting = connect(redis);
                RespClient client = connect(redis)) {
            waiting.send("BRPOP".getBytes(), "k".getBytes(), "0.6".getBytes());
            long startUs = micros(decode(client.call("TIME")));
            client.call("MULTI");
            for (String line : List.of("TIME", "RPUSH k hello", "PEXPIRE k 100", "DEBUG SLEEP 0.2", "TIME")) {
                client.call(line.split(" "));
            }
            List<?> replies = (List<?>) decode(client.call("EXEC"));
            long endUs = micros(decode(client.call("TIME")));

            assertThat(replies.get(4)).as("time stands still within it").isEqualTo(replies.get(0));
            assertThat(endUs - startUs).isBetween(200_000L, 10_000_000L);
            assertThat(new String(waiting.read())).as("what came has expired").isEqualTo("*-1\r\n");
        }
    }

    private static Object decode(String reply) {
        return JavaReplyDecoder.decode(reply.getBytes(), RedisErrorException::new);
    }

    private static long micros(Object time) {
        List<?> parts = (List<?>) time;
        return Long.parseLong((String) parts.get(0)) * 1_000_000 + Long.parseLong((String) parts.get(1));
    }

    @Test
    void shouldNotBlockOtherNodes() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(7)) {
            ClusterNode sleeper = cluster.node(0);
            sleeper.execute("DEBUG", "SLEEP", "60");
            cluster.clock().advance(Duration.ofMillis(1));
            assertThat(sleeper.state()).isEqualTo(NodeState.PAUSED);
            assertThat(cluster.describe()).contains("node-1 " + sleeper.address() + " asleep");
            assertThat(cluster.faults()).containsExactly("node-1 is asleep");

            cluster.clock().advance(Duration.ofSeconds(58));
            assertThat(cluster.node(3).isMaster())
                    .as("it was replaced meanwhile")
                    .isTrue();
            assertThat(sleeper.isRunning()).isFalse();

            cluster.clock().advance(Duration.ofSeconds(2));
            assertThat(sleeper.isRunning()).isTrue();
            cluster.await().converged();
        }
    }

    @Test
    void shouldBeDownWhenItDiesAsleep() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            redis.node(0).execute("DEBUG", "SLEEP", "100");
            redis.node(0).crash();
            assertThat(redis.node(0).state()).isEqualTo(NodeState.DOWN);
            redis.node(0).restart();
            assertThat(redis.node(0).execute("PING")).isEqualTo("PONG");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e15", "-1e308", "1e308", "nan", "NaN", "inf", "x", "-1", "0", "0.0000001"})
    void shouldNotSleepWhenTheDurationIsInvalidOrTiny(String seconds) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RespClient client = connect(redis)) {
            assertThat(client.call("DEBUG", "SLEEP", seconds)).isEqualTo("+OK\r\n");
            assertThat(redis.node(0).isRunning()).isTrue();
        }
    }

    @Test
    void shouldSleepForEverWithoutHarm() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            redis.node(0).execute("DEBUG", "SLEEP", "1e10");
            assertThat(redis.node(0).state()).isEqualTo(NodeState.PAUSED);
            redis.node(0).restart();
            assertThat(redis.node(0).execute("PING")).isEqualTo("PONG");
        }
    }

    @Test
    void shouldWakeWhenReset() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RespClient client = connect(redis)) {
            client.send("DEBUG".getBytes(), "SLEEP".getBytes(), "1000".getBytes());
            redis.await().until("it sleeps", () -> !redis.node(0).isRunning());
            client.send("SET".getBytes(), "old".getBytes(), "v".getBytes());

            redis.reset();

            assertThat(redis.node(0).state()).isEqualTo(NodeState.RUNNING);
            assertThat(redis.faults()).isEmpty();
            assertThat(redis.node(0).keyCount()).isZero();
        }
    }

    private static RespClient connect(EmbeddedRedis redis) throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), redis.port()));
    }
}
