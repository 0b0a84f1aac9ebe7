package io.clusterjar.runtime.simthread;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;

/** A blocking socket on a {@link VirtualConnection}. Used only by the thread that has control. */
public final class VirtualSocketImpl extends SocketImpl {
    private final VirtualConnection connection;
    private int readTimeoutMs;
    private boolean urgentDataInline;

    public VirtualSocketImpl(VirtualConnection connection) {
        this.connection = connection;
    }

    // ---- lifecycle

    @Override
    protected void create(boolean isStream) {
        // The stream is created by connect.
    }

    @Override
    protected void connect(String host, int toPort) throws IOException {
        connect(new InetSocketAddress(host, toPort), 0);
    }

    @Override
    protected void connect(InetAddress toAddress, int toPort) throws IOException {
        connect(new InetSocketAddress(toAddress, toPort), 0);
    }

    @Override
    protected void connect(SocketAddress to, int timeoutMs) throws IOException {
        InetSocketAddress target = (InetSocketAddress) to;
        connection.startConnect(target);
        address = target.getAddress();
        port = target.getPort();
        localport = connection.localPort();
        try {
            connection.awaitConnect(timeoutMs);
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (InterruptedIOException e) {
            throw new SocketException("Closed by interrupt", e);
        }
    }

    /** Takes the oldest pending connection of a listener. */
    public void acceptFrom(VirtualListener listener) {
        listener.accept(connection);
        InetSocketAddress peer = Objects.requireNonNull(connection.remote());
        address = peer.getAddress();
        port = peer.getPort();
        localport = connection.localPort();
    }

    @Override
    protected void close() {
        connection.close();
    }

    @Override
    protected void shutdownInput() {
        connection.shutdownInput();
    }

    @Override
    protected void shutdownOutput() throws IOException {
        connection.shutdownOutput();
    }

    // ---- I/O

    @Override
    protected int available() throws IOException {
        return connection.available();
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            private final byte[] one = new byte[1];

            @Override
            public int read() throws IOException {
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                Objects.checkFromIndexSize(offset, length, into.length);
                if (length == 0) {
                    return 0;
                }
                connection.awaitReadable(readTimeoutMs);
                return connection.read(ByteBuffer.wrap(into, offset, length));
            }

            @Override
            public int available() throws IOException {
                return connection.available();
            }

            @Override
            public void close() {
                connection.close();
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                connection.write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                Objects.checkFromIndexSize(offset, length, bytes.length);
                connection.write(bytes, offset, length);
            }

            @Override
            public void close() {
                connection.close();
            }
        };
    }

    // ---- options

    @Override
    public void setOption(int option, Object value) throws SocketException {
        switch (option) {
            case SO_TIMEOUT -> readTimeoutMs = (Integer) value;
            case SO_OOBINLINE -> urgentDataInline = (Boolean) value;
            case SO_LINGER -> connection.options().set(standard(option), value instanceof Integer ? value : -1);
            default -> connection.options().set(standard(option), value);
        }
    }

    @Override
    public Object getOption(int option) throws SocketException {
        return switch (option) {
            case SO_TIMEOUT -> readTimeoutMs;
            case SO_OOBINLINE -> urgentDataInline;
            case SO_BINDADDR -> connection.localAddress();
            default -> connection.options().get(standard(option));
        };
    }

    private static SocketOption<?> standard(int option) throws SocketException {
        return switch (option) {
            case SO_SNDBUF -> StandardSocketOptions.SO_SNDBUF;
            case SO_RCVBUF -> StandardSocketOptions.SO_RCVBUF;
            case SO_REUSEADDR -> StandardSocketOptions.SO_REUSEADDR;
            case SO_LINGER -> StandardSocketOptions.SO_LINGER;
            case SO_KEEPALIVE -> StandardSocketOptions.SO_KEEPALIVE;
            case IP_TOS -> StandardSocketOptions.IP_TOS;
            case TCP_NODELAY -> StandardSocketOptions.TCP_NODELAY;
            default -> throw new SocketException("Unknown option " + option);
        };
    }

    @Override
    protected <T> void setOption(SocketOption<T> option, T value) {
        connection.options().set(option, value);
    }

    @Override
    protected <T> T getOption(SocketOption<T> option) {
        return connection.options().get(option);
    }

    @Override
    protected Set<SocketOption<?>> supportedOptions() {
        return ConnectionOptions.standard();
    }

    // ---- unsupported operations

    @Override
    protected void bind(InetAddress host, int atPort) {
        // The virtual network assigns the local address.
    }

    @Override
    protected void listen(int backlog) throws IOException {
        throw new SocketException("A simulated client socket cannot listen");
    }

    @Override
    protected void accept(SocketImpl accepted) throws IOException {
        throw new SocketException("A simulated client socket cannot accept connections");
    }

    @Override
    protected void sendUrgentData(int data) throws IOException {
        throw new SocketException("Urgent data not supported");
    }
}
