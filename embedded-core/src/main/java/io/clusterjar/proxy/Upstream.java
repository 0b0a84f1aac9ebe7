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
 * A connection to a server: requests go out as they come, also those of different clients, and each reply belongs to
 * the first that has none. Used on its owner's thread.
 */
public final class Upstream implements StreamHandler {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Hears what becomes of connections. */
    public interface Owner {
        /** It is made; what was sent before goes out now. */
        void onOpen(Upstream link);

        /** So many bytes came. */
        void onBytes(Upstream link, int count);

        /** It has ended; what it owed hears of it next. */
        void onEnd(Upstream link, Loss loss);

        /** Looks at a reply before who waits for one gets it; whether it was none, as a message of a channel. */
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
     * Begins to connect.
     *
     * @param dial opens a stream whose handler is what it is given
     * @param timeoutMs how long a reply may take, the time to connect included; 0 or less: for ever
     */
    public Upstream(NodePorts ports, Function<StreamHandler, Stream> dial, Owner owner, long timeoutMs) {
        this.ports = ports;
        this.owner = owner;
        this.timeoutMs = timeoutMs;
        this.replies = new ReplyScanner(ports.memory());
        this.stream = dial.apply(this);
    }

    /** What it goes over. */
    public Stream stream() {
        return stream;
    }

    /** Whether it is made and has not ended. */
    public boolean isOpen() {
        return open && !ended;
    }

    /** Whether it has ended. */
    public boolean hasEnded() {
        return ended;
    }

    /** What the next reply is for; null when it owes none. */
    public @Nullable Pending next() {
        return owed.peek();
    }

    /** How many replies it owes. */
    public int owed() {
        return owed.size();
    }

    /** How many bytes of requests it owes replies to. */
    public long owedBytes() {
        return owedBytes;
    }

    /** Sends a request, now or as soon as the connection is made; {@code pending} gets its reply. */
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

    /** Gives it up. */
    public void end(Loss loss) {
        if (!ended) {
            stream.closeNow();
            ended(loss);
        }
    }

    /**
     * Ends it because its deployment begins anew: who still waits hears so, and nothing that is on its way, swallowed by
     * a black hole or not, arrives in the next life.
     */
    public void abort() {
        if (!ended) {
            stream.reset();
            ended(Loss.RESET);
        }
    }

    /** Closes it in order; nobody hears any more. */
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
