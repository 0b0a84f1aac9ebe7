package io.clusterjar.anyboot;

import io.clusterjar.EmbeddedRedis;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A user's own proxy in front of a server, at an address that the deployment does not know. */
final class TcpProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    private final ExecutorService threads = Executors.newCachedThreadPool();

    TcpProxy(EmbeddedRedis redis) throws IOException {
        start(() -> {
            while (true) {
                Socket client = listener.accept();
                start(() -> {
                    try (client;
                            Socket server = new Socket(redis.node(0).host(), redis.port())) {
                        start(() -> copy(server, client));
                        return copy(client, server);
                    }
                });
            }
        });
    }

    /** A task ends with an exception when one of its sockets closes. */
    private void start(Callable<Long> task) {
        var _ = threads.submit(task);
    }

    private static long copy(Socket from, Socket to) throws IOException {
        try (to) {
            return from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
