package io.clusterjar.edge.internal.machine;

import io.clusterjar.engine.port.memory.Memory;

/**
 * The largest allocation with which a start counts stored events. Catching an {@link OutOfMemoryError} is no substitute,
 * because {@code -XX:+ExitOnOutOfMemoryError} ends the JVM first.
 */
public record CountingMemory(long limitBytes) implements Memory {
    /** Leaves room for a growing buffer, the index of a command's arguments, and the application. */
    private static final int FREE_HEAP_DIVISOR = 8;

    public static CountingMemory ofFreeHeap() {
        Runtime jvm = Runtime.getRuntime();
        return new CountingMemory((jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory()) / FREE_HEAP_DIVISOR);
    }

    @Override
    public boolean canAllocate(long bytes) {
        return bytes <= limitBytes;
    }

    @Override
    public boolean canStore(long bytes) {
        return canAllocate(bytes);
    }
}
