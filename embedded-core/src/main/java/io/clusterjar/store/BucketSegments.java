package io.clusterjar.store;

import io.clusterjar.base.Memory;
import java.util.Arrays;

/**
 * A growable array of hash buckets, split into segments of up to 2 MB so that growth never copies all buckets. The last
 * segment grows by half at a time. {@link Pages} explains the size limit.
 */
final class BucketSegments {
    /** Longs per bucket. */
    static final int LONGS = 8;

    /** Maximum buckets per segment. With the array header, a segment fits into 2 MB. */
    private static final int BUCKETS = (1 << 15) - 1;
    /** A new segment starts with an eighth of the capacity of all earlier segments. */
    private static final int SHARE = (BUCKETS + 1) / 8;
    /** Segments shorter than this many longs double when they grow. */
    private static final int SHORT = LONGS << 10;

    private static final long[] NOTHING = {};

    private final NextArray<long[]> next = new NextArray<>(long[]::new, Long.BYTES);
    private long[][] segments = {};

    void makeIn(Memory memory) {
        next.makeIn(memory);
    }

    long[] segment(int bucket) {
        return segments[bucket / BUCKETS];
    }

    static int offset(int bucket) {
        return bucket % BUCKETS * LONGS;
    }

    /** Ensures that bucket {@code number} exists. A new bucket is empty. */
    void add(int number) {
        int segment = number / BUCKETS;
        if (segment >= segments.length) {
            int before = segments.length;
            segments = Arrays.copyOf(segments, Math.max(segment + 1, before * 2));
            Arrays.fill(segments, before, segments.length, NOTHING);
        }
        int end = offset(number) + LONGS;
        if (end > segments[segment].length) {
            long[] before = segments[segment];
            int length = Math.max(end, longerThan(before.length, segment));
            long[] longer = next.take(length);
            System.arraycopy(before, 0, longer, 0, before.length);
            segments[segment] = longer;
            boolean isWhole = length == BUCKETS * LONGS;
            next.announce(isWhole ? longerThan(0, segment + 1) : longerThan(length, segment));
        }
    }

    private static int longerThan(int length, int segment) {
        int longer = length + (length < SHORT ? length : length / LONGS / 2 * LONGS);
        return Math.min(BUCKETS * LONGS, Math.max(longer, segment * SHARE * LONGS));
    }

    /** Ensures that the first {@code count} buckets exist. */
    void addAll(int count) {
        for (int end = BUCKETS; end < count; end += BUCKETS) {
            add(end - 1);
        }
        add(count - 1);
    }

    void write(ImageOut out) {
        out.number(segments.length);
        for (long[] segment : segments) {
            out.block(segment);
        }
    }

    void read(ImageIn in) {
        segments = new long[in.length()][];
        for (int i = 0; i < segments.length; i++) {
            int at = i;
            in.longBlock(segment -> segments[at] = segment);
        }
    }

    /** Releases the segment that starts at this bucket, if any. The bucket and all later ones must be unused. */
    void dropFrom(int number) {
        if (number > 0 && offset(number) == 0) {
            segments[number / BUCKETS] = NOTHING;
        }
    }
}
