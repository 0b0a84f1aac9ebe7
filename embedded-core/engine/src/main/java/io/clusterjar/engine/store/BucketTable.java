package io.clusterjar.engine.store;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.time.RandomSource;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The buckets of a hash table whose entries are identified by a non-zero position. The table grows and shrinks by one
 * bucket at a time.
 *
 * <pre>
 *   a bucket of 12 cells, 64 bytes; with 10 cells, it has 56:
 *   0            8             12         16
 *   | tags 0 - 7 | tags 8 - 11 | overflow | positions of 12 entries, four bytes each |
 * </pre>
 *
 * <p>A tag is eight bits of an entry's hash, or 0 for an empty cell. The tags rule out most entries without reading
 * them. A full bucket continues in an overflow bucket.
 *
 * <p>The table uses linear hashing. Of the {@code round} buckets, a power of two, the first {@code split} have moved
 * half of their entries to the buckets from {@code round} on. When all are split, {@code round} doubles. A reverse
 * binary cursor, as in {@code dictScan}, therefore visits every entry that exists throughout a scan at least once.
 *
 * <p>Not thread-safe. The iteration order depends only on the hashes and the sequence of operations.
 */
abstract class BucketTable {
    static final int NONE = 0;

    /** Result of {@link #scanWhile} when the same cursor must be used again. */
    static final long REPEAT = -1;

    private static final int FIRST_CELLS = 8; // cells whose tags are in the first long
    /** Average entries per bucket at which the table grows. */
    private static final int GROW_LOAD = 6;
    /** Average entries per bucket below which the table shrinks. */
    private static final int SHRINK_LOAD = 2;
    /** Maximum buckets that one insertion or removal splits or merges. */
    private static final int MAX_RESIZE_STEPS = 2;
    /** Random selection treats every bucket as having this many cells. Fuller buckets are rare. */
    private static final int SAMPLE_CELLS = 20;

    private static final int MAX_SAMPLES = 2000;
    private static final int MAX_CHAIN_LENGTH = 49;
    private static final int[] NO_ENTRIES = {};
    private static final long LOW_BITS = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final long LOWER_HALF = 0xffffffffL;

    private final int cells;
    private final int longs; // per bucket
    private final long laterTagsMask; // the tags in the second long
    private final BucketSegments buckets;
    private final BucketSegments overflows; // index 0 means "none" and is never used
    private int round; // 0 until the first insertion
    private int split;
    private int overflowCount;
    private int freeOverflow;
    private int size;
    private int resizePauses;
    private int[] loaded = NO_ENTRIES;
    /** The reusable copy of {@link #loaded} that a visitor receives. */
    private int[] visited = NO_ENTRIES;

    /** Creates an empty table whose buckets have 10 or 12 cells. The order of entries is the same with both. */
    BucketTable(int cells) {
        this.cells = cells;
        longs = 2 + cells / 2;
        laterTagsMask = (1L << (cells - FIRST_CELLS) * Byte.SIZE) - 1;
        buckets = new BucketSegments(longs);
        overflows = new BucketSegments(longs);
    }

    /** Allocates future large segments ahead of time through {@code memory}. */
    void preallocateIn(Memory memory) {
        buckets.preallocateIn(memory);
        overflows.preallocateIn(memory);
    }

    abstract int hashOf(int position);

    abstract boolean matches(int position, int hash, byte[] buffer, int offset, int length);

    /** Loads entries into the CPU cache with independent reads, before {@link #hashOf} reads them one by one. */
    void prefetchEntries(int[] positions, int count) {}

    final int size() {
        return size;
    }

    /** Returns the number of buckets, excluding overflow buckets. */
    final int bucketCount() {
        return round + split;
    }

    final long bucketBytes() {
        return (long) (bucketCount() + overflowCount) * longs * Long.BYTES;
    }

