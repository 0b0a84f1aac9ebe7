package io.clusterjar.agent.internal.net;

import io.clusterjar.runtime.simthread.VirtualConnection;
import io.clusterjar.runtime.simthread.VirtualSocketImpl;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.channels.Channels;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** The {@link Socket} view of a channel. It takes its state from the channel, and shares the connection's options. */
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // only one simulated thread runs at a time
final class SocketAdaptor extends Socket {
    private final VirtualSocketChannel channel;
    private final VirtualConnection connection;
    private final VirtualSocketImpl impl;

    private SocketAdaptor(VirtualSocketChannel channel, VirtualConnection connection, VirtualSocketImpl impl)
            throws SocketException {
        super(impl);
        this.channel = channel;
        this.connection = connection;
        this.impl = impl;
    }

    static SocketAdaptor of(VirtualSocketChannel channel, VirtualConnection connection) {
        try {
            return new SocketAdaptor(channel, connection, new VirtualSocketImpl(connection));
        } catch (SocketException e) {
            throw new IllegalStateException("Cannot create a simulated socket", e);
        }
    }

    @Override
    public SocketChannel getChannel() {
        return channel;
    }

    @Override
    public void bind(@Nullable SocketAddress local) throws IOException {
        channel.bind(local);
    }

    @Override
    public void connect(SocketAddress remote, int timeoutMs) throws IOException {
        if (timeoutMs < 0) {
            throw new IllegalArgumentException("connect: timeout can't be negative");
        }
        requireBlocking();
        channel.connect(remote, timeoutMs);
    }

    @Override
    public InputStream getInputStream() throws IOException {
        requireConnected();
        return new FilterInputStream(impl.getInputStream()) { // unlike the channel, it applies SO_TIMEOUT
            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        requireConnected();
        return Channels.newOutputStream(channel);
    }

    private void requireConnected() throws SocketException {
        if (!channel.isConnected()) {
            throw new SocketException(isClosed() ? "Socket is closed" : "Socket is not connected");
        }
        requireBlocking();
    }

    private void requireBlocking() {
        if (!channel.isBlocking()) {
            throw new IllegalBlockingModeException();
        }
    }

    @Override
    public @Nullable InetSocketAddress getRemoteSocketAddress() {
        return channel.connectedAddress();
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        InetSocketAddress remote = getRemoteSocketAddress();
        return remote == null ? null : remote.getAddress();
    }

    @Override
    public int getPort() {
        InetSocketAddress remote = getRemoteSocketAddress();
        return remote == null ? 0 : remote.getPort();
    }

    @Override
    public @Nullable SocketAddress getLocalSocketAddress() {
        return channel.localAddress();
    }

    @Override
    public int getLocalPort() {
        return isBound() ? connection.localPort() : -1;
    }

    @Override
    public boolean isBound() {
        return channel.localAddress() != null;
    }

    @Override
    public boolean isConnected() {
        return channel.connectedAddress() != null;
    }

    @Override
    public void shutdownInput() throws IOException {
        channel.shutdownInput();
    }

    @Override
    public boolean isInputShutdown() {
        return connection.isInputShutdown();
    }

    @Override
    public void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public boolean isOutputShutdown() {
        return connection.isOutputShutdown();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public String toString() {
        return channel.toString();
    }
}
