package io.clusterjar.engine.store;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * One page of {@code SCAN}, {@code HSCAN}, {@code SSCAN} or {@code ZSCAN}.
 *
 * <p>A bucket of {@link BucketTable} holds about six entries and a slot of a Redis table at most one on average. To
 * return pages of the same size as Redis, the cursor addresses the slots that Redis would have: an entry belongs to the
 * slot given by the low bits of its hash. The cursor is incremented from its highest bit down. A scan therefore returns
 * every entry that exists from its first page to its last, however the number of slots changes between pages.
 *
 * <p>The cursor is thus a position among the bit-reversed hashes. After the table has shrunk, it can point into the
 * middle of a slot. The entries before it are skipped, so that no entry is returned twice.
 *
 * <p>Positions are relative to an origin, and wrap around. A collection has the same hashes on all nodes, so the origin
 * replaces the hash seed of a Redis process: a scan that continues with another origin misses and repeats entries.
 */
final class TableScan {
    /** A page ends after this many slots per requested entry, even if the slots were empty. */
    private static final int SLOTS_PER_ENTRY = 10;

    private static final int INITIAL_ENTRIES = 16;

    private final PackedTable table;
    private final int origin;
    /** The bucket that was read last. Consecutive slots mostly share one. */
    private int bucket = -1;

    private int entries;
    private int[] positions = new int[INITIAL_ENTRIES];
    private int[] hashes = new int[INITIAL_ENTRIES];

    private TableScan(PackedTable table, int origin) {
        this.table = table;
        this.origin = origin;
    }

    /** Visits a page of a scan that starts at {@code origin}. A table that needs only one page ignores the origin. */
    static long page(PackedTable table, int origin, long cursor, long count, IntConsumer visitor) {
        boolean ignoresOrigin = origin == 0 || (cursor == 0 && page(table, 0, count, _ -> {}) == 0);
        return new TableScan(table, ignoresOrigin ? 0 : origin).visitPage(cursor, count, visitor);
    }

    /**
     * Visits whole slots until at least {@code count} entries were visited. The visitor must not modify the table.
     *
     * @return the cursor of the next page, or 0 after the last page
     */
    static long page(PackedTable table, long cursor, long count, IntConsumer visitor) {
        return new TableScan(table, 0).visitPage(cursor, count, visitor);
    }

    private long visitPage(long cursor, long count, IntConsumer visitor) {
        if (table.size() == 0) {
            return 0;
        }
        // With at least as many slots as buckets, all entries of a slot are in one bucket, or two with an origin.
        int mask = Math.max(table.redisSlots(), RedisSizes.tableSlots(table.bucketCount())) - 1;
        long slotsLeft = Math.min(count, Integer.MAX_VALUE) * SLOTS_PER_ENTRY;
        long visited = 0;
        long next = cursor;
        do {
            visited += visitSlot((int) next, mask, visitor);
            next = Long.reverse(Long.reverse(next | ~(long) mask) + 1);
        } while (next != 0 && slotsLeft-- > 0 && visited < count);
        return next;
    }

    private int visitSlot(int cursor, int mask, IntConsumer visitor) {
        int first = table.bucketOf(shift(cursor, origin) & mask);
        int last = table.bucketOf(shift(cursor | ~mask, origin) & mask);
        int visited = visitBucket(first, cursor, mask, visitor);
        return last == first ? visited : visited + visitBucket(last, cursor, mask, visitor);
    }

    /** Returns the hash that is {@code distance} positions later in the order of a scan. */
    private static int shift(int hash, int distance) {
        return Integer.reverse(Integer.reverse(hash) + distance);
    }

    private int visitBucket(int index, int cursor, int mask, IntConsumer visitor) {
        int slot = cursor & mask;
        int start = Integer.reverse(cursor);
        if (index != bucket) {
            read(index);
        }
        int visited = 0;
        for (int i = 0; i < entries; i++) {
            if ((hashes[i] & mask) == slot && Integer.compareUnsigned(Integer.reverse(hashes[i]), start) >= 0) {
                visitor.accept(positions[i]);
                visited++;
            }
        }
        return visited;
    }

    private void read(int next) {
        bucket = next;
        entries = table.loadBucket(next);
        if (entries > positions.length) {
            positions = Arrays.copyOf(positions, 2 * entries);
            hashes = Arrays.copyOf(hashes, 2 * entries);
        }
        for (int i = 0; i < entries; i++) {
            positions[i] = table.loadedEntry(i);
        }
        table.prefetchEntries(positions, entries);
        for (int i = 0; i < entries; i++) {
            hashes[i] = shift(table.hashOf(positions[i]), -origin);
        }
    }
}
