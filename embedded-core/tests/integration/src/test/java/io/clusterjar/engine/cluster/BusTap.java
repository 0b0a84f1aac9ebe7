package io.clusterjar.engine.cluster;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A TCP proxy that records all packets on a node's cluster bus port. The node announces the proxy's port as its bus
 * port. The proxy can delay the packets to the node.
 */
final class BusTap implements AutoCloseable {
    private final ServerSocket listener;
    private final List<byte[]> packets = new CopyOnWriteArrayList<>();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final long latencyMs;
    private final ScheduledExecutorService delayed = Executors.newSingleThreadScheduledExecutor();
    private volatile int target;

    BusTap() throws IOException {
        this(0);
    }

    BusTap(long latencyMs) throws IOException {
        this.latencyMs = latencyMs;
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Sets the node's real bus port. */
    void forwardTo(int busPort) {
        target = busPort;
    }

    List<byte[]> packets() {
        return packets;
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "bus-tap");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                Socket inbound = listener.accept();
                sockets.add(inbound);
                try {
                    Socket outbound = new Socket(InetAddress.getLoopbackAddress(), target);
                    sockets.add(outbound);
                    start(() -> relay(inbound, outbound, latencyMs));
                    start(() -> relay(outbound, inbound, 0));
                } catch (IOException e) {
                    inbound.close(); // The node is down.
                }
            }
        } catch (SocketException closed) {
            return;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void relay(Socket from, Socket to, long delayMs) {
        try (from;
                to) {
            DataInputStream in = new DataInputStream(from.getInputStream());
            OutputStream out = to.getOutputStream();
            while (true) {
                byte[] head = new byte[8];
                in.readFully(head);
                int length = (head[4] & 0xff) << 24 | (head[5] & 0xff) << 16 | (head[6] & 0xff) << 8 | head[7] & 0xff;
                byte[] packet = new byte[length];
                System.arraycopy(head, 0, packet, 0, head.length);
                in.readFully(packet, head.length, length - head.length);
                packets.add(packet);
                if (delayMs == 0) {
                    out.write(packet);
                } else {
                    Future<?> _ = delayed.schedule(() -> writeIfOpen(out, packet), delayMs, TimeUnit.MILLISECONDS);
                }
            }
        } catch (EOFException | SocketException | RejectedExecutionException ended) {
            return;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void writeIfOpen(OutputStream out, byte[] packet) {
        try {
            out.write(packet);
        } catch (IOException closed) {
            return; // A packet in flight is lost with its link.
        }
    }

    @Override
    public void close() throws IOException {
        delayed.shutdownNow();
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
