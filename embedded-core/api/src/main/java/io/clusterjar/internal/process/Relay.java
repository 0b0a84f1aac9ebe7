package io.clusterjar.internal.process;

import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import org.jspecify.annotations.Nullable;

/** One side of a relayed connection. Forwards data to the other side and propagates backpressure. */
final class Relay implements StreamHandler {
    /** Reading pauses while more than this is queued for the other side. */
    private static final long MAX_QUEUED_BYTES = 1024 * 1024;

    private final Runnable onTraffic;
    private @Nullable Stream localStream;
    private @Nullable Relay other;

    private Relay(Runnable onTraffic) {
        this.onTraffic = onTraffic;
    }

    /** Opens the outbound connection. */
    @FunctionalInterface
    interface Opener {
        Stream connect(StreamHandler handler);
    }

    /**
     * Relays between {@code inbound} and the stream that {@code opener} connects.
     *
     * @param onTraffic called whenever data or a close is relayed
     * @return the handler for {@code inbound}
     */
    static StreamHandler open(Stream inbound, Opener opener, Runnable onTraffic) {
        Relay front = new Relay(onTraffic);
        Relay back = new Relay(onTraffic);
        front.localStream = inbound;
        front.other = back;
        back.other = front;
        back.localStream = opener.connect(back);
        return front;
    }

    private static Stream of(@Nullable Relay relay) {
        if (relay == null || relay.localStream == null) {
            throw new IllegalStateException("Received data before both ends of the relay were connected");
        }
        return relay.localStream;
    }

    @Override
    public void onData(Stream stream, byte[] bytes, int offset, int length) {
        onTraffic.run();
        Stream to = of(other);
        to.write(bytes, offset, length);
        if (to.queuedBytes() > MAX_QUEUED_BYTES) {
            stream.setReadEnabled(false);
        }
    }

    @Override
    public void onDrained(Stream stream) {
        of(other).setReadEnabled(true);
    }

    @Override
    public void onClose(Stream stream, CloseCause cause) {
        onTraffic.run();
        if (cause == CloseCause.END_OF_STREAM) {
            of(other).close();
        } else {
            of(other).reset();
        }
    }
}
