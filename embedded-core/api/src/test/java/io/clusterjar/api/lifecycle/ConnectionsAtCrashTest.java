package io.clusterjar.api.lifecycle;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** How a client's connection ends at {@code crash()}, as the manual describes it. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "depends on how the kernel delivers data and closes sockets")
class ConnectionsAtCrashTest {
    private static final int TIMEOUT_MS = 30_000;
    private static final String PONG = "+PONG\r\n";

    @Test
    void shouldCloseInOrderWhenTheConnectionIsBusy() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                Socket client = connect(redis.initialMaster())) {
            sendPing(client);
            redis.initialMaster().crash();

            assertThat(new String(client.getInputStream().readAllBytes(), US_ASCII))
                    .isIn("", PONG);
        }
    }

    @Test
    void shouldResetOnlyTheConnectionWithARequestWhenTheNodeWasPaused() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start();
                Socket client = connect(redis.initialMaster());
                Socket idle = connect(redis.initialMaster())) {
            redis.initialMaster().pause();
            sendPing(client);
            connect(redis.node(1)).close(); // the nodes share an event loop, so the request has now arrived
            redis.initialMaster().crash();

            assertThatThrownBy(() -> client.getInputStream().read())
                    .isInstanceOf(SocketException.class)
                    .hasMessage("Connection reset");
            assertThat(idle.getInputStream().read()).isEqualTo(-1);
        }
    }

    /** Returns a connection on which the node has replied once. */
    private static Socket connect(ClusterNode node) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port());
        socket.setSoTimeout(TIMEOUT_MS);
        sendPing(socket);
        assertThat(socket.getInputStream().readNBytes(PONG.length()))
                .asString(US_ASCII)
                .isEqualTo(PONG);
        return socket;
    }

    private static void sendPing(Socket socket) throws IOException {
        socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
    }
}
