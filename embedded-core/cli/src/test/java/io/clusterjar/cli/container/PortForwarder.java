package io.clusterjar.cli.container;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Forwards ports of one address to the same ports of 127.0.0.1, as Testcontainers does for a container. */
final class PortForwarder {
    private static final int BACKLOG = 50;

    private PortForwarder() {}

    /** Takes the address, followed by the ports. */
    public static void main(String[] args) throws IOException {
        for (int i = 1; i < args.length; i++) {
            ServerSocket listener =
                    new ServerSocket(Integer.parseInt(args[i]), BACKLOG, InetAddress.getByName(args[0]));
            new Thread(() -> accept(listener)).start();
        }
    }

    private static void accept(ServerSocket listener) {
        try {
            while (true) {
                Socket client = listener.accept();
                new Thread(() -> forward(client)).start();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void forward(Socket client) {
        try (client;
                Socket server = new Socket("127.0.0.1", client.getLocalPort())) {
            new Thread(() -> copy(client, server)).start();
            copy(server, client);
        } catch (IOException e) {
            System.out.println("port " + client.getLocalPort() + ": " + e);
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            System.out.println(from + ": " + e);
        }
    }
}
