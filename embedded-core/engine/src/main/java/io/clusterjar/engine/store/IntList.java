package io.clusterjar.engine.store;

import java.util.Arrays;

/** A list of ints in fixed-size segments, so that growth never copies all elements. */
final class IntList {
    private static final int BITS = 12;
    private static final int MASK = (1 << BITS) - 1;
    private static final int[] EMPTY_SEGMENT = {};

    private int[][] segments = {};
    private int size;

    int size() {
        return size;
    }

    int get(int index) {
        return segments[index >>> BITS][index & MASK];
    }

    void set(int index, int value) {
        segments[index >>> BITS][index & MASK] = value;
    }

    void add(int value) {
        reserve();
        set(size++, value);
    }

    /** Ensures that the next {@link #add} does not allocate. */
    void reserve() {
        int segment = size >>> BITS;
        if (segment >= segments.length) {
            int before = segments.length;
            segments = Arrays.copyOf(segments, Math.max(1, before * 2));
            Arrays.fill(segments, before, segments.length, EMPTY_SEGMENT);
        }
        int length = segments[segment].length;
        if ((size & MASK) >= length) {
            segments[segment] = Arrays.copyOf(segments[segment], segment > 0 ? 1 << BITS : Math.max(4, length * 2));
        }
    }

    void write(CheckpointWriter out) {
        out.number(size);
        out.number(segments.length);
        for (int[] segment : segments) {
            out.block(segment);
        }
    }

    void read(CheckpointReader in) {
        size = in.count();
        segments = new int[in.length()][];
        for (int i = 0; i < segments.length; i++) {
            int at = i;
            in.intBlock(segment -> segments[at] = segment);
        }
    }

    int removeLast() {
        int value = get(--size);
        int spare = (size >>> BITS) + 1; // keep one spare segment, so that alternating add and remove does not allocate
        if ((size & MASK) == 0 && spare < segments.length) {
            segments[spare] = EMPTY_SEGMENT;
        }
        return value;
    }
}
