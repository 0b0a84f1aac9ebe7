package io.clusterjar.store;

import io.clusterjar.base.Memory;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Allocates the next large array of a growing structure in the background. Memory that is new to the process can take
 * milliseconds to allocate, which would delay a command. At most one array is kept ready.
 */
final class NextArray<T> {
    /** Smaller arrays are allocated on demand. */
    private static final int LEAST_BYTES = 250_000;

    private record Made<T>(int length, T array) {}

    private final IntFunction<T> maker;
    private final int unitBytes;
    private Memory memory = Memory.PLENTY;
    private volatile @Nullable Made<T> made;

    /** Creates a preallocator for elements of {@code unitBytes}. It is inactive until {@link #makeIn} is called. */
    NextArray(IntFunction<T> maker, int unitBytes) {
        this.maker = maker;
        this.unitBytes = unitBytes;
    }

    void makeIn(Memory memory) {
        this.memory = memory;
    }

    /** Returns a zeroed array, using the preallocated one if its length matches. */
    T take(int length) {
        Made<T> ready = made;
        made = null;
        return ready != null && ready.length == length ? ready.array : maker.apply(length);
    }

    /** Requests the next array in advance. */
    void announce(int length) {
        if ((long) length * unitBytes >= LEAST_BYTES) {
            memory.ahead(() -> made = new Made<>(length, maker.apply(length)));
        }
    }
}
