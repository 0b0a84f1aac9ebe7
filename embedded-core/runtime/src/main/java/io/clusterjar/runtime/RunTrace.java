package io.clusterjar.runtime;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Adds the events of simulated applications to the trace hash, and passes them to observers. Nothing is formatted, so
 * pass constants or existing strings. Used only by the thread that has control.
 */
public final class RunTrace {
    /** The number of bytes that an event keeps of the data that it hashes. */
    public static final int MAX_DATA_BYTES = 1 << 20;

    private static final byte[] NO_DATA = {};

    private final EventLoop loop;
    private final List<Consumer<TraceEvent>> observers = new ArrayList<>();

    RunTrace(EventLoop loop) {
        this.loop = loop;
    }

    /** Passes every later event to an observer, which must not block. */
    public void observe(Consumer<TraceEvent> observer) {
        observers.add(observer);
    }

    /**
     * Adds an event.
     *
     * @param thread the thread's name, which is not hashed, because libraries number threads with static counters
     * @param event what happened, such as {@code "runs"}
     * @param value a number that belongs to the event, such as the thread's ordinal
     */
    public void event(String instance, String thread, String event, long value) {
        hash(instance, event, value);
        if (!observers.isEmpty()) {
            publish(instance, thread, event, value, NO_DATA);
        }
    }

    /** Adds an event with data, such as a write to a socket. Its value is the length. */
    public void bytes(String instance, String thread, String event, byte[] data, int offset, int lengthBytes) {
        hash(instance, event, lengthBytes);
        long dataHash = 0;
        for (int i = offset; i < offset + lengthBytes; i++) {
            dataHash = 257 * dataHash + data[i];
        }
        loop.traceValue(dataHash);
        if (!observers.isEmpty()) {
            byte[] kept = Arrays.copyOfRange(data, offset, offset + Math.min(lengthBytes, MAX_DATA_BYTES));
            publish(instance, thread, event, lengthBytes, kept);
        }
    }

    private void hash(String instance, String event, long value) {
        loop.traceValue(loop.baseNs());
        loop.traceValue((long) instance.hashCode() << Integer.SIZE ^ event.hashCode());
        loop.traceValue(value);
    }

    private void publish(String instance, String thread, String event, long value, byte[] kept) {
        TraceEvent published = new TraceEvent(loop.baseNs(), instance, thread, event, value, kept, loop.traceHash());
        for (int i = 0; i < observers.size(); i++) {
            observers.get(i).accept(published);
        }
    }
}
