package io.clusterjar.internal.check;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The intervals in which nodes were paused or asleep. Time lost by a slow clock counts as a pause, because it delays
 * timeouts equally. Each node's events must arrive sequentially; any thread may query.
 */
final class PauseTracker {
    /** The end time of a pause in progress. */
    private static final long OPEN = Long.MAX_VALUE;

    /** The smallest clock loss that is recorded. */
    private static final long MIN_LOSS_NS = 10_000_000;

    /** Node name to pause start to pause end. */
    private final Map<String, NavigableMap<Long, Long>> intervalsByNode = new ConcurrentHashMap<>();
    /** Node name to its last observed clock offset. */
    private final Map<String, Long> clockOffsetsNs = new ConcurrentHashMap<>();

    /** Records a node event. A crash or stop ends a pause. */
    void onEvent(String node, String event, long nowNs) {
        NavigableMap<Long, Long> intervals =
                intervalsByNode.computeIfAbsent(node, key -> new ConcurrentSkipListMap<>());
        switch (event) {
            case "paused" -> {
                if (!intervals.containsValue(OPEN)) { // otherwise it was already asleep
                    add(intervals, nowNs, OPEN);
                }
            }
            case "resumed", "crashed", "stopped", "failed" ->
                intervals.replaceAll((start, end) -> end == OPEN ? nowNs : end);
            default -> {}
        }
    }

    /** Records a node clock's current offset from cluster time. */
    void onClock(String node, long offsetNs, long nowNs) {
        long lostNs = clockOffsetsNs.getOrDefault(node, 0L) - offsetNs;
        if (lostNs < 0) {
            clockOffsetsNs.put(node, offsetNs);
        } else if (lostNs >= MIN_LOSS_NS) {
            clockOffsetsNs.put(node, offsetNs);
            add(intervalsByNode.computeIfAbsent(node, key -> new ConcurrentSkipListMap<>()), nowNs, nowNs + lostNs);
        }
    }

    private static void add(NavigableMap<Long, Long> intervals, long startNs, long endNs) {
        long freeNs = startNs;
        while (intervals.containsKey(freeNs)) {
            freeNs++;
        }
        intervals.put(freeNs, endNs);
    }

    /**
     * Returns the pause time that a node accumulates while it runs for {@code lengthNs}, starting at {@code sinceNs}.
     */
    long pausedNs(String node, long sinceNs, long lengthNs) {
        long totalNs = 0;
        NavigableMap<Long, Long> intervals = intervalsByNode.getOrDefault(node, Collections.emptyNavigableMap());
        for (Map.Entry<Long, Long> pause : intervals.entrySet()) {
            if (pause.getValue() == OPEN || pause.getKey() > sinceNs + lengthNs + totalNs) {
                break;
            }
            totalNs += Math.max(0, pause.getValue() - Math.max(sinceNs, pause.getKey()));
        }
        return totalNs;
    }
}
