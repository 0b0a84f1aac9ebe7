package io.clusterjar.runtime.real;

import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.tcp.Poller;
import io.clusterjar.net.tcp.TcpConnection;
import io.clusterjar.net.virtual.Lane;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import org.jspecify.annotations.Nullable;

/**
 * An outgoing socket connection in progress, with its timeout and the data written so far. Confined to the node's loop.
 */
final class Dial {
    /** A slower failure counts as a timeout. Operating systems wait at least 20 s for an answer. */
    private static final long LONGEST_REFUSAL_NS = 10_000_000_000L;

    private final ByteArrayOutputStream early = new ByteArrayOutputStream(0);
    private final Lane.Deadline deadline;
    private long beganNs;

    /** Starts the connect timeout, in base time. */
    Dial(Lane lane, long patienceNs, Runnable timedOut) {
        deadline = lane.schedule(lane.nowNs() + patienceNs, timedOut);
    }

    void write(byte[] bytes, int offset, int length) {
        early.write(bytes, offset, length);
    }

    int queuedBytes() {
        return early.size();
    }

    /** Opens the socket and queues the buffered data. Returns null if the connect fails immediately. */
    @Nullable
    TcpConnection begin(Poller poller, Address to, TcpConnection.Listener listener) {
        InetSocketAddress target = new InetSocketAddress(to.host(), to.port());
        beganNs = System.nanoTime();
        try {
            TcpConnection connection = TcpConnection.connect(poller, target, listener);
            connection.write(early.toByteArray(), 0, early.size());
            early.reset();
            return connection;
        } catch (IOException | UnresolvedAddressException | UnsupportedAddressTypeException e) {
            return null; // includes an IPv6 target on a machine without IPv6
        }
    }

    /** Classifies a failure by its duration, because the exception's message is localised. */
    CloseCause causeOfFailure() {
        return System.nanoTime() - beganNs > LONGEST_REFUSAL_NS ? CloseCause.TIMED_OUT : CloseCause.REFUSED;
    }

    void stop() {
        deadline.cancel();
    }
}
