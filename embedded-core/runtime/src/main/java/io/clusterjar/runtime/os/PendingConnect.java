package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.time.Timers;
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
    private final NetworkLoop loop;
    private Timers.@Nullable Timer nextPoll;

    /** The host to connect to, or null if its name does not resolve. */
    private @Nullable String host;

    private long startNs;

    /** Starts the connect timeout, in base time. */
    PendingConnect(NetworkLoop loop, long timeoutNs, Runnable onTimeout) {
        this.loop = loop;
        deadline = loop.schedule(loop.nowNs() + timeoutNs, onTimeout);
    }

    void write(byte[] bytes, int offset, int length) {
        buffered.write(bytes, offset, length);
    }

    int queuedBytes() {
        return buffered.size();
    }

    /**
     * Chooses the host for {@link #connect}. Returns false, and calls {@code retry} later, while its name is looked up.
     *
     * @param names null to let {@link #connect} block for the look-up
     */
    boolean resolve(@Nullable NameResolver names, String name, Runnable retry) {
        if (names == null) {
            host = name;
            return true;
        }
        Timers.cancel(nextPoll);
        NameResolver.Answer answer = names.resolve(name);
        if (answer.isPending()) {
            nextPoll = loop.schedule(loop.nowNs() + NameResolver.POLL_MS * 1_000_000, retry);
            return false;
        }
        host = answer.addresses().isEmpty() ? null : answer.addresses().getFirst();
        return true;
    }

    /** Opens the socket and queues the buffered data. Returns null if the connect fails immediately. */
    @Nullable
    TcpConnection connect(SocketOwner owner, int port, TcpConnection.Handler handler) {
        if (host == null) {
            return null;
        }
        InetSocketAddress target = new InetSocketAddress(host, port);
        startNs = System.nanoTime();
        try {
            TcpConnection connection = TcpConnection.connect(owner.poller(), owner.sourceAddress(), target, handler);
            connection.write(buffered.toByteArray(), 0, buffered.size());
            buffered.reset();
            return connection;
        } catch (IOException | UnresolvedAddressException | UnsupportedAddressTypeException _) {
            return null; // includes an IPv6 target on a machine without IPv6
        }
    }

    /** Classifies a failure by its duration, because the exception's message is localised. */
    CloseCause causeOfFailure() {
        return System.nanoTime() - startNs > MAX_REFUSAL_NS ? CloseCause.TIMED_OUT : CloseCause.REFUSED;
    }

    void cancelTimeout() {
        deadline.cancel();
        Timers.cancel(nextPoll);
    }
}
