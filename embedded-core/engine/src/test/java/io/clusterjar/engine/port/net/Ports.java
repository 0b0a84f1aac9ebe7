package io.clusterjar.engine.port.net;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** Helpers for TCP ports on the loopback interface. */
public final class Ports {
    private Ports() {}

    /** Fails unless each of {@code ports} can be bound now. */
    public static void assertFree(int... ports) {
        for (int port : ports) {
            assertThatCode(() -> listen(port).close()).as("port " + port).doesNotThrowAnyException();
        }
    }

    public static ServerSocket listen(int port) throws java.io.IOException {
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port));
        return socket;
    }
}
