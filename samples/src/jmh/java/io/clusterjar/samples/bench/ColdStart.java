package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Starts six nodes, writes one key over TCP and exits. The parent process measures the time. */
public final class ColdStart {
    private ColdStart() {}

    /** Prints the reply to the write. */
    public static void main(String[] args) throws IOException {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).name("cold").start()) {
            System.out.println(write(cluster.masterOf("k").socketAddress(), "k"));
        }
    }

    /** Sets a key over a new connection and returns the reply line. */
    static String write(InetSocketAddress node, String key) throws IOException {
        return send(node, "SET " + key + " v");
    }

    /** Sends an inline command over a new connection and returns the reply line. */
    static String send(InetSocketAddress node, String request) throws IOException {
        try (Socket socket = new Socket(node.getAddress(), node.getPort())) {
            socket.getOutputStream().write((request + "\r\n").getBytes(StandardCharsets.US_ASCII));
            byte[] reply = new byte[256];
            int length = socket.getInputStream().read(reply);
            return new String(reply, 0, Math.max(0, length), StandardCharsets.US_ASCII).strip();
        }
    }
}