    /** Returns the position of a key, or {@link #NONE}. */
    final int find(int hash, byte[] buffer, int offset, int length) {
        if (size == 0) {
            return NONE;
        }
        long tags = tag(hash) * LOW_BITS;
        int bucket = bucketOf(hash);
        long[] segment = buckets.segment(bucket);
        int at = buckets.offset(bucket);
        while (true) {
            for (long hits = zeroBytes(segment[at] ^ tags); hits != 0; hits &= hits - 1) {
                int position = position(segment, at, Long.numberOfTrailingZeros(hits) >>> 3);
                if (matches(position, hash, buffer, offset, length) && position != NONE) {
                    return position;
                }
            }
            long rest = segment[at + 1];
            for (long hits = zeroBytes(rest ^ tags) & laterTagsMask; hits != 0; hits &= hits - 1) {
                int position = position(segment, at, FIRST_CELLS + (Long.numberOfTrailingZeros(hits) >>> 3));
                if (matches(position, hash, buffer, offset, length) && position != NONE) {
                    return position;
                }
            }
            int nextOverflow = (int) (rest >>> Integer.SIZE);
            if (nextOverflow == 0) {
                return NONE;
            }
            segment = overflows.segment(nextOverflow);
            at = overflows.offset(nextOverflow);
        }
    }

    /**
     * Loads the buckets of these hashes into the CPU cache with independent reads. The result only keeps the reads
     * alive.
     */
    final long prefetchBuckets(int[] hashes) {
        long sum = 0;
        for (int hash : hashes) {
            int bucket = bucketOf(hash);
            sum += buckets.segment(bucket)[buckets.offset(bucket)];
        }
        return sum;
    }

    /** Replaces each hash with the position of the first of eight entries whose tag matches, or {@link #NONE}. */
    final void findCandidates(int[] hashes) {
        for (int i = 0; i < hashes.length; i++) {
            int bucket = bucketOf(hashes[i]);
            long[] segment = buckets.segment(bucket);
            int at = buckets.offset(bucket);
            long hits = zeroBytes(segment[at] ^ tag(hashes[i]) * LOW_BITS);
            hashes[i] = hits == 0 ? NONE : position(segment, at, Long.numberOfTrailingZeros(hits) >>> 3);
        }
    }

    /** Adds an entry that is not in the table. */
    final void link(int hash, int position) {
        if (round == 0) {
            round = 1;
            buckets.ensure(0);
        }
        for (int steps = MAX_RESIZE_STEPS; steps > 0 && grow(); steps--) {} // first, because allocation may fail
        put(hash, position);
        size++;
    }

    final void unlink(int position) {
        replace(hashOf(position), position, NONE);
        size--;
        for (int steps = MAX_RESIZE_STEPS; steps > 0 && shrink(); steps--) {}
    }

    /** Replaces position {@code from} with {@code to}, or clears the cell if that is {@link #NONE}. */
    final void replace(int hash, int from, int to) {
        int bucket = bucketOf(hash);
        long[] segment = buckets.segment(bucket);
        int at = buckets.offset(bucket);
        while (true) {
            for (int cell = 0; cell < cells; cell++) {
                if (position(segment, at, cell) == from) {
                    set(segment, at, cell, to == NONE ? 0 : tag(hash), to);
                    return;
                }
            }
            int nextOverflow = (int) (segment[at + 1] >>> Integer.SIZE);
            if (nextOverflow == 0) {
                throw new IllegalArgumentException("no table entry at position " + from);
            }
            segment = overflows.segment(nextOverflow);
            at = overflows.offset(nextOverflow);
        }
    }

    /** Sizes an empty table for {@code count} entries. */
    final void expand(int count) {
        int needed = count / GROW_LOAD + 1;
        if (size == 0 && needed > bucketCount()) {
            buckets.ensureAll(needed);
            round = Integer.highestOneBit(needed);
            split = needed - round;
        }
    }

    /** Splits or merges one bucket if the load requires it. Returns true if it did. */
    final boolean resizeStep() {
        return grow() || shrink();
    }

    private boolean grow() {
        if (round == 0 || size < GROW_LOAD * bucketCount() || resizePauses > 0) {
            return false;
        }
        buckets.ensure(round + split);
        int count = drain(split);
        if (++split == round) {
            round *= 2;
            split = 0;
        }
        reinsert(count);
        return true;
    }

    private boolean shrink() {
        if (size >= SHRINK_LOAD * bucketCount() || bucketCount() <= 1 || resizePauses > 0) {
            return false;
        }
        reserveOverflows(read(bucketCount() - 1) / cells + 1);
        if (split == 0) {
            round /= 2;
            split = round;
        }
        int last = round + --split;
        int count = drain(last);
        buckets.releaseFrom(last);
        reinsert(count);
        return true;
    }

