package io.clusterjar.samples;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Checks and occupies loopback ports. */
final class Ports {

    private Ports() {}

    static boolean areFree(int first, int count) {
        for (int port = first; port < first + count; port++) {
            try (ServerSocket socket = occupy(port)) {
                if (!socket.isBound()) {
                    return false;
                }
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }

    /** Binds the port until the returned socket is closed. */
    static ServerSocket occupy(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }
}
