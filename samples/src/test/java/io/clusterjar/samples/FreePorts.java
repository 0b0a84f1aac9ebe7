package io.clusterjar.samples;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Finds free ports below the ephemeral range. */
final class FreePorts {
    private static final int FIRST = 20_000;
    private static final int COUNT = 12_000;

    private FreePorts() {}

    /** Returns the first of {@code count} consecutive free ports. */
    static int consecutive(int count) {
        // Start at an offset derived from the PID, so that concurrent JVMs probe different ports.
        int begin = (int) (ProcessHandle.current().pid() * 31 % (COUNT - count));
        for (int port = FIRST + begin; port < FIRST + COUNT - count; port++) {
            if (areFree(port, count)) {
                return port;
            }
        }
        throw new IllegalStateException("no " + count + " ports in a row are free");
    }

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
