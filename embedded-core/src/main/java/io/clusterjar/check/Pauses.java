package io.clusterjar.check;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The intervals in which nodes were paused or asleep. Time lost by a slow clock counts as a pause, because it delays
 * timeouts equally. Each node's events must arrive sequentially; any thread may query.
 */
final class Pauses {
    /** The end time of a pause in progress. */
    private static final long OPEN = Long.MAX_VALUE;

    /** The smallest clock loss that is recorded. */
    private static final long LEAST_LOSS_NS = 10_000_000;

    /** Node name to pause start to pause end. */
    private final Map<String, NavigableMap<Long, Long>> ends = new ConcurrentHashMap<>();
    /** Node name to its last observed clock offset. */
    private final Map<String, Long> ahead = new ConcurrentHashMap<>();

    /** Records a node event. A crash or stop ends a pause. */
    void onEvent(String node, String event, long nowNs) {
        NavigableMap<Long, Long> own = ends.computeIfAbsent(node, key -> new ConcurrentSkipListMap<>());
        switch (event) {
            case "paused" -> {
                if (!own.containsValue(OPEN)) { // otherwise it was already asleep
                    add(own, nowNs, OPEN);
                }
            }
            case "resumed", "crashed", "stopped", "failed" ->
                own.replaceAll((beginning, end) -> end == OPEN ? nowNs : end);
            default -> {}
        }
    }

    /** Records a node clock's current offset from cluster time. */
    void onClock(String node, long aheadNs, long nowNs) {
        long lostNs = ahead.getOrDefault(node, 0L) - aheadNs;
        if (lostNs < 0) {
            ahead.put(node, aheadNs);
        } else if (lostNs >= LEAST_LOSS_NS) {
            ahead.put(node, aheadNs);
            add(ends.computeIfAbsent(node, key -> new ConcurrentSkipListMap<>()), nowNs, nowNs + lostNs);
        }
    }

    private static void add(NavigableMap<Long, Long> own, long beginningNs, long endNs) {
        long freeNs = beginningNs;
        while (own.containsKey(freeNs)) {
            freeNs++;
        }
        own.put(freeNs, endNs);
    }

    /**
     * Returns the pause time that a node accumulates while it runs for {@code lengthNs}, starting at {@code sinceNs}.
     */
    long during(String node, long sinceNs, long lengthNs) {
        long stillNs = 0;
        NavigableMap<Long, Long> own = ends.getOrDefault(node, Collections.emptyNavigableMap());
        for (Map.Entry<Long, Long> pause : own.entrySet()) {
            if (pause.getValue() == OPEN || pause.getKey() > sinceNs + lengthNs + stillNs) {
                break;
            }
            stillNs += Math.max(0, pause.getValue() - Math.max(sinceNs, pause.getKey()));
        }
        return stillNs;
    }
}
