package io.clusterjar.edge.internal.monitor;

import java.util.function.LongSupplier;

/** The number of undelivered events on a machine, with or without a running outbox. Thread-safe, and never blocks. */
public final class OutboxCount {
    /** The machine has neither an outbox nor queued events. */
    public static final long NONE = MachineStatus.UNKNOWN;

    /** The machine may have events, but their number is not available. */
    public static final long UNREADABLE = -2;

    private volatile LongSupplier source = () -> NONE;
    private volatile boolean unreadable;

    OutboxCount() {}

    public void setSource(LongSupplier events) {
        source = events;
    }

    public void setUnreadable(boolean value) {
        unreadable = value;
    }

    /** Returns the number, {@link #NONE} or {@link #UNREADABLE}. */
    public long get() {
        return unreadable ? UNREADABLE : source.getAsLong();
    }

    /** Returns a text such as "3 undelivered events". */
    public static String describe(long events) {
        return events + (events == 1 ? " undelivered event" : " undelivered events");
    }

    /** Returns the warning for a removed machine with this count, or an empty string if it can be discarded. */
    public static String removalWarning(long events) {
        String advice = " with its outbox options until its status shows 0 events";
        if (events == UNREADABLE) {
            return "Its undelivered events cannot be counted, because it does not answer or cannot read its outbox."
                    + " Keep its directory, and run it" + advice;
        }
        return events > 0 ? "Its outbox has " + describe(events) + ". Keep it running" + advice : "";
    }
}
