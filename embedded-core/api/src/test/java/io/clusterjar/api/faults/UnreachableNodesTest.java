package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.testing.RespClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Checks that connection attempts to an unreachable node end with the client's connect timeout. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows refuses connections to a full backlog")
class UnreachableNodesTest {
    private static final int TIMEOUT_MS = 150;

    private final EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start();

    @AfterAll
    void close() {
        redis.close();
    }

    private static Socket connect(int port) throws IOException {
        return connect(port, 60_000);
    }

    private static Socket connect(int port, int timeoutMs) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress("127.0.0.1", port), timeoutMs);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static void assertUnreachable(int port) {
        assertThatThrownBy(() -> connect(port, TIMEOUT_MS).close()).isInstanceOf(SocketTimeoutException.class);
    }

    private static void assertAnswers(int port) throws IOException {
        try (RespClient client = new RespClient(connect(port))) {
            assertThat(client.call("PING")).isEqualTo("+PONG\r\n");
        }
    }

    @Test
    void shouldAcceptNoConnectionUntilHealed() throws IOException {
        int port = redis.port();
        for (int round = 0; round < 3; round++) {
            try (RespClient before = new RespClient(connect(port));
                    Socket unserved = connect(port)) {
                Fault cut = redis.network().isolate(redis.initialMaster());
                assertUnreachable(port);
                assertAnswers(redis.node(1).port());
                cut.close();
                assertAnswers(port);
                assertThat(before.call("PING")).isEqualTo("+PONG\r\n");
                assertThat(new RespClient(unserved).call("PING")).isEqualTo("+PONG\r\n");
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldAcceptAPendingConnectionWhenHealed() throws Exception {
        Fault cut = redis.network().isolate(redis.initialMaster());
        CompletableFuture<String> late = CompletableFuture.supplyAsync(() -> {
            try (Jedis jedis = new Jedis("127.0.0.1", redis.port(), 60_000)) {
                return jedis.ping();
            }
        });
        assertUnreachable(redis.port()); // Also gives the other client time to start connecting.
        assertThat(late).isNotDone();
        cut.close();
        // Succeeds with the SYN retransmission, one second after the first attempt.
        assertThat(late.get()).isEqualTo("PONG");
    }

    @Test
    void shouldAcceptNoConnectionAfterPowerLoss() throws IOException {
        ClusterNode replica = redis.node(1);
        replica.crash(CrashMode.POWER_LOSS);
        assertUnreachable(replica.port());
        replica.restart();
        assertAnswers(replica.port());
    }

    @Tag("slow")
    @Test
    void shouldTriggerTheConnectTimeoutOfJedisAndLettuce() {
        RedisURI uri = RedisURI.create("127.0.0.1", redis.port());
        RedisClient lettuce = RedisClient.create(uri);
        lettuce.setOptions(ClientOptions.builder()
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(Duration.ofMillis(TIMEOUT_MS))
                        .build())
                .build());
        Fault cut = redis.network().isolate(redis.initialMaster());
        try {
            assertThatThrownBy(() -> new Jedis("127.0.0.1", redis.port(), TIMEOUT_MS, 60_000).close())
                    .isInstanceOf(JedisConnectionException.class)
                    .satisfies(failure ->
                            assertThat(failure.getSuppressed()).hasOnlyElementsOfType(SocketTimeoutException.class));
            assertThatThrownBy(lettuce::connect)
                    .isInstanceOf(RedisConnectionException.class)
                    .hasRootCauseInstanceOf(ConnectTimeoutException.class);
        } finally {
            cut.close();
            lettuce.shutdown(Duration.ZERO, Duration.ofSeconds(1));
        }
    }
}
