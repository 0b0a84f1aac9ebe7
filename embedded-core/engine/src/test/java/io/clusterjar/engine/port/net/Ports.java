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

    /** Returns the first of {@code count} consecutive free ports. They and their bus ports are not ephemeral. */
    public static int freeRange(int count) throws java.io.IOException {
        int begin = 12_100 + (int) (ProcessHandle.current().pid() % 1000) * 10; // Avoids collisions with other JVMs.
        for (int first = begin; first + count < Address.MAX_PORT + 1 - Address.BUS_PORT_OFFSET; first += count) {
            if (isFree(first, count)) {
                return first;
            }
        }
        throw new java.io.IOException("no " + count + " free ports in a row");
    }

    private static boolean isFree(int first, int count) {
        for (int port = first; port < first + count; port++) {
            try (ServerSocket socket = listen(port)) {
                socket.getLocalPort();
            } catch (java.io.IOException taken) {
                return false;
            }
        }
        return true;
    }
}
