package io.clusterjar.engine.store;

import java.util.NavigableMap;
import java.util.TreeMap;

/** A consumer in a stream's consumer group. Modified by the node's thread only. */
public final class StreamConsumer {
    /** The active time of a consumer that has never received an entry. */
    public static final long NEVER = -1;

    private final byte[] name;
    private final TreeMap<StreamId, StreamDelivery> pending = new TreeMap<>();
    private long seenAtMs;
    private long activeAtMs;

    StreamConsumer(byte[] name, long seenAtMs, long activeAtMs) {
        this.name = name;
        this.seenAtMs = seenAtMs;
        this.activeAtMs = activeAtMs;
    }

    /** Returns the name. The caller must not modify the array. */
    public byte[] name() {
        return name;
    }

    /** Returns the time of the last attempted read or claim, in Unix milliseconds. */
    public long seenAtMs() {
        return seenAtMs;
    }

    public void setSeenAt(long atMs) {
        seenAtMs = atMs;
    }

    /** Returns the time of the last successful read or claim, in Unix milliseconds, or {@link #NEVER}. */
    public long activeAtMs() {
        return activeAtMs;
    }

    public void setActiveAt(long atMs) {
        activeAtMs = atMs;
    }

    /** Returns the consumer's pending entries list (PEL). Modify it only through the group. */
    public NavigableMap<StreamId, StreamDelivery> pending() {
        return pending;
    }
}
