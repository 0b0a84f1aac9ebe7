package io.clusterjar.internal.timeline;

import java.util.ArrayList;
import java.util.List;

/** The faults of every category since the start of a recording, with their times. Thread-safe. */
public final class FaultHistory {
    /** Beyond this number, the oldest inactive faults are evicted. */
    public static final int MAX_FAULTS = 1024;

    private final List<Entry> entries = new ArrayList<>();
    private long evicted;

    /** The live state of a fault. Views of the same fault are equal. */
    public interface FaultView {
        boolean isActive();

        String description();
    }

    /**
     * A fault and its times since the start of the recording.
     *
     * @param endNs the time when it was healed; -1 if it is active or has ended on its own
     */
    public record Entry(FaultView fault, long startNs, long endNs) {
        private boolean hasEnded() {
            return endNs >= 0 || !fault.isActive();
        }
    }

    /** A managed failover, which is listed among the faults and has no duration. */
    public record Failover(String description) implements FaultView {
        @Override
        public boolean isActive() {
            return false;
        }
    }

    FaultHistory() {}

    /** Must be called at a safepoint. */
    public synchronized void onInjected(FaultView fault, long atNs) {
        for (int i = 0; entries.size() >= MAX_FAULTS && i < entries.size(); i++) {
            if (entries.get(i).hasEnded()) {
                entries.remove(i);
                evicted++;
                break;
            }
        }
        entries.add(new Entry(fault, atNs, -1));
    }

    /** Records the first time that a fault is healed. */
    public synchronized void onHealed(FaultView fault, long atNs) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry entry = entries.get(i);
            if (entry.fault.equals(fault) && entry.endNs < 0) {
                entries.set(i, new Entry(fault, entry.startNs, atNs));
                return;
            }
        }
    }

    /** Keeps only the active faults, as if they were injected at time zero. Must be called at a safepoint. */
    synchronized void clear() {
        entries.removeIf(Entry::hasEnded);
        entries.replaceAll(entry -> new Entry(entry.fault, 0, -1));
        evicted = 0;
    }

    /** Returns the faults in order of injection. */
    public synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }

    public synchronized long evicted() {
        return evicted;
    }
}
