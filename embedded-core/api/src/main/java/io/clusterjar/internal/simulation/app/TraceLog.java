package io.clusterjar.internal.simulation.app;

import io.clusterjar.runtime.TraceEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The events of one run, kept for a comparison with a second run. It holds the first events in full, and a 32-bit hash
 * of many more, in at most 35 MB. Used only by the thread that has control.
 */
public final class TraceLog implements Consumer<TraceEvent> {
    /** The default number of events that are kept in full. */
    public static final int MAX_EVENTS = 65_536;

    /** The default number of events whose hash is kept. */
    public static final int MAX_HASHES = 2_097_152;

    /** The total size of the long writes that are kept whole. Of later ones, only the start is kept. */
    public static final int MAX_LONG_DATA_BYTES = 8 << 20;

    private final int maxEvents;
    private final int maxHashes;
    private final List<TraceEvent> events = new ArrayList<>();
    private int[] hashes = new int[256];
    private long count;
    private long longDataBytes;

    public TraceLog(int maxEvents, int maxHashes) {
        this.maxEvents = maxEvents;
        this.maxHashes = maxHashes;
    }

    @Override
    public void accept(TraceEvent event) {
        if (count < maxEvents) {
            longDataBytes += event.hiddenBytes();
            events.add(longDataBytes <= MAX_LONG_DATA_BYTES ? event : event.truncated());
        }
        if (count < maxHashes) {
            if (count == hashes.length) {
                hashes = Arrays.copyOf(hashes, 2 * hashes.length);
            }
            hashes[(int) count] = Long.hashCode(event.hash());
        }
        count++;
    }

    /** Returns the number of events in the run. */
    long count() {
        return count;
    }

    /** Returns the number of events that can be compared. */
    long comparable() {
        return Math.min(count, maxHashes);
    }

    /** Returns true if the run is known to have had another event at this index, or none. */
    boolean differsAt(long index, TraceEvent other) {
        return index < comparable() ? hashes[(int) index] != Long.hashCode(other.hash()) : count == comparable();
    }

    /** Returns the event at this index, if it was kept in full. */
    Optional<TraceEvent> event(long index) {
        return index < events.size() ? Optional.of(events.get((int) index)) : Optional.empty();
    }
}
