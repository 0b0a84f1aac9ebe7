package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.runtime.tcp.Poller;
import io.clusterjar.runtime.tcp.TcpConnection;
import io.clusterjar.runtime.virtualnet.NetworkLoop;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import org.jspecify.annotations.Nullable;

/**
 * An outgoing socket connection in progress, with its timeout and the data written so far. Confined to the node's loop.
 */
final class PendingConnect {
    /** A slower failure counts as a timeout. Operating systems wait at least 20 s for an answer. */
    private static final long MAX_REFUSAL_NS = 10_000_000_000L;

    private final ByteArrayOutputStream buffered = new ByteArrayOutputStream(0);
    private final Timers.Timer deadline;
    private long startNs;

    /** Starts the connect timeout, in base time. */
    PendingConnect(NetworkLoop loop, long timeoutNs, Runnable onTimeout) {
        deadline = loop.schedule(loop.nowNs() + timeoutNs, onTimeout);
    }

    void write(byte[] bytes, int offset, int length) {
        buffered.write(bytes, offset, length);
    }

    int queuedBytes() {
        return buffered.size();
    }

    /** Opens the socket and queues the buffered data. Returns null if the connect fails immediately. */
    @Nullable
    TcpConnection connect(Poller poller, Address to, TcpConnection.Handler handler) {
        InetSocketAddress target = new InetSocketAddress(to.host(), to.port());
        startNs = System.nanoTime();
        try {
            TcpConnection connection = TcpConnection.connect(poller, target, handler);
            connection.write(buffered.toByteArray(), 0, buffered.size());
            buffered.reset();
            return connection;
        } catch (IOException | UnresolvedAddressException | UnsupportedAddressTypeException e) {
            return null; // includes an IPv6 target on a machine without IPv6
        }
    }

    /** Classifies a failure by its duration, because the exception's message is localised. */
    CloseCause causeOfFailure() {
        return System.nanoTime() - startNs > MAX_REFUSAL_NS ? CloseCause.TIMED_OUT : CloseCause.REFUSED;
    }

    void cancelTimeout() {
        deadline.cancel();
    }
}
