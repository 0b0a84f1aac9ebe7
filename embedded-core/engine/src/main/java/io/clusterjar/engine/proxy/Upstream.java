package io.clusterjar.engine.proxy;

import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.ReplyScanner;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.util.Fifo;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A pipelined server connection that several clients may share. Replies are matched to requests in FIFO order. Used
 * only on the proxy's thread.
 */
public final class Upstream implements StreamHandler {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Receives connection events. */
    public interface Owner {
        /** Called when the connection is established and queued requests are sent. */
        void onOpen(Upstream link);

        void onBytes(Upstream link, int count);

        /** Called when the connection closes, before its pending requests fail. */
        void onDisconnect(Upstream link, DisconnectReason reason);

        /** Returns false if a request can time out only once the connection is established. */
        default boolean timesOutWhileConnecting() {
            return true;
        }

        /** Inspects a reply before it is matched to a request. Returns true to consume it, as for a Pub/Sub message. */
        default boolean intercept(Upstream link, byte[] buffer, int offset, int length) {
            return false;
        }
    }

    private final Clock clock;
    private final Timers timers;
    private final Owner owner;
    private final long timeoutMs;
    private final ReplyScanner replies;
    private final Fifo<UpstreamRequest> pendingRequests = new Fifo<>();
    private final Stream stream;
    private Timers.@Nullable Timer timeoutTimer;
    private long pendingBytes;
    private boolean open;
    private boolean closed;
    /** True if the timeout has passed during the connect. The requests are then sent, but get no reply. */
    private boolean expired;

    /**
     * Starts to connect.
     *
     * @param connector opens a stream with the given handler
     * @param timeoutMs the reply timeout, counted from {@link #send}; 0 or less for none
     */
    public Upstream(NodePorts ports, Function<StreamHandler, Stream> connector, Owner owner, long timeoutMs) {
        this(ports, connector, owner, timeoutMs, false);
    }

    /**
     * Starts to connect.
     *
     * @param carriesHeartbeats true to measure the timeout in heartbeat time, so that periodic queries do not prevent
     *     skipping; the owner must then prevent it while a client's request is pending
     */
    public Upstream(
            NodePorts ports,
            Function<StreamHandler, Stream> connector,
            Owner owner,
            long timeoutMs,
            boolean carriesHeartbeats) {
        this.clock = carriesHeartbeats ? ports.clock().heartbeat() : ports.clock();
        this.timers = carriesHeartbeats ? ports.timers().heartbeat() : ports.timers();
        this.owner = owner;
        this.timeoutMs = timeoutMs;
        this.replies = new ReplyScanner(ports.memory());
        this.stream = connector.apply(this);
    }

    public Stream stream() {
        return stream;
    }

    public boolean isOpen() {
        return open && !closed;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Returns the oldest pending request, or null. */
    public @Nullable UpstreamRequest oldestPending() {
        return pendingRequests.peek();
    }

    public int pendingCount() {
        return pendingRequests.size();
    }

    public long pendingBytes() {
        return pendingBytes;
    }

    /** Sends a request, or queues it until the connection is established. */
    public void send(UpstreamRequest pending, byte[] buffer, int offset, int length) {
        if (timeoutMs > 0) {
            pending.sentNs = clock.runningNs();
            if (timeoutTimer == null) {
                timeoutTimer = timers.after(timeoutMs, this::checkTimeout);
            }
        }
        pending.requestBytes = length;
        pendingBytes += length;
        pendingRequests.add(pending);
        stream.write(buffer, offset, length);
    }

    private void checkTimeout() {
        timeoutTimer = null;
        UpstreamRequest first = pendingRequests.peek();
        if (closed || first == null) {
            return;
        }
        long remainingNs = first.sentNs + timeoutMs * NANOS_PER_MILLI - clock.runningNs();
        if (remainingNs > 0) {
            timeoutTimer = timers.after(Math.ceilDiv(remainingNs, NANOS_PER_MILLI), this::checkTimeout);
        } else if (open || owner.timesOutWhileConnecting()) {
            fail(DisconnectReason.TIMED_OUT);
        } else {
            expired = true;
        }
    }

    /** Closes the connection immediately and fails the pending requests. */
    public void fail(DisconnectReason reason) {
        if (!closed) {
            stream.closeNow();
            onDisconnected(reason);
        }
    }

    /**
     * Resets the connection when the deployment is reset, and fails the pending requests. Data in flight is discarded,
     * even if black-holed, so that it cannot arrive after the reset.
     */
    public void abort() {
        if (!closed) {
            stream.reset();
            onDisconnected(DisconnectReason.RESET);
        }
    }

    /** Closes the connection cleanly, without callbacks. */
    public void close() {
        if (!closed) {
            closed = true;
            stopTimer();
            stream.close();
        }
    }

    private void onDisconnected(DisconnectReason reason) {
        if (closed) {
            return;
        }
        closed = true;
        stopTimer();
        owner.onDisconnect(this, reason);
        for (UpstreamRequest pending = pendingRequests.poll(); pending != null; pending = pendingRequests.poll()) {
            pending.onDisconnect(reason);
        }
    }

    private void stopTimer() {
        Timers.cancel(timeoutTimer);
        timeoutTimer = null;
    }

    @Override
    public void onOpen(Stream opened) {
        open = true;
        if (expired) {
            stopTimer();
            timeoutTimer = timers.after(0, this::checkTimeout);
        }
        owner.onOpen(this);
    }

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        if (expired) {
            fail(DisconnectReason.TIMED_OUT);
            return;
        }
        owner.onBytes(this, length);
        try {
            replies.feed(bytes, offset, length);
            while (!closed && replies.next()) {
                if (owner.intercept(this, replies.buffer(), replies.offset(), replies.length())) {
                    continue;
                }
                UpstreamRequest first = pendingRequests.peek();
                if (first == null) {
                    throw new RespProtocolException("reply without a pending request");
                }
                pendingRequests.remove();
                pendingBytes -= first.requestBytes;
                first.onReply(replies.buffer(), replies.offset(), replies.length());
            }
            replies.retainUnread();
        } catch (RespProtocolException _) {
            fail(DisconnectReason.PROTOCOL_ERROR);
        }
    }

    @Override
    public void onClose(Stream closed, CloseCause cause) {
        onDisconnected(DisconnectReason.of(cause));
    }
}
