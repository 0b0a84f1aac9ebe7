package io.clusterjar.runtime.simthread;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link VirtualSocket}. Received data is buffered until it is read. Writes never block, however
 * slow the link is.
 */
final class VirtualSocketImpl extends SocketImpl {
    private static final int INITIAL_BUFFER_BYTES = 1024;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final VirtualClient client;
    private final Signal changed;
    private final Map<Integer, Object> options = new LinkedHashMap<>();
    private @Nullable Stream stream;
    private boolean open;
    private @Nullable CloseCause closeCause;
    /** True once the socket error has been reported. Like the kernel, this class reports it only once. */
    private boolean errorReported;

    private boolean closed;
    private boolean inputShut;
    private boolean outputShut;
    private byte[] buffer = new byte[INITIAL_BUFFER_BYTES];
    private int from;
    private int end;

    VirtualSocketImpl(VirtualClient client) {
        this.client = client;
        this.changed = client.threads().signal();
    }

    private final class Handler implements StreamHandler {
        @Override
        public void onOpen(Stream opened) {
            open = true;
            changed.raise();
        }

        @Override
        public void onData(Stream from, byte[] bytes, int offset, int length) {
            append(bytes, offset, length);
            changed.raise();
        }

        @Override
        public void onClose(Stream closedStream, CloseCause cause) {
            closeCause = cause;
            changed.raise();
        }
    }

    private void append(byte[] bytes, int offset, int length) {
        if (from == end) {
            from = 0;
            end = 0;
        }
        if (buffer.length - end < length) {
            int unread = end - from;
            byte[] target = unread + length <= buffer.length
                    ? buffer
                    : new byte[Math.max(Math.addExact(unread, length), buffer.length * 2)];
            System.arraycopy(buffer, from, target, 0, unread);
            buffer = target;
            from = 0;
            end = unread;
        }
        System.arraycopy(bytes, offset, buffer, end, length);
        end += length;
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
        if (target.isUnresolved()) {
            throw new UnknownHostException(target.getHostString());
        }
        address = target.getAddress();
        port = target.getPort();
        Stream current = client.connect(new Address(address.getHostAddress(), port), new Handler());
        stream = current;
        localport = current.local().port();
        keepAlive();
        long untilNs = untilNs(timeoutMs);
        while (!open && closeCause == null && !closed) {
            if (!changed.await(untilNs)) {
                current.reset();
                throw new SocketTimeoutException("Connect timed out");
            }
        }
        if (closed) {
            throw new SocketException("Socket closed");
        }
        if (closeCause == CloseCause.TIMED_OUT) {
            throw new ConnectException("Connection timed out");
        }
        if (!open) {
            throw new ConnectException("Connection refused");
        }
    }

    private long untilNs(long timeoutMs) {
        return timeoutMs == 0 ? SimThread.NEVER : client.nowNs() + timeoutMs * NANOS_PER_MILLI;
    }

    @Override
    protected void close() {
        if (!closed) {
            closed = true;
            Stream current = stream;
            if (current != null && Integer.valueOf(0).equals(options.get(SO_LINGER))) {
                current.reset(); // Jedis sets this option; unacknowledged data is not retransmitted
            } else if (current != null) {
                current.close();
            }
            changed.raise();
        }
    }

    @Override
    protected void shutdownInput() {
        inputShut = true;
        changed.raise();
    }

    @Override
    protected void shutdownOutput() throws IOException {
        // The virtual network has no half-close, so inbound data in flight is lost.
        outputShut = true;
        connected().close();
        closeCause = closeCause == null ? CloseCause.END_OF_STREAM : closeCause;
        changed.raise();
    }

    private Stream connected() throws SocketException {
        if (closed) {
            throw new SocketException("Socket closed");
        }
        Stream current = stream;
        if (current == null) {
            throw new SocketException("Socket is not connected");
        }
        return current;
    }

    // ---- I/O

    private int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        connected();
        if (length == 0) {
            return 0;
        }
        Object soTimeout = options.get(SO_TIMEOUT);
        long untilNs = untilNs(soTimeout instanceof Integer ms ? ms : 0);
        while (from == end) {
            if (closed) {
                throw new SocketException("Socket closed");
            }
            if (inputShut || closeCause == CloseCause.END_OF_STREAM) {
                return -1;
            }
            if (closeCause != null) {
                if (closeCause != CloseCause.RESET && errorReported) {
                    return -1;
                }
                errorReported = true;
                throw new SocketException(text(closeCause));
            }
            if (!changed.await(untilNs)) {
                throw new SocketTimeoutException("Read timed out");
            }
        }
        int count = Math.min(length, end - from);
        System.arraycopy(buffer, from, into, offset, count);
        from += count;
        return count;
    }

    private void write(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        Stream current = connected();
        if (outputShut) {
            throw new SocketException("Socket output is shutdown");
        }
        if (closeCause != null) {
            boolean first = !errorReported;
            errorReported = true;
            if (first && closeCause == CloseCause.END_OF_STREAM) {
                return; // the first write after the peer's close succeeds, as in TCP
            }
            throw new SocketException(first ? text(closeCause) : "Broken pipe");
        }
        current.write(bytes, offset, length);
    }

    private static String text(CloseCause cause) {
        return cause == CloseCause.RESET ? "Connection reset" : "Connection timed out";
    }

    @Override
    protected int available() throws IOException {
        connected();
        return end - from;
    }

    @Override
    protected InputStream getInputStream() {
        return new InputStream() {
            private final byte[] one = new byte[1];

            @Override
            public int read() throws IOException {
                return VirtualSocketImpl.this.read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return VirtualSocketImpl.this.read(into, offset, length);
            }

            @Override
            public int available() throws IOException {
                return VirtualSocketImpl.this.available();
            }

            @Override
            public void close() {
                VirtualSocketImpl.this.close();
            }
        };
    }

    @Override
    protected OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                VirtualSocketImpl.this.write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                VirtualSocketImpl.this.write(bytes, offset, length);
            }

            @Override
            public void close() {
                VirtualSocketImpl.this.close();
            }
        };
    }

    // ---- options: only SO_TIMEOUT, SO_KEEPALIVE and SO_LINGER have an effect

    @Override
    public void setOption(int option, Object value) {
        options.put(option, value);
        if (option == SO_KEEPALIVE) {
            keepAlive();
        }
    }

    private void keepAlive() {
        Stream current = stream;
        if (current == null) {
            return;
        }
        if (Boolean.TRUE.equals(options.get(SO_KEEPALIVE))) {
            current.keepAlive(0);
        } else {
            current.keepAlive(0, 0, 0);
        }
    }

    @Override
    public Object getOption(int option) {
        Object value = options.get(option);
        if (value != null) {
            return value;
        }
        return switch (option) {
            case SO_TIMEOUT -> 0;
            case SO_SNDBUF, SO_RCVBUF -> 64 * 1024;
            case SO_LINGER -> -1;
            case IP_TOS -> 0;
            case SO_BINDADDR -> InetAddress.getLoopbackAddress();
            default -> false;
        };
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
