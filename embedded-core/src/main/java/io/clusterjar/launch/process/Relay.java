package io.clusterjar.launch.process;

import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import org.jspecify.annotations.Nullable;

/** One side of a relayed connection. Forwards data to the other side and propagates backpressure. */
final class Relay implements StreamHandler {
    /** Reading pauses while more than this is queued for the other side. */
    private static final long MAX_QUEUED_BYTES = 1024 * 1024;

    private final Runnable traffic;
    private @Nullable Stream here;
    private @Nullable Relay other;

    private Relay(Runnable traffic) {
        this.traffic = traffic;
    }

    /** Opens the outbound connection. */
    @FunctionalInterface
    interface Opener {
        Stream connect(StreamHandler handler);
    }

    /**
     * Relays between {@code inbound} and the stream that {@code opener} connects.
     *
     * @param traffic called whenever data or a close is relayed
     * @return the handler for {@code inbound}
     */
    static StreamHandler open(Stream guest, Opener opener, Runnable traffic) {
        Relay front = new Relay(traffic);
        Relay back = new Relay(traffic);
        front.here = guest;
        front.other = back;
        back.other = front;
        back.here = opener.connect(back);
        return front;
    }

    private static Stream of(@Nullable Relay relay) {
        if (relay == null || relay.here == null) {
            throw new IllegalStateException("Received data before both ends of the relay were connected");
        }
        return relay.here;
    }

    @Override
    public void onData(Stream stream, byte[] bytes, int offset, int length) {
        traffic.run();
        Stream to = of(other);
        to.write(bytes, offset, length);
        if (to.queuedBytes() > MAX_QUEUED_BYTES) {
            stream.receive(false);
        }
    }

    @Override
    public void onDrained(Stream stream) {
        of(other).receive(true);
    }

    @Override
    public void onClose(Stream stream, CloseCause cause) {
        traffic.run();
        if (cause == CloseCause.END_OF_STREAM) {
            of(other).close();
        } else {
            of(other).reset();
        }
    }
}
