package io.clusterjar.runtime.tcp;

import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking socket. Received data goes to its handler, and written data is queued until the kernel accepts it. It
 * registers for {@code OP_WRITE} only while the kernel's send buffer is full.
 */
public final class TcpConnection implements Poller.ChannelHandler {
    private static final Logger LOG = LazyLogger.of(TcpConnection.class);
    /** Prevents one fast sender from starving the other connections of the loop. */
    private static final int MAX_READS_PER_ITERATION = 4;

    private final Poller poller;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final Handler handler;
    private final SendQueue queue = new SendQueue();
    private boolean reading = true;
    private boolean writing = true;
    private boolean closing;
    private boolean connecting;
    /** True once {@link #close} has run. The channel does not show that: the JDK closes it when a connect fails. */
    private boolean closed;
    /** Null unless the peer is a client. */
    private @Nullable HeldInput held;
    /** How long the data that the handler is receiving was held. */
    private long heldNs;

    /** Receives the events of a connection. */
    public interface Handler {
        default void onConnected() {}

        default void onConnectFailed(IOException cause) {}

        /** Called with received bytes, which are valid only during the call. */
        void onBytes(byte[] bytes, int lengthBytes);

        /** Called when the peer closes or resets the connection. After a reset, the socket is already closed. */
        void onEnd(boolean reset);

        /** Called when data that had backed up has all been sent. */
        default void onDrained() {}

        /** Called for written data that was sent after the peer had closed, or never. */
        default void onUndelivered(long lengthBytes) {}

        /** Called after the socket has been closed. */
        default void onClosed() {}
    }

