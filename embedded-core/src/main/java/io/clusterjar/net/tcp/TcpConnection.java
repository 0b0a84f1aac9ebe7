package io.clusterjar.net.tcp;

import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

/**
 * A socket that never blocks: reads go to its listener, writes are kept until the kernel takes them. It asks for
 * writability only while the kernel's buffer is full.
 */
public final class TcpConnection implements Poller.Channel {
    private static final Logger LOG = LazyLogger.of(TcpConnection.class);
    /** So that one fast sender does not starve the others of a loop. */
    private static final int MAX_READS_PER_TURN = 4;

    private final Poller poller;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final Listener listener;
    private final SendQueue queue = new SendQueue();
    private boolean reading = true;
    private boolean writing = true;
    private boolean closing;
    private boolean connecting;

    /** Hears what happens. */
    public interface Listener {
        /** An outgoing connection stands. */
        default void onConnected() {}

        /** An outgoing connection could not be made. */
        default void onConnectFailed(IOException cause) {}

        /** Bytes arrived; they are valid during the call. */
        void onBytes(byte[] bytes, int lengthBytes);

        /** The other side closed, or reset; the socket is closed unless bytes are left to send. */
        void onEnd(boolean reset);

        /** All that was kept has been sent. */
        default void onDrained() {}

        /** The socket is gone. */
        default void onGone() {}
    }

