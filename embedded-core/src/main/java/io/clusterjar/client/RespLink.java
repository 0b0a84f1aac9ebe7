package io.clusterjar.client;

import io.clusterjar.base.Fifo;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.protocol.ProtocolError;
import io.clusterjar.protocol.RespReader;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.time.Timers;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a server that speaks RESP, over whatever stream: requests go out in order, as soon as the
 * connection is made, and replies come in that order. Used on its owner's thread, within its owner's turns.
 */
public final class RespLink implements StreamHandler {
    /** Something that is sent and gets replies. */
    public interface Request {
        /** What is sent: one command or several. */
        void write(RespWriter out);

        /** How many replies it gets; asked when it has been written. */
        default int replies() {
            return 1;
        }

        /**
         * A reply came.
         *
         * @param missing how many are still to come
         */
        void onReply(RespValue reply, int missing);

        /** The connection ended before it was sent. */
        default void onNotSent(CloseCause cause) {}

        /** The connection ended before the last reply. */
        default void onLost(CloseCause cause) {}
    }

    /** Hears what becomes of the connection. */
    public interface Owner {
        /** See {@link StreamHandler#connectsAsAdministrator}. */
        default boolean connectsAsAdministrator() {
            return false;
        }

        /** It is made; what waited has been sent. */
        default void onOpen() {}

        /** It has ended, or was given up; its requests hear of it next. */
        void onEnd(CloseCause cause);

        /**
         * What came is no reply, or nobody had asked for it. The connection cannot be trusted and has been given up.
         */
        void onNonsense(ProtocolError error);
    }

    private static final class InFlight {
        final Request request;
        int missing;

        InFlight(Request request) {
            this.request = request;
            this.missing = request.replies();
        }
    }

    private final Owner owner;
    private final Stream stream;
    private final RespReader replies = new RespReader();
    private final RespWriter out = new RespWriter();
    private final Fifo<Request> waiting = new Fifo<>();
    private final Fifo<InFlight> inFlight = new Fifo<>();
    private Timers.@Nullable Timer connectTimer;
    private boolean open;
    private boolean ended;

    /** Begins to connect: {@code dial} opens a stream whose handler is what it is given. */
    public RespLink(Function<StreamHandler, Stream> dial, Owner owner) {
        this.owner = owner;
        this.stream = dial.apply(this);
    }

    /** Gives it up with {@link CloseCause#TIMED_OUT} when it is not made within {@code timeoutMs}. */
    public RespLink connectWithin(Timers timers, long timeoutMs) {
        if (!open && !ended) {
            connectTimer = timers.after(timeoutMs, () -> end(CloseCause.TIMED_OUT));
        }
        return this;
    }

    @Override
    public boolean connectsAsAdministrator() {
        return owner.connectsAsAdministrator();
    }

    /** What it goes over. */
    public Stream stream() {
        return stream;
    }

    /** Whether the connection is made and has not ended. */
    public boolean isOpen() {
        return open && !ended;
    }

    /** Sends it, now or as soon as the connection is made. */
    public void submit(Request request) {
        if (ended) {
            throw new IllegalStateException("The connection to " + stream.remote() + " is closed");
        }
        if (open) {
            send(request);
        } else {
            waiting.add(request);
        }
    }

    private void send(Request request) {
        request.write(out);
        stream.write(out.buffer(), 0, out.length());
        out.truncate(0);
        InFlight sent = new InFlight(request);
        if (sent.missing > 0) {
            inFlight.add(sent);
        }
    }

    /** Gives it up: what is under way is lost. */
    public void end(CloseCause cause) {
        if (!ended) {
            stream.reset();
            ended(cause);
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

    /**
     * Ends the conversation, not the stream: what follows on it is of another kind.
     *
     * @return the bytes that have come after the last reply
     */
    public byte[] handOver() {
        ended = true;
        stopTimer();
        return replies.takeRest();
    }

    /** Bytes that came and make no whole reply yet. */
    public int bufferedBytes() {
        return replies.buffered();
    }

    private void ended(CloseCause cause) {
        if (ended) {
            return;
        }
        ended = true;
        stopTimer();
        owner.onEnd(cause);
        for (InFlight sent = inFlight.poll(); sent != null; sent = inFlight.poll()) {
            sent.request.onLost(cause);
        }
        for (Request unsent = waiting.poll(); unsent != null; unsent = waiting.poll()) {
            unsent.onNotSent(cause);
        }
    }

    private void stopTimer() {
        if (connectTimer != null) {
            connectTimer.cancel();
            connectTimer = null;
        }
    }

    @Override
    public void onOpen(Stream opened) {
        open = true;
        stopTimer();
        for (Request request = waiting.poll(); request != null; request = waiting.poll()) {
            send(request);
        }
        owner.onOpen();
    }

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        replies.feed(bytes, offset, length);
        try {
            for (RespValue reply = next(); reply != null; reply = next()) {
                InFlight first = inFlight.peek();
                if (first == null) {
                    throw new ProtocolError("reply without a pending request: " + reply);
                }
                if (--first.missing == 0) {
                    inFlight.remove();
                }
                first.request.onReply(reply, first.missing);
            }
        } catch (ProtocolError e) {
            end(CloseCause.RESET);
            owner.onNonsense(e);
        }
    }

    private @Nullable RespValue next() {
        return ended ? null : replies.next();
    }

    @Override
    public void onClose(Stream closed, CloseCause cause) {
        ended(cause);
    }
}
