package io.clusterjar.engine.recording;

import org.jspecify.annotations.Nullable;

/**
 * The ways in which a data set differs from its replication history: writes that a replica failed to apply, and writes
 * that clients made on a writable replica. They stay with the data when it is saved, copied or promoted. Immutable.
 */
public final class Deviations {
    /** Adjacent writes count as one range. */
    static final int MAX_RANGES = 1024;

    /** The key hash of a range that includes the writes to all keys. */
    static final long ANY_KEY = 0;

    static final Deviations NONE = new Deviations(null, false);

    /** The writes of a term after {@code fromMark} and up to {@code toMark}. */
    private record Range(
            @Nullable Range earlier, int count, String node, int term, long fromMark, long toMark, long keyHash) {
        boolean includes(Position write, long writtenKeyHash) {
            return term == write.term()
                    && fromMark < write.mark()
                    && write.mark() <= toMark
                    && (keyHash == ANY_KEY || keyHash == writtenKeyHash);
        }
    }

    private final @Nullable Range last;
    private final boolean overflowed;

    private Deviations(@Nullable Range last, boolean overflowed) {
        this.last = last;
        this.overflowed = overflowed;
    }

    /** Adds the writes in the {@code length} marks up to {@code end}. */
    Deviations with(String node, Position end, long length, long keyHash) {
        Range earlier = last;
        long fromMark = end.mark() - length;
        if (earlier != null
                && earlier.term == end.term()
                && earlier.keyHash == keyHash
                && earlier.fromMark <= fromMark
                && fromMark <= earlier.toMark) {
            fromMark = earlier.fromMark;
            earlier = earlier.earlier;
        }
        int count = earlier == null ? 1 : earlier.count + 1;
        return count > MAX_RANGES
                ? new Deviations(last, true)
                : new Deviations(
                        new Range(earlier, count, node, end.term(), fromMark, end.mark(), keyHash), overflowed);
    }

    /** Returns the replica that skipped a replicated write or accepted a local one, or null if none did. */
    public @Nullable String replicaOf(Position write, long keyHash) {
        for (Range range = last; range != null; range = range.earlier) {
            if (range.includes(write, keyHash)) {
                return range.node;
            }
        }
        return null;
    }

    boolean overlap(EvictedWrites.Span span) {
        for (Range range = last; range != null; range = range.earlier) {
            if (range.term == span.term() && range.fromMark < span.lastMark() && span.firstMark() <= range.toMark) {
                return true;
            }
        }
        return overflowed;
    }

    boolean hasLocalWrites() {
        for (Range range = last; range != null; range = range.earlier) {
            if (range.term == Position.LOCAL_TERM) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if there are more deviations than these. */
    public boolean hasOverflowed() {
        return overflowed;
    }
}
