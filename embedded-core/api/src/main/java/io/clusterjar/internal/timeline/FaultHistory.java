package io.clusterjar.internal.timeline;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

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
     * @param id the ID in the fault registry, or 0 for an entry that the timeline does not draw
     * @param nodes the names of the affected nodes; empty if the fault affects the whole deployment
     * @param endNs the time when it was healed; -1 if it is active or has ended on its own
     */
    public record Entry(FaultView fault, long id, List<String> nodes, long startNs, long endNs) {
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

    /** Adds an entry that reports list, but the timeline does not draw. Must be called at a safepoint. */
    public void onInjected(FaultView fault, long atNs) {
        onInjected(fault, 0, List.of(), atNs);
    }

    /** Must be called at a safepoint. */
    public synchronized void onInjected(FaultView fault, long id, List<String> nodes, long atNs) {
        for (int i = 0; entries.size() >= MAX_FAULTS && i < entries.size(); i++) {
            if (entries.get(i).hasEnded()) {
                entries.remove(i);
                evicted++;
                break;
            }
        }
        entries.add(new Entry(fault, id, nodes, atNs, -1));
    }

    /** Records the first time that a fault is healed. */
    public synchronized void onHealed(FaultView fault, long atNs) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry entry = entries.get(i);
            if (entry.fault.equals(fault) && entry.endNs < 0) {
                entries.set(i, new Entry(fault, entry.id, entry.nodes, entry.startNs, atNs));
                return;
            }
        }
    }

    /** Keeps only the active faults, as if they were injected at time zero. Must be called at a safepoint. */
    synchronized void clear() {
        entries.removeIf(Entry::hasEnded);
        entries.replaceAll(entry -> new Entry(entry.fault, entry.id, entry.nodes, 0, -1));
        evicted = 0;
    }

    /** Returns the faults in order of injection. */
    public synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Returns the faults that the timeline draws, without those that it already has as network faults. */
    synchronized List<Entry> nodeFaults(Collection<FaultCounter> networkFaults) {
        Set<Long> excludedIds = new HashSet<>(Set.of(0L));
        networkFaults.forEach(fault -> excludedIds.add(fault.id));
        return entries.stream().filter(entry -> !excludedIds.contains(entry.id)).toList();
    }

    public synchronized long evicted() {
        return evicted;
    }
}
