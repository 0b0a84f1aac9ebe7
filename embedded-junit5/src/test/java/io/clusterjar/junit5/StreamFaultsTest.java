package io.clusterjar.junit5;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.CutMode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.Network;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Stream faults on real sockets. */
@RedisStandalone
class StreamFaultsTest {
    private static final Duration GAP = Duration.ofMillis(1);
    private static final Duration IDLE = Duration.ofSeconds(10);

    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void shouldDeliverOnePiecePerGapAndTheRestWhenHealed(EmbeddedRedis redis) throws IOException {
        Socket socket = connect(redis);
        redis.clock().freeze();
        Fault slices = redis.network().repliesToClients().slice(2, GAP);

        send(socket, "PING");
        assertThat(read(socket, 2)).isEqualTo("+P");
        assertThat(socket.getInputStream().available()).isZero();
        redis.clock().advance(GAP);
        assertThat(read(socket, 2)).isEqualTo("ON");
        assertThat(socket.getInputStream().available()).isZero();
        slices.close();
        assertThat(read(socket, 3)).isEqualTo("G\r\n");
    }

    @Test
    void shouldDeliverExactlyTheLimitWhenRepliesAreSlicedAndLimited(EmbeddedRedis redis) throws IOException {
        Socket socket = connect(redis);
        redis.network().repliesToClients().slice(4, GAP);
        redis.network().repliesToClients().closeAfter(10);

        ping(socket);
        send(socket, "PING");

        assertThat(read(socket, 100)).isEqualTo("+PO");
        redis.await().until("the node to close the connection", () -> connectedClients(redis) == 0);
    }

    @Test
    void shouldNotExecuteTheRequestWhenItIsTruncated(EmbeddedRedis redis) throws IOException {
        Socket socket = connect(redis);
        redis.network().requestsFromClients().closeAfter(8);

        send(socket, "SET key value");

        assertThat(read(socket, 1)).isEmpty();
        assertThat(redis.node(0).execute("EXISTS", "key")).isEqualTo(0L);
    }

    @Test
    void shouldDropOnlyTheIdleConnectionAndResetItWhenHealed(EmbeddedRedis redis) throws IOException {
        Socket idle = connect(redis);
        Socket busy = connect(redis);
        redis.clock().freeze();
        redis.network().repliesToClients().dropIdle(IDLE);
        for (int i = 0; i < 3; i++) {
            redis.clock().advance(IDLE.dividedBy(2));
            ping(busy);
        }

        send(idle, "SET key value");
        ping(connect(redis));
        assertThat(idle.getInputStream().available()).isZero();
        redis.healAll();

        assertThatThrownBy(() -> read(idle, 1)).isInstanceOf(SocketException.class);
        ping(busy);
        assertThat(redis.node(0).execute("EXISTS", "key")).isEqualTo(0L);
    }

    @Test
    void shouldCloseTheNodesEndWhenKeepAliveDetectsTheDrop(EmbeddedRedis redis) throws IOException {
        redis.node(0).execute("CONFIG", "SET", "tcp-keepalive", "15");
        connect(redis);
        redis.network().repliesToClients().dropIdle(IDLE);

        redis.clock().advance(Duration.ofMinutes(1));

        assertThat(connectedClients(redis)).isZero();
    }

    @Test
    void shouldChooseTheSameConnectionsWhenTheSeedIsEqual() throws IOException {
        assertThat(resetConnections(1)).hasSize(2).isEqualTo(resetConnections(1));
    }

    @Test
    void shouldAcceptConnectionsWhenOnlyAShareIsCut(EmbeddedRedis redis) throws IOException {
        Socket first = connect(redis);
        Socket second = connect(redis);
        redis.network().requestsFromClients().share(0.5).cut(CutMode.HOLD);

        send(first, "INCR n");
        send(second, "INCR n");
        redis.await().until("one request", () -> "1".equals(redis.node(0).execute("GET", "n")));
        redis.healAll();

        assertThat(List.of(read(first, 2), read(second, 2))).containsExactlyInAnyOrder(":1", ":2");
    }

    @Tag("slow")
    @Test
    @RedisStandalone(tls = true)
    void shouldSliceAndCloseWhenTheClientsUseTls(Network network, RedisCommands<String, String> lettuce, Jedis jedis) {
        String value = "x".repeat(2_000);
        Fault requests = network.requestsFromClients().slice(97, GAP);
        Fault replies = network.repliesToClients().slice(97, GAP);
        lettuce.set("key", value);
        assertThat(lettuce.get("key")).isEqualTo(value);
        requests.close();
        replies.close();

        jedis.ping();
        network.repliesToClients().closeAfter(1_000);

        assertThatThrownBy(() -> jedis.get("key")).isInstanceOf(JedisConnectionException.class);
    }

    @Test
    void shouldNameTheArgumentWhenItIsOutOfRange(Network network) {
        Network.Link link = network.repliesToClients();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> link.slice(0, GAP))
                .withMessageContaining("maxBytes=0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> link.slice(1, Duration.ZERO))
                .withMessageContaining("gap=");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> link.closeAfter(-1))
                .withMessageContaining("bytes=-1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> link.dropIdle(Duration.ZERO))
                .withMessageContaining("timeout=");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> link.share(Double.NaN))
                .withMessageContaining("share=NaN");
        assertThat(network.faults()).isEmpty();
    }

    private List<Integer> resetConnections(long seed) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().seed(seed).start()) {
            List<Socket> pool = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                pool.add(connect(redis));
            }
            redis.network().repliesToClients().share(0.25).reset();
            List<Integer> reset = new ArrayList<>();
            for (int i = 0; i < pool.size(); i++) {
                try {
                    ping(pool.get(i));
                } catch (SocketException e) {
                    reset.add(i);
                }
            }
            return reset;
        }
    }

    /** Returns the number of clients that use a socket. */
    private static long connectedClients(EmbeddedRedis redis) {
        return String.valueOf(redis.node(0).execute("CLIENT", "LIST"))
                .lines()
                .filter(line -> !line.contains("cmd=client|list"))
                .count();
    }

    private Socket connect(EmbeddedRedis redis) throws IOException {
        Socket socket = new Socket(redis.node(0).host(), redis.port());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        ping(socket);
        return socket;
    }

    private static void ping(Socket socket) throws IOException {
        send(socket, "PING");
        assertThat(read(socket, 7)).isEqualTo("+PONG\r\n");
    }

    private static void send(Socket socket, String request) throws IOException {
        socket.getOutputStream().write((request + "\r\n").getBytes(US_ASCII));
    }

    private static String read(Socket socket, int maxBytes) throws IOException {
        return new String(socket.getInputStream().readNBytes(maxBytes), US_ASCII);
    }
}