    private TcpConnection(Poller poller, SocketChannel channel, boolean connecting, Listener listener)
            throws IOException {
        this.poller = poller;
        this.channel = channel;
        this.connecting = connecting;
        this.listener = listener;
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

    /** Takes over a connection that was accepted. */
    public static TcpConnection accepted(Poller poller, SocketChannel channel, Listener listener) throws IOException {
        return new TcpConnection(poller, channel, false, listener);
    }

    /** Begins to connect. */
    public static TcpConnection connect(Poller poller, InetSocketAddress to, Listener listener) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.configureBlocking(false);
            channel.connect(to);
            return outgoing(poller, channel, listener);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Takes over an outgoing channel whose connect is pending or already complete. */
    static TcpConnection outgoing(Poller poller, SocketChannel channel, Listener listener) throws IOException {
        return new TcpConnection(poller, channel, true, listener);
    }

    /**
     * Lets the kernel ask the other side, when it has been silent, whether it is still there, and end the connection when
     * nothing answers. Where it can't be told the times it has its own, which are hours.
     *
     * @param idleMs silence before it is asked; 0: never
     * @param intervalMs time between two questions
     * @param probes questions without an answer after which the connection ends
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
        } catch (IOException e) { // longer than this kernel counts, or the other side was faster
            LOG.log(Level.DEBUG, listener + ": cannot set the TCP keepalive time to " + idleMs + "ms", e);
        }
    }

    private static int seconds(long ms) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(1, ms / 1000));
    }

    /** Not every JDK has these; they are found by name, for their class is in a module that may be missing. */
    @SuppressWarnings("unchecked") // its type is looked at
    private void keepAliveOption(String name, int value) throws IOException {
        for (SocketOption<?> option : channel.supportedOptions()) {
            if (option.name().equals(name) && option.type() == Integer.class) {
                channel.setOption((SocketOption<Integer>) option, value);
            }
        }
    }

    /** Resets a connection that nobody takes over. */
    public static void refuse(SocketChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        channel.close();
    }

    /** The address of the other side. */
    public InetSocketAddress remote() throws IOException {
        return (InetSocketAddress) channel.getRemoteAddress();
    }

    /** The address of this side. */
    public InetSocketAddress local() throws IOException {
        return (InetSocketAddress) channel.getLocalAddress();
    }

    /** Whether the socket exists. */
    public boolean isOpen() {
        return channel.isOpen();
    }

    /** Keeps a copy of bytes until {@link #flush}. */
    public void write(byte[] bytes, int offset, int length) {
        queue.add(bytes, offset, length);
    }

    /** {@link #write} for the first {@code length} bytes of an array that is this connection's from now on. */
    public void take(byte[] bytes, int length) {
        queue.take(bytes, length);
    }

    /** Lets go what was used to keep bytes, if there are none. */
    public void shrink() {
        queue.shrink();
    }

    /** Bytes kept. */
    public long pendingBytes() {
        return queue.sizeBytes();
    }

    /** Gives the kernel what it takes. */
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
                if (written < offered) {
                    Poller.interest(key, SelectionKey.OP_WRITE, true);
                    return;
                }
            }
        } catch (IOException e) {
            // What reading tells of the other side comes first; a broken pipe is told as a reset.
            fail();
            return;
        }
        boolean waited = (key.interestOps() & SelectionKey.OP_WRITE) != 0;
        if (closing) {
            close();
            return;
        }
        if (waited) {
            Poller.interest(key, SelectionKey.OP_WRITE, false);
            listener.onDrained();
        }
    }

    /** Reads only while {@code reads}, writes only while {@code writes}. */
    public void serve(boolean reads, boolean writes) {
        reading = reads;
        writing = writes;
        if (closing && writes && queue.isEmpty()) {
            close();
        } else if (!connecting && key.isValid()) {
            Poller.interest(key, SelectionKey.OP_READ, reads && !closing);
            if (!writes) {
                Poller.interest(key, SelectionKey.OP_WRITE, false);
            } else if (!queue.isEmpty()) {
                Poller.interest(key, SelectionKey.OP_WRITE, true);
            }
        }
    }

    /** Closes once all is sent; nothing more is read. */
    public void closeWhenSent() {
        closing = true;
        if (queue.isEmpty() && writing) {
            close();
        } else if (key.isValid()) {
            Poller.interest(key, SelectionKey.OP_READ, false);
            flush();
        }
    }

    /** Closes at once; what is kept is lost. */
    public void close() {
        if (!channel.isOpen()) {
            return;
        }
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot close a connection: " + e.getMessage(), e);
        } finally {
            listener.onGone();
        }
    }

    /** Closes at once with a reset. */
    public void reset() {
        if (channel.isOpen()) {
            try {
                channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            } catch (IOException e) {
                // The other side was faster: closing is all that is left to do.
                assert !channel.isConnected() || e.getMessage() != null;
            }
            close();
        }
    }

    private void fail() {
        boolean heard = closing;
        close();
        if (!heard) {
            listener.onEnd(true);
        }
    }

    /** What this socket needs of memory cannot be had: it is this one that ends. */
    @Override
    public void onReady(SelectionKey ready) {
        try {
            serveReady(ready);
        } catch (OutOfMemoryError e) {
            poller.memory().await();
            fail();
            Warnings.log(
                    LOG, Level.WARNING, "", listener, ": out of memory reading a request; closed the connection", e);
        }
    }

    private void serveReady(SelectionKey ready) {
        if (connecting) {
            finishConnect();
            return;
        }
        int operations = ready.readyOps();
        if ((operations & SelectionKey.OP_WRITE) != 0) {
            flush();
        }
        if ((operations & SelectionKey.OP_READ) != 0 && reading && !closing) {
            read();
        }
    }

    private void finishConnect() {
        try {
            if (!channel.finishConnect()) {
                return;
            }
        } catch (IOException e) {
            close();
            listener.onConnectFailed(e);
            return;
        }
        connecting = false;
        key.interestOps(reading ? SelectionKey.OP_READ : 0);
        listener.onConnected();
        flush();
    }

    private void read() {
        for (int i = 0; i < MAX_READS_PER_TURN && reading && !closing && channel.isOpen(); i++) {
            ByteBuffer in = poller.readBuffer();
            in.clear();
            int length;
            try {
                length = channel.read(in);
            } catch (IOException e) {
                fail();
                return;
            }
            if (length < 0 && i > 0) {
                return; // what came before it is answered first: the end is there in the next turn as well
            }
            if (length < 0) {
                Poller.interest(key, SelectionKey.OP_READ, false);
                listener.onEnd(false);
                return;
            }
            if (length > 0) {
                byte[] bytes = poller.readBytes();
                in.flip();
                in.get(bytes, 0, length);
                listener.onBytes(bytes, length);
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