    private void reinsert(int count) {
        prefetchEntries(loaded, count);
        for (int i = 0; i < count; i++) {
            put(hashOf(loaded[i]), loaded[i]);
        }
    }

    private void put(int hash, int position) {
        int bucket = bucketOf(hash);
        int overflow = 0;
        long[] segment = buckets.segment(bucket);
        int at = buckets.offset(bucket);
        while (true) {
            long free = zeroBytes(segment[at]);
            if (free != 0) {
                set(segment, at, Long.numberOfTrailingZeros(free) >>> 3, tag(hash), position);
                return;
            }
            free = zeroBytes(segment[at + 1]) & laterTagsMask;
            if (free != 0) {
                set(segment, at, FIRST_CELLS + (Long.numberOfTrailingZeros(free) >>> 3), tag(hash), position);
                return;
            }
            int nextOverflow = (int) (segment[at + 1] >>> Integer.SIZE);
            if (nextOverflow == 0) {
                nextOverflow = newOverflow(); // may reallocate the overflow segments
                segment = overflow == 0 ? buckets.segment(bucket) : overflows.segment(overflow);
                segment[at + 1] |= (long) nextOverflow << Integer.SIZE;
            }
            overflow = nextOverflow;
            segment = overflows.segment(nextOverflow);
            at = overflows.offset(nextOverflow);
        }
    }

    private int newOverflow() {
        int nextOverflow = freeOverflow;
        if (nextOverflow == 0) {
            addOverflow();
            nextOverflow = overflowCount;
        } else {
            long[] segment = overflows.segment(nextOverflow);
            int at = overflows.offset(nextOverflow);
            freeOverflow = (int) segment[at];
            segment[at] = 0;
        }
        return nextOverflow;
    }

    /** Reserves free overflow buckets, so that reinserting drained entries cannot fail. */
    final void reserveOverflows(int count) {
        int free = freeOverflow;
        for (int i = 0; i < count; i++) {
            if (free == 0) {
                addOverflow();
                overflows.segment(overflowCount)[overflows.offset(overflowCount)] = freeOverflow;
                freeOverflow = overflowCount;
            } else {
                free = (int) overflows.segment(free)[overflows.offset(free)];
            }
        }
    }

    private void addOverflow() {
        overflows.ensure(overflowCount + 1);
        overflowCount++;
    }

    private static long tag(int hash) {
        int tag = hash >>> 24;
        return tag == 0 ? 1 : tag;
    }

    /** Sets the high bit of each zero byte. False positives occur only above the lowest zero byte. */
    private static long zeroBytes(long word) {
        return word - LOW_BITS & ~word & HIGH_BITS;
    }

    final int bucketOf(int hash) {
        int bucket = hash & round - 1;
        return bucket < split ? hash & 2 * round - 1 : bucket;
    }

    private static int position(long[] segment, int at, int cell) {
        return (int) (segment[at + 2 + (cell >>> 1)] >>> ((cell & 1) << 5));
    }

    private static void set(long[] segment, int at, int cell, long tag, int position) {
        int word = at + (cell >>> 3);
        int shift = (cell & 7) << 3;
        segment[word] = segment[word] & ~(0xffL << shift) | tag << shift;
        int pair = at + 2 + (cell >>> 1);
        int half = (cell & 1) << 5;
        segment[pair] = segment[pair] & ~(LOWER_HALF << half) | (position & LOWER_HALF) << half;
    }

    /** Moves the entries of a bucket and its overflow buckets into {@link #loaded} and returns their number. */
    private int drain(int bucket) {
        int count = read(bucket);
        long[] segment = buckets.segment(bucket);
        int at = buckets.offset(bucket);
        int nextOverflow = (int) (segment[at + 1] >>> Integer.SIZE);
        Arrays.fill(segment, at, at + longs, 0);
        while (nextOverflow != 0) {
            segment = overflows.segment(nextOverflow);
            at = overflows.offset(nextOverflow);
            int next = (int) (segment[at + 1] >>> Integer.SIZE);
            Arrays.fill(segment, at, at + longs, 0);
            segment[at] = freeOverflow;
            freeOverflow = nextOverflow;
            nextOverflow = next;
        }
        return count;
    }

