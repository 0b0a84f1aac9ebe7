package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first request of an operator's command, to a node that does not reply at once. */
class BusyMemberTest {
    private static final Address NODE = new Address("127.0.0.1", 1);

    @Test
    @Tag("slow")
    void shouldAskAgainWhenTheMemberIsSilentAtFirst() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> served = CompletableFuture.runAsync(() -> {
                serve(server, "");
                serve(server, "-ERR the second request\r\n");
            });
            UpstreamSettings member = new UpstreamSettings(
                    server.getInetAddress().getHostAddress(), server.getLocalPort(), null, null, null);

            assertThatThrownBy(() -> ClusterMember.add(member, "127.0.0.1:1"))
                    .hasMessageContaining("the second request");
            served.join();
        }
    }

    /** Accepts one connection, and keeps it until the client closes it. */
    private static void serve(ServerSocket server, String reply) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write(reply.getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldGiveUpWhenTheNodeStaysSilent() {
        FailingAccess access = new FailingAccess(new SocketTimeoutException("silent"));

        assertThatThrownBy(() -> Marker.readFromBusyNode(access, NODE)).hasMessage("silent");
        assertThat(access.nowMs()).isEqualTo(16_000);
    }

    @Test
    void shouldNotAskAgainWhenTheConnectionIsRefused() {
        FailingAccess access = new FailingAccess(new ConnectException("refused"));

        assertThatThrownBy(() -> Marker.readFromBusyNode(access, NODE)).hasMessage("refused");
        assertThat(access.nowMs()).isEqualTo(NodeAccess.REPLY_TIMEOUT.toMillis());
    }

    /** Each call fails after its timeout. */
    private static final class FailingAccess implements NodeAccess {
        private final IOException failure;
        private long nowMs;

        FailingAccess(IOException failure) {
            this.failure = failure;
        }

        @Override
        public Reply call(Address node, Duration timeout, byte[]... command) throws IOException {
            sleep(timeout.toMillis());
            throw failure;
        }

        @Override
        public NameResolver.Answer resolve(String host) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public void sleep(long durationMs) {
            nowMs += durationMs;
        }

        @Override
        public void close() {}
    }
}
