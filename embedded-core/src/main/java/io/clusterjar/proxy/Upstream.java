package io.clusterjar.proxy;

import io.clusterjar.base.Fifo;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.node.NodePorts;
import io.clusterjar.protocol.ProtocolError;
import io.clusterjar.protocol.ReplyScanner;
import io.clusterjar.time.Timers;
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
        void onEnd(Upstream link, Loss loss);

        /** Inspects a reply before it is matched to a request. Returns true to consume it, as for a Pub/Sub message. */
        default boolean takes(Upstream link, byte[] buffer, int offset, int length) {
            return false;
        }
    }

    private final NodePorts ports;
    private final Owner owner;
    private final long timeoutMs;
    private final ReplyScanner replies;
    private final Fifo<Pending> owed = new Fifo<>();
    private final Stream stream;
    private Timers.@Nullable Timer patience;
    private long owedBytes;
    private boolean open;
    private boolean ended;

    /**
     * Starts to connect.
     *
     * @param dial opens a stream with the given handler
     * @param timeoutMs the reply timeout, including the time to connect; 0 or less for none
     */
    public Upstream(NodePorts ports, Function<StreamHandler, Stream> dial, Owner owner, long timeoutMs) {
        this.ports = ports;
        this.owner = owner;
        this.timeoutMs = timeoutMs;
        this.replies = new ReplyScanner(ports.memory());
        this.stream = dial.apply(this);
    }

    public Stream stream() {
        return stream;
    }

    public boolean isOpen() {
        return open && !ended;
    }

    public boolean hasEnded() {
        return ended;
    }

    /** Returns the oldest pending request, or null. */
    public @Nullable Pending next() {
        return owed.peek();
    }

    public int owed() {
        return owed.size();
    }

    public long owedBytes() {
        return owedBytes;
    }

    /** Sends a request, or queues it until the connection is established. */
    public void send(Pending pending, byte[] buffer, int offset, int length) {
        if (timeoutMs > 0) {
            pending.sentNs = ports.clock().monotonicNs();
            if (patience == null) {
                patience = ports.timers().after(timeoutMs, this::checkTime);
            }
        }
        pending.requestBytes = length;
        owedBytes += length;
        owed.add(pending);
        stream.write(buffer, offset, length);
    }

    private void checkTime() {
        patience = null;
        Pending first = owed.peek();
        if (ended || first == null) {
            return;
        }
        long leftNs = first.sentNs + timeoutMs * NANOS_PER_MILLI - ports.clock().monotonicNs();
        if (leftNs > 0) {
            patience = ports.timers().after((leftNs + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI, this::checkTime);
        } else {
            end(Loss.TIMED_OUT);
        }
    }

    /** Closes the connection immediately and fails the pending requests. */
    public void end(Loss loss) {
        if (!ended) {
            stream.closeNow();
            ended(loss);
        }
    }

    /**
     * Resets the connection when the deployment is reset, and fails the pending requests. Data in flight is discarded,
     * even if black-holed, so that it cannot arrive after the reset.
     */
    public void abort() {
        if (!ended) {
            stream.reset();
            ended(Loss.RESET);
        }
    }

    /** Closes the connection cleanly, without callbacks. */
    public void close() {
        if (!ended) {
            ended = true;
            stopTimer();
            stream.close();
        }
    }

    private void ended(Loss loss) {
        if (ended) {
            return;
        }
        ended = true;
        stopTimer();
        owner.onEnd(this, loss);
        for (Pending pending = owed.poll(); pending != null; pending = owed.poll()) {
            pending.onLost(loss);
        }
    }

    private void stopTimer() {
        if (patience != null) {
            patience.cancel();
            patience = null;
        }
    }

    @Override
    public void onOpen(Stream opened) {
        open = true;
        owner.onOpen(this);
    }

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        owner.onBytes(this, length);
        try {
            replies.feed(bytes, offset, length);
            while (!ended && replies.next()) {
                if (owner.takes(this, replies.buffer(), replies.offset(), replies.length())) {
                    continue;
                }
                Pending first = owed.peek();
                if (first == null) {
                    throw new ProtocolError("reply without a pending request");
                }
                owed.remove();
                owedBytes -= first.requestBytes;
                first.onReply(replies.buffer(), replies.offset(), replies.length());
            }
            replies.keepRest();
        } catch (ProtocolError e) {
            end(Loss.NONSENSE);
        }
    }

    @Override
    public void onClose(Stream closed, CloseCause cause) {
        ended(Loss.of(cause));
    }
}