    private TcpConnection(Poller poller, SocketChannel channel, boolean connecting, Handler handler)
            throws IOException {
        this.poller = poller;
        this.channel = channel;
        this.connecting = connecting;
        this.handler = handler;
        if (isTcp()) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        }
        // A connect that completed at once never becomes ready for OP_CONNECT, but its socket is writable.
        int connectOperation = channel.isConnected() ? SelectionKey.OP_WRITE : SelectionKey.OP_CONNECT;
        this.key = poller.register(channel, connecting ? connectOperation : SelectionKey.OP_READ, this);
    }

    /** Returns false for a Unix domain socket, which has no TCP options. */
    private boolean isTcp() {
        return channel.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY);
    }

    public static TcpConnection accepted(Poller poller, SocketChannel channel, Handler handler) throws IOException {
        return new TcpConnection(poller, channel, false, handler);
    }

    /** Starts connecting, from the local address {@code from} if that is possible. */
    public static TcpConnection connect(
            Poller poller, @Nullable InetAddress from, InetSocketAddress to, Handler handler) throws IOException {
        SocketChannel channel = SourceSockets.open(from, to);
        try {
            channel.configureBlocking(false);
            channel.connect(to);
            return outgoing(poller, channel, handler);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Takes over an outgoing channel whose connect is pending or already complete. */
    static TcpConnection outgoing(Poller poller, SocketChannel channel, Handler handler) throws IOException {
        return new TcpConnection(poller, channel, true, handler);
    }

    /**
     * Configures TCP keepalive in the kernel. If the platform lacks the timing options, its defaults of hours apply.
     *
     * @param idleMs idle time before the first probe, or 0 to disable keepalive
     */
    public void keepAlive(long idleMs, long intervalMs, int probes) {
        if (!isTcp()) {
            return;
        }
        try {
            channel.setOption(StandardSocketOptions.SO_KEEPALIVE, idleMs > 0);
            if (idleMs > 0) {
                keepAliveOption("TCP_KEEPIDLE", seconds(idleMs));
                keepAliveOption("TCP_KEEPINTERVAL", seconds(intervalMs));
                keepAliveOption("TCP_KEEPCOUNT", probes);
            }
        } catch (IOException e) { // the value exceeds the kernel's limit, or the peer has already closed
            LOG.log(Level.DEBUG, handler + ": cannot set the TCP keepalive time to " + idleMs + "ms", e);
        }
    }

    private static int seconds(long ms) {
        return Math.clamp(ms / 1000, 1, Integer.MAX_VALUE);
    }

    /** Sets an extended option, if supported. Looks it up by name because the {@code jdk.net} module may be absent. */
    @SuppressWarnings("unchecked") // the option's type is checked
    private void keepAliveOption(String name, int value) throws IOException {
        for (SocketOption<?> option : channel.supportedOptions()) {
            if (option.name().equals(name) && option.type() == Integer.class) {
                channel.setOption((SocketOption<Integer>) option, value);
            }
        }
    }

    /** Resets an accepted connection that will not be served. */
    public static void refuse(SocketChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        channel.close();
    }

    /**
     * Keeps receiving while reading is disabled, to learn when data arrives and when the peer closes. The handler gets
     * neither before reading is enabled and {@link #deliverHeld} is called.
     */
    public void holdInput(LongSupplier clockNs) {
        held = new HeldInput(clockNs);
    }

    public boolean hasHeldInput() {
        return held != null && !held.isEmpty();
    }

    /** Returns how long the data that the handler is receiving was held, or 0. */
    public long heldNs() {
        return heldNs;
    }

    /** Returns the time since the connection ended, or -1. Requires {@link #holdInput}. */
    public long sinceEndNs() {
        return held == null ? -1 : held.sinceEndNs();
    }

    public InetSocketAddress local() throws IOException {
        return (InetSocketAddress) channel.getLocalAddress();
    }

    /** Queues a copy of the bytes until {@link #flush}. */
    public void write(byte[] bytes, int offset, int length) {
        queue.add(bytes, offset, length);
    }

    /** Like {@link #write}, but takes ownership of the array. */
    public void writeOwned(byte[] bytes, int length) {
        queue.addOwned(bytes, length);
    }

    /** Shrinks the send queue if it is empty. */
    public void shrink() {
        queue.shrink();
    }

    public long pendingBytes() {
        return queue.sizeBytes();
    }

    /** Writes as much queued data as the kernel accepts. */
    public void flush() {
        if (!writing || connecting || !channel.isOpen()) {
            return;
        }
        try {
            while (!queue.isEmpty()) {
                ByteBuffer out = poller.writeBuffer();
                queue.copyTo(out.clear());
                out.flip();
                int offered = out.remaining();
                int written = channel.write(out);
                queue.remove(written);
                if (held != null && held.hasEnded()) {
                    handler.onUndelivered(written);
                }
                if (written < offered) {
                    Poller.setInterest(key, SelectionKey.OP_WRITE, true);
                    return;
                }
            }
        } catch (IOException _) {
            // A broken pipe is reported as a reset.
            fail();
            return;
        }
        boolean waited = (key.interestOps() & SelectionKey.OP_WRITE) != 0;
        if (closing) {
            close();
            return;
        }
        if (waited) {
            Poller.setInterest(key, SelectionKey.OP_WRITE, false);
            handler.onDrained();
        }
    }

    /** Enables or disables reading and writing. */
    public void setEnabled(boolean reads, boolean writes) {
        reading = reads;
        writing = writes;
        if (closing && writes && queue.isEmpty()) {
            close();
        } else if (!connecting && key.isValid()) {
            Poller.setInterest(key, SelectionKey.OP_READ, (reads || held != null && held.roomBytes() > 0) && !closing);
            if (!writes) {
                Poller.setInterest(key, SelectionKey.OP_WRITE, false);
            } else if (!queue.isEmpty()) {
                Poller.setInterest(key, SelectionKey.OP_WRITE, true);
            }
        }
    }

    /** Stops reading, and closes once the queued data has been sent. */
    public void closeWhenSent() {
        closing = true;
        if (queue.isEmpty() && writing) {
            close();
        } else if (key.isValid()) {
            Poller.setInterest(key, SelectionKey.OP_READ, false);
            flush();
        }
    }

    /** Closes immediately and discards queued data. */
    public void close() {
        if (closed) {
            return;
        }
        if (hasHeldInput()) {
            disableLinger(); // the kernel resets a connection that is closed with unread data
        }
        noteEnd();
        handler.onUndelivered(queue.sizeBytes());
        closed = true;
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot close a connection: " + e.getMessage(), e);
        } finally {
            handler.onClosed();
        }
    }

    /** Closes immediately with a TCP reset. */
    public void reset() {
        if (channel.isOpen()) {
            disableLinger();
            close();
        }
    }

    private void disableLinger() {
        try {
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        } catch (IOException e) {
            // The peer has already closed, so a normal close is enough.
            assert !channel.isConnected() || e.getMessage() != null;
        }
    }

    private void noteEnd() {
        if (held != null) {
            held.end();
        }
    }

    private void fail() {
        boolean wasClosing = closing;
        close();
        if (!wasClosing) {
            handler.onEnd(true);
        }
    }

    /** Handles I/O. An {@code OutOfMemoryError} closes only this connection. */
    @Override
    public void onReady(SelectionKey ready) {
        try {
            handleReady(ready);
        } catch (OutOfMemoryError e) {
            onOutOfMemory(e);
        }
    }

    private void onOutOfMemory(OutOfMemoryError error) {
        poller.memory().await();
        fail();
        SafeLog.log(LOG, Level.WARNING, "", handler, ": out of memory reading a request; closed the connection", error);
    }

    private void handleReady(SelectionKey ready) {
        if (connecting) {
            finishConnect();
            return;
        }
        int operations = ready.readyOps();
        if ((operations & SelectionKey.OP_WRITE) != 0) {
            flush();
        }
        if ((operations & SelectionKey.OP_READ) == 0 || closing || !channel.isOpen()) {
            return;
        }
        if (reading && hasHeldInput()) {
            deliverHeld(); // replies first, as in read()
        } else if (reading) {
            read();
        } else if (held != null) {
            hold(held);
        }
    }

    /** Reads once without notifying the handler. Returns true if there may be more to read. */
    private boolean hold(HeldInput input) {
        int length = 0;
        ByteBuffer in = poller.readBuffer().clear();
        try {
            length = channel.read(in.limit(Math.min(in.capacity(), input.roomBytes())));
            if (length < 0) {
                input.end();
            } else if (length > 0) {
                byte[] bytes = new byte[length];
                in.flip().get(bytes);
                input.add(bytes);
            }
        } catch (IOException reset) {
            input.end(); // the next read fails or ends too, and reports that
        }
        Poller.setInterest(key, SelectionKey.OP_READ, reading || input.roomBytes() > 0);
        return length > 0;
    }

    /** Passes the held data to the handler while reading is enabled. */
    public void deliverHeld() {
        try {
            boolean more = hasHeldInput() && !closing && channel.isOpen();
            while (more && held != null) {
                more = hold(held); // the peer may have closed since the last poll
            }
            while (held != null && reading && !closing && channel.isOpen()) {
                HeldInput.Arrival arrival = held.poll();
                if (arrival == null) {
                    return;
                }
                heldNs = held.sinceNs(arrival.atNs());
                handler.onBytes(arrival.bytes(), arrival.bytes().length);
            }
        } catch (OutOfMemoryError e) {
            onOutOfMemory(e);
        } finally {
            heldNs = 0;
        }
    }

    private void finishConnect() {
        try {
            if (!channel.finishConnect()) {
                return;
            }
        } catch (IOException e) {
            close();
            handler.onConnectFailed(e);
            return;
        }
        connecting = false;
        key.interestOps(reading ? SelectionKey.OP_READ : 0);
        handler.onConnected();
        flush();
    }

    private void read() {
        for (int i = 0; i < MAX_READS_PER_ITERATION && reading && !closing && channel.isOpen(); i++) {
            ByteBuffer in = poller.readBuffer();
            in.clear();
            int length;
            try {
                length = channel.read(in);
            } catch (IOException _) {
                fail();
                return;
            }
            if (length < 0 && i > 0) {
                return; // reply to the data first; the next iteration reads the end of stream again
            }
            if (length < 0) {
                Poller.setInterest(key, SelectionKey.OP_READ, false);
                noteEnd();
                handler.onEnd(false);
                return;
            }
            if (length > 0) {
                byte[] bytes = poller.readBytes();
                in.flip();
                in.get(bytes, 0, length);
                handler.onBytes(bytes, length);
            }
            if (length < in.capacity()) {
                return;
            }
        }
    }

    @Override
    public String toString() {
        return channel + " with " + pendingBytes() + " pending bytes";
    }
}
