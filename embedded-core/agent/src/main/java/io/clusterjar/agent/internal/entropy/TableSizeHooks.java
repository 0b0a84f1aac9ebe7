package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.process.Task;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sizes the copy of a hash table alike on every JDK. The size decides the iteration order, on which saved replay lines
 * depend: {@code new HashMap<>(sixNodes)} has 16 buckets in a simulation, and 8 on a plain JDK 25.
 */
public final class TableSizeHooks {

    private static final int DEFAULT_CAPACITY = 16;
    private static final int MAX_CAPACITY = 1 << 30;
    private static final float LOAD_FACTOR = 0.75f;

    private static final long TABLE = JdkUnsafe.offset("java.util.HashMap", "table");
    private static final long THRESHOLD = JdkUnsafe.offset("java.util.HashMap", "threshold");
    private static final long SET_MAP = JdkUnsafe.offset("java.util.HashSet", "map");
    private static final long CONCURRENT_TABLE = JdkUnsafe.offset("java.util.concurrent.ConcurrentHashMap", "table");
    private static final long CONCURRENT_SIZE = JdkUnsafe.offset("java.util.concurrent.ConcurrentHashMap", "sizeCtl");

    private TableSizeHooks() {}

    public static void beforePutAll(Object hashMap, Map<?, ?> source) {
        if (Task.running() != null && !source.isEmpty()) {
            presize(hashMap, capacityFor(source.size()));
        }
    }

    /** Replaces the last step of the copy constructor of {@link HashSet}. */
    public static boolean addAll(HashSet<Object> set, Collection<Object> source) {
        Object hashMap = Task.running() != null ? JdkUnsafe.get(set, SET_MAP) : null;
        if (hashMap != null) {
            presize(hashMap, Math.max(DEFAULT_CAPACITY, capacityFor(source.size())));
        }
        return set.addAll(source);
    }

    /** Lets a concurrent map grow entry by entry, and returns true if it has been filled. */
    public static boolean putAll(ConcurrentHashMap<Object, Object> map, Map<Object, Object> source) {
        if (Task.running() == null || map.getClass() != ConcurrentHashMap.class) {
            return false;
        }
        if (JdkUnsafe.get(map, CONCURRENT_TABLE) == null) {
            JdkUnsafe.putInt(map, CONCURRENT_SIZE, DEFAULT_CAPACITY);
        }
        for (Map.Entry<Object, Object> entry : source.entrySet()) {
            map.put(entry.getKey(), entry.getValue());
        }
        return true;
    }

    /** Until a map has a table, its threshold holds the initial capacity. */
    private static void presize(Object hashMap, int capacity) {
        if (JdkUnsafe.get(hashMap, TABLE) == null && JdkUnsafe.getInt(hashMap, THRESHOLD) < capacity) {
            JdkUnsafe.putInt(hashMap, THRESHOLD, capacity);
        }
    }

    /** Returns the power of two for this many entries, which is at least the one that the JDK chooses. */
    private static int capacityFor(int size) {
        int needed = Math.min((int) (size / LOAD_FACTOR + 1), MAX_CAPACITY);
        return Math.max(1, Integer.highestOneBit(needed - 1) << 1);
    }
}