    /**
     * Loads a bucket for {@link #loadedEntry} and returns its entry count. The result is valid until the next change.
     */
    final int loadBucket(int bucket) {
        return read(bucket);
    }

    /** Returns entry {@code i} of the bucket that was loaded last. */
    final int loadedEntry(int i) {
        return loaded[i];
    }

    private int read(int bucket) {
        int count = 0;
        long[] in = buckets.segment(bucket);
        int at = buckets.offset(bucket);
        while (true) {
            if (loaded.length < count + cells) {
                loaded = Arrays.copyOf(loaded, count + 2 * cells);
            }
            for (int cell = 0; cell < cells; cell++) {
                int position = position(in, at, cell);
                if (position != NONE) {
                    loaded[count++] = position;
                }
            }
            int nextOverflow = (int) (in[at + 1] >>> Integer.SIZE);
            if (nextOverflow == 0) {
                return count;
            }
            in = overflows.segment(nextOverflow);
            at = overflows.offset(nextOverflow);
        }
    }

    /** Returns a roughly uniform random entry, or {@link #NONE} if the table is empty. */
    final int random(RandomSource random) {
        if (size == 0) {
            return NONE;
        }
        int bucket = 0;
        for (int attempt = 0; attempt < MAX_SAMPLES; attempt++) {
            bucket = random.nextInt(bucketCount());
            int count = read(bucket);
            int index = random.nextInt(Math.max(SAMPLE_CELLS, count));
            if (index < count) {
                return loaded[index];
            }
        }
        while (read(bucket) == 0) { // nearly empty table: take the next entry
            bucket = (bucket + 1) % bucketCount();
        }
        return loaded[0];
    }

    /**
     * Visits the entries of one bucket and of the bucket that was split from it. A scan starts at cursor 0 and may
     * visit an entry more than once. The visitor may remove the current entry but must change nothing else.
     *
     * @return the next cursor, 0 at the end, or {@link #REPEAT} to repeat a step that the visitor stopped
     */
    final long scanWhile(long cursor, IntPredicate visitor) {
        if (size == 0) {
            return 0;
        }
        int mask = round - 1;
        int bucket = (int) cursor & mask;
        if (!visit(bucket, visitor) || bucket < split && !visit(bucket + round, visitor)) {
            return REPEAT;
        }
        // Increment the masked bits from the highest bit down.
        return Long.reverse(Long.reverse(cursor | ~(long) mask) + 1);
    }

    /**
     * Visits every entry once, and returns false if the visitor stopped early. The visitor may remove the current entry
     * but must change nothing else.
     */
    final boolean forEachWhile(IntPredicate visitor) {
        for (int bucket = 0; bucket < bucketCount(); bucket++) {
            if (!visit(bucket, visitor)) {
                return false;
            }
        }
        return true;
    }

    private boolean visit(int bucket, IntPredicate visitor) {
        resizePauses++;
        try {
            int count = read(bucket);
            prefetchEntries(loaded, count);
            int[] entries = visited.length < count ? new int[loaded.length] : visited;
            visited = NO_ENTRIES; // the visitor can start another scan
            System.arraycopy(loaded, 0, entries, 0, count);
            int accepted = 0;
            while (accepted < count && visitor.test(entries[accepted])) {
                accepted++;
            }
            visited = entries;
            return accepted == count;
        } finally {
            resizePauses--;
        }
    }

    void write(CheckpointWriter out) {
        buckets.write(out);
        overflows.write(out);
        out.number(round);
        out.number(split);
        out.number(overflowCount);
        out.number(freeOverflow);
        out.number(size);
    }

    void read(CheckpointReader in) {
        buckets.read(in);
        overflows.read(in);
        round = in.count();
        split = in.count();
        overflowCount = in.count();
        freeOverflow = in.count();
        size = in.count();
    }

    /** Returns a histogram of entries per bucket, capped at 49. */
    final int[] chainLengths() {
        int[] counts = new int[MAX_CHAIN_LENGTH + 1];
        int longest = 0;
        for (int bucket = 0; bucket < bucketCount(); bucket++) {
            int length = Math.min(MAX_CHAIN_LENGTH, read(bucket));
            counts[length]++;
            longest = Math.max(longest, length);
        }
        return Arrays.copyOf(counts, longest + 1);
    }
}
