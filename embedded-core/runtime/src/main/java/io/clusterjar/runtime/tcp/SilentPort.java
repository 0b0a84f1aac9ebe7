package io.clusterjar.runtime.tcp;

import io.clusterjar.engine.port.net.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * A port of an unreachable machine: connection attempts get no answer. It is a listener with a minimal backlog that is
 * kept full. Linux and macOS drop further attempts; Windows refuses them.
 */
public final class SilentPort implements AutoCloseable {
    private static final int BACKLOG = 1;
    /** The kernel may queue a few more connections than the backlog allows. */
    private static final int MAX_FILLERS = 16;

    /** More than any system admits to a backlog of {@link #BACKLOG}. */
    private static final int OPEN_FILLERS = 4;

    private final ServerSocketChannel channel;
    private final List<SocketChannel> waiting;

    private SilentPort(ServerSocketChannel channel, List<SocketChannel> waiting) {
        this.channel = channel;
        this.waiting = new ArrayList<>(waiting);
    }

    /**
     * Binds a free port and fills its backlog.
     *
     * @param waiting earlier connections that must also stay unanswered; closed with this port
     * @throws UncheckedIOException if the port cannot be bound
     */
    public static SilentPort open(Address address, List<SocketChannel> waiting, TcpPlatform platform) {
        SilentPort port = new SilentPort(TcpListener.bind(address.host(), address.port(), BACKLOG), waiting);
        try {
            // Not every system can connect to a wildcard address.
            SocketAddress target = new InetSocketAddress(address.connectable().host(), address.port());
            if (platform.keepsResetConnectionsInBacklog()) {
                port.fill(target);
            } else {
                port.fillWithOpenConnections(target);
            }
            return port;
        } catch (IOException e) {
            port.close();
            throw new UncheckedIOException("Cannot drop connection attempts to " + address + ": " + e.getMessage(), e);
        }
    }

    /** Keeps the fillers open until {@link #close}, and does not wait for their handshakes. */
    private void fillWithOpenConnections(SocketAddress target) throws IOException {
        for (int i = 0; i < OPEN_FILLERS; i++) {
            SocketChannel filler = SocketChannel.open();
            waiting.add(filler);
            filler.configureBlocking(false);
            try {
                filler.connect(target);
            } catch (ConnectException _) {
                return; // the backlog is full, and this system refuses further attempts
            }
        }
    }

    /** Resets each filler at once, so that a silent port costs only one file descriptor. */
    private void fill(SocketAddress target) throws IOException {
        for (int i = 0; i < MAX_FILLERS; i++) {
            try (SocketChannel filler = SocketChannel.open()) {
                filler.configureBlocking(false);
                boolean connected = filler.connect(target) || filler.finishConnect();
                if (!connected) {
                    return; // the backlog is full, so this and all later attempts are dropped
                }
                filler.setOption(StandardSocketOptions.SO_LINGER, 0);
            } catch (ConnectException _) {
                return; // this system refuses connections when the backlog is full
            }
        }
    }

    /** Returns the listener whose backlog is full. */
    ServerSocketChannel listener() {
        return channel;
    }

    @Override
    public void close() {
        try {
            for (SocketChannel pending : waiting) {
                pending.close();
            }
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot close an unresponsive port: " + e.getMessage(), e);
        }
    }
}
