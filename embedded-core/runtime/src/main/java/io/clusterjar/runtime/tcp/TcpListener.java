package io.clusterjar.runtime.tcp;

import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A listening socket. While accepting is suspended, the kernel still completes connections into the backlog. */
public final class TcpListener implements Poller.ChannelHandler {
    private static final Logger LOG = LazyLogger.of(TcpListener.class);

    /** The default of Redis' {@code tcp-backlog}. */
    public static final int BACKLOG = 511;

    private static final int MAX_ACCEPTS_PER_ITERATION = 1000;

    private final ServerSocketChannel channel;
    private final DescriptorReserve descriptors;
    private final SelectionKey key;
    private final AcceptHandler handler;

    /** Receives accepted connections. */
    public interface AcceptHandler {
        /** Called with a new connection that is not yet registered with a selector. */
        void onAccept(SocketChannel channel) throws IOException;

        /**
         * Called when {@code accept} fails, for example for lack of file descriptors. An immediate retry would fail
         * again.
         */
        void onAcceptFailed(IOException cause);
    }

    private TcpListener(Poller poller, ServerSocketChannel channel, AcceptHandler handler) throws IOException {
        this.channel = channel;
        this.handler = handler;
        this.descriptors = poller.descriptors();
        this.key = poller.register(channel, SelectionKey.OP_ACCEPT, this);
    }

    /**
     * Binds a listening channel without registering it.
     *
     * @throws UncheckedIOException if the address cannot be bound
     */
    public static ServerSocketChannel bind(String host, int port) {
        return bind(host, port, BACKLOG);
    }

    static ServerSocketChannel bind(String host, int port, int backlog) {
        ServerSocketChannel channel = null;
        try {
            InetAddress address = InetAddress.getByName(host);
            channel = ServerSocketChannel.open(familyOf(address));
            channel.bind(new InetSocketAddress(address, port), backlog);
            return channel;
        } catch (UnsupportedOperationException e) { // an IPv6 address on a machine without IPv6
            throw cannotListen(host, port, channel, new IOException("Address family not supported", e));
        } catch (IOException e) {
            throw cannotListen(host, port, channel, e);
        }
    }

    /**
     * Returns the protocol family of a socket to be bound to {@code address}. Java's default is an IPv6 socket, which
     * turns 0.0.0.0 into the wildcard of both protocols.
     */
    public static ProtocolFamily familyOf(InetAddress address) {
        return address instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
    }

    private static UncheckedIOException cannotListen(
            String host, int port, @Nullable ServerSocketChannel channel, IOException cause) {
        closeQuietly(channel, cause);
        return new UncheckedIOException("cannot listen on " + host + ":" + port + ": " + cause.getMessage(), cause);
    }

    /** Starts accepting on a bound channel. */
    public static TcpListener open(Poller poller, ServerSocketChannel channel, AcceptHandler handler) {
        try {
            return new TcpListener(poller, channel, handler);
        } catch (IOException e) {
            closeQuietly(channel, e);
            throw new UncheckedIOException("Cannot register a listening port: " + e.getMessage(), e);
        }
    }

    public int port() {
        return channel.socket().getLocalPort();
    }

    public void setSuspended(boolean suspended) {
        Poller.setInterest(key, SelectionKey.OP_ACCEPT, !suspended);
    }

    /** Closes the listener and returns the connections from its backlog. */
    public List<SocketChannel> drainAndClose() {
        List<SocketChannel> waiting = new ArrayList<>();
        try {
            for (SocketChannel next = channel.accept(); next != null; next = channel.accept()) {
                waiting.add(next);
            }
        } catch (IOException e) {
            acceptFailed(e); // the remaining backlog is lost
        }
        close();
        return waiting;
    }

    /** Stops listening. The port is free after the next select or {@link Poller#releasePorts}. */
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot close a listening port: " + e.getMessage(), e);
        }
    }

    @Override
    public void onReady(SelectionKey ready) {
        try {
            descriptors.fill();
            for (int i = 0; i < MAX_ACCEPTS_PER_ITERATION && channel.isOpen(); i++) {
                SocketChannel accepted = channel.accept();
                if (accepted == null) {
                    return;
                }
                try {
                    handler.onAccept(accepted);
                } catch (IOException e) {
                    closeQuietly(accepted, e); // the client has already disconnected
                } catch (OutOfMemoryError e) {
                    closeQuietly(accepted, e);
                    SafeLog.log(LOG, Level.WARNING, "", handler, ": out of memory; closed a new connection", e);
                }
            }
        } catch (IOException e) {
            acceptFailed(e);
        }
    }

    private void acceptFailed(IOException cause) {
        try {
            descriptors.release();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
        handler.onAcceptFailed(cause);
    }

    private static void closeQuietly(@Nullable Channel channel, Throwable cause) {
        if (channel != null) {
            try {
                channel.close();
            } catch (IOException e) {
                cause.addSuppressed(e);
            }
        }
    }
}
