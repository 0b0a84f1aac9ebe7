package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.StreamPlane;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Checks that a real socket is released however it ends, and that its handler is notified at most once. */
abstract class SocketFailureSuite extends SocketSuite {
    private static ServerSocket outsideServer() throws IOException {
        return new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
    }

    private static Address addressOf(ServerSocket server) {
        return new Address("127.0.0.1", server.getLocalPort());
    }

    private static Address closedPort() throws IOException {
        try (ServerSocket server = outsideServer()) {
            return addressOf(server);
        }
    }

    private void await(BooleanSupplier condition) {
        assertThat(runtime.await(condition, Duration.ofMinutes(1), Duration.ZERO))
                .isTrue();
    }

    private void assertReleased(StreamRecorder recorder, String... events) {
        await(() -> !recorder.stream.isOpen());
        settle();
        assertThat(runtime.call(a, a::hasLingeringSockets))
                .as("the host keeps the stream")
                .isFalse();
        advance(Duration.ofHours(1));
        assertThat(recorder.events).containsExactly(events);
    }

    @Test
    void shouldReleaseASocketWhenItsConnectIsRefused() throws IOException {
        assertReleased(connect(a, closedPort(), StreamPlane.BUS), "REFUSED");
    }
}
