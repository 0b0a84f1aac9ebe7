package io.clusterjar.store;

import io.clusterjar.base.Memory;
import io.clusterjar.time.RandomSource;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The buckets of a hash table whose entries are identified by a non-zero position. The table grows and shrinks by one
 * bucket at a time.
 *
 * <pre>
 *   a bucket, 64 bytes:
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
abstract class Buckets {
    static final int NONE = 0;

    /** Result of {@link #scanWhile} when the same cursor must be used again. */
    static final long AGAIN = -1;

    private static final int LONGS = BucketSegments.LONGS;
    private static final int PLACES = 12;
    private static final int FIRST_PLACES = 8; // cells whose tags are in the first long
    /** Average entries per bucket at which the table grows. */
    private static final int FULL = 6;
    /** Average entries per bucket below which the table shrinks. */
    private static final int EMPTY = 2;
    /** Maximum buckets that one insertion or removal splits or merges. */
    private static final int STEPS = 2;
    /** Random selection treats every bucket as having this many cells. Fuller buckets are rare. */
    private static final int FAIR = 20;

    private static final int MAX_DRAWS = 2000;
    private static final int LONGEST_COUNTED = 49;
    private static final long EACH = 0x0101010101010101L;
    private static final long HIGHEST = 0x8080808080808080L;
    private static final long LOWER_HALF = 0xffffffffL;

    private final BucketSegments buckets = new BucketSegments();
    private final BucketSegments overflows = new BucketSegments(); // index 0 means "none" and is never used
    private int round; // 0 until the first insertion
    private int split;
    private int overflowCount;
    private int freeOverflow;
    private int size;
    private int paused;
    private int[] read = {};

    /** Allocates future large segments ahead of time through {@code memory}. */
    void makeIn(Memory memory) {
        buckets.makeIn(memory);
        overflows.makeIn(memory);
    }

    abstract int hashOf(int position);

    abstract boolean isOf(int position, int hash, byte[] buffer, int offset, int length);


    final int size() {
        return size;
    }

    /** Returns the number of buckets, excluding overflow buckets. */
    final int bucketCount() {
        return round + split;
    }

    final long bucketBytes() {
        return (long) (bucketCount() + overflowCount) * LONGS * Long.BYTES;
    }

    /** Returns the position of a key, or {@link #NONE}. */
    final int find(int hash, byte[] buffer, int offset, int length) {
        if (size == 0) {
            return NONE;
        }
        long tags = tag(hash) * EACH;
        int bucket = bucketOf(hash);
        long[] in = buckets.segment(bucket);
        int at = BucketSegments.offset(bucket);
        while (true) {
            for (long hits = zeroBytes(in[at] ^ tags); hits != 0; hits &= hits - 1) {
                int position = position(in, at, Long.numberOfTrailingZeros(hits) >>> 3);
                if (isOf(position, hash, buffer, offset, length) && position != NONE) {
                    return position;
                }
            }
            long rest = in[at + 1];
            for (long hits = zeroBytes(rest ^ tags) & LOWER_HALF; hits != 0; hits &= hits - 1) {
                int position = position(in, at, FIRST_PLACES + (Long.numberOfTrailingZeros(hits) >>> 3));
                if (isOf(position, hash, buffer, offset, length) && position != NONE) {
                    return position;
                }
            }
            int more = (int) (rest >>> Integer.SIZE);
            if (more == 0) {
                return NONE;
            }
            in = overflows.segment(more);
            at = BucketSegments.offset(more);
        }
    }

    /**
     * Loads the buckets of these hashes into the CPU cache with independent reads. The result only keeps the reads
     * alive.
     */
    final long touch(int[] hashes) {
        long sum = 0;
        for (int hash : hashes) {
            int bucket = bucketOf(hash);
            sum += buckets.segment(bucket)[BucketSegments.offset(bucket)];
        }
        return sum;
    }

    /** Replaces each hash with the position of the first of eight entries whose tag matches, or {@link #NONE}. */
    final void guess(int[] hashes) {
        for (int i = 0; i < hashes.length; i++) {
            int bucket = bucketOf(hashes[i]);
            long[] in = buckets.segment(bucket);
            int at = BucketSegments.offset(bucket);
            long hits = zeroBytes(in[at] ^ tag(hashes[i]) * EACH);
            hashes[i] = hits == 0 ? NONE : position(in, at, Long.numberOfTrailingZeros(hits) >>> 3);
        }
    }


    /** Adds an entry that is not in the table. */
    final void link(int hash, int position) {
        if (round == 0) {
            round = 1;
            buckets.add(0);
        }
        for (int steps = STEPS; steps > 0 && grow(); steps--) {} // first, because allocation may fail
        put(hash, position);
        size++;
    }

    final void unlink(int position) {
        exchange(hashOf(position), position, NONE);
        size--;
        for (int steps = STEPS; steps > 0 && shrink(); steps--) {}
    }

    /** Replaces position {@code from} with {@code to}, or clears the cell if that is {@link #NONE}. */
    final void exchange(int hash, int from, int to) {
        int bucket = bucketOf(hash);
        long[] in = buckets.segment(bucket);
        int at = BucketSegments.offset(bucket);
        while (true) {
            for (int place = 0; place < PLACES; place++) {
                if (position(in, at, place) == from) {
                    set(in, at, place, to == NONE ? 0 : tag(hash), to);
                    return;
                }
            }
            int more = (int) (in[at + 1] >>> Integer.SIZE);
            if (more == 0) {
                throw new IllegalArgumentException("no table entry at position " + from);
            }
            in = overflows.segment(more);
            at = BucketSegments.offset(more);
        }
    }

    /** Sizes an empty table for {@code count} entries. */
    final void expand(int count) {
        int wanted = count / FULL + 1;
        if (size == 0 && wanted > bucketCount()) {
            buckets.addAll(wanted);
            round = Integer.highestOneBit(wanted);
            split = wanted - round;
        }
    }

    /** Splits or merges one bucket if the load requires it. Returns true if it did. */
    final boolean adjust() {
        return grow() || shrink();
    }

    private boolean grow() {
        if (round == 0 || size < FULL * bucketCount() || paused > 0) {
            return false;
        }
        buckets.add(round + split);
        int count = take(split);
        if (++split == round) {
            round *= 2;
            split = 0;
        }
        putRead(count);
        return true;
    }

    private boolean shrink() {
        if (size >= EMPTY * bucketCount() || bucketCount() <= 1 || paused > 0) {
            return false;
        }
        reserveOverflows(read(bucketCount() - 1) / PLACES + 1);
        if (split == 0) {
            round /= 2;
            split = round;
        }
        int last = round + --split;
        int count = take(last);
        buckets.dropFrom(last);
        putRead(count);
        return true;
    }

    private void putRead(int count) {
        for (int i = 0; i < count; i++) {
            put(hashOf(read[i]), read[i]);
        }
    }

    private void put(int hash, int position) {
        int bucket = bucketOf(hash);
        int overflow = 0;
        long[] in = buckets.segment(bucket);
        int at = BucketSegments.offset(bucket);
        while (true) {
            long free = zeroBytes(in[at]);
            if (free != 0) {
                set(in, at, Long.numberOfTrailingZeros(free) >>> 3, tag(hash), position);
                return;
            }
            free = zeroBytes(in[at + 1]) & LOWER_HALF;
            if (free != 0) {
                set(in, at, FIRST_PLACES + (Long.numberOfTrailingZeros(free) >>> 3), tag(hash), position);
                return;
            }
            int more = (int) (in[at + 1] >>> Integer.SIZE);
            if (more == 0) {
                more = newOverflow(); // may reallocate the overflow segments
                in = overflow == 0 ? buckets.segment(bucket) : overflows.segment(overflow);
                in[at + 1] |= (long) more << Integer.SIZE;
            }
            overflow = more;
            in = overflows.segment(more);
            at = BucketSegments.offset(more);
        }
    }

    private int newOverflow() {
        int more = freeOverflow;
        if (more == 0) {
            addOverflow();
            more = overflowCount;
        } else {
            long[] in = overflows.segment(more);
            int at = BucketSegments.offset(more);
            freeOverflow = (int) in[at];
            in[at] = 0;
        }
        return more;
    }

    /** Reserves free overflow buckets, so that reinserting drained entries cannot fail. */
    final void reserveOverflows(int count) {
        int free = freeOverflow;
        for (int i = 0; i < count; i++) {
            if (free == 0) {
                addOverflow();
                overflows.segment(overflowCount)[BucketSegments.offset(overflowCount)] = freeOverflow;
                freeOverflow = overflowCount;
            } else {
                free = (int) overflows.segment(free)[BucketSegments.offset(free)];
            }
        }
    }

    private void addOverflow() {
        overflows.add(overflowCount + 1);
        overflowCount++;
    }


    private static long tag(int hash) {
        int tag = hash >>> 24;
        return tag == 0 ? 1 : tag;
    }

    /** Sets the high bit of each zero byte. False positives occur only above the lowest zero byte. */
    private static long zeroBytes(long word) {
        return word - EACH & ~word & HIGHEST;
    }

    final int bucketOf(int hash) {
        int bucket = hash & round - 1;
        return bucket < split ? hash & 2 * round - 1 : bucket;
    }

    private static int position(long[] in, int at, int place) {
        return (int) (in[at + 2 + (place >>> 1)] >>> ((place & 1) << 5));
    }

    private static void set(long[] in, int at, int place, long tag, int position) {
        int word = at + (place >>> 3);
        int shift = (place & 7) << 3;
        in[word] = in[word] & ~(0xffL << shift) | tag << shift;
        int pair = at + 2 + (place >>> 1);
        int half = (place & 1) << 5;
        in[pair] = in[pair] & ~(LOWER_HALF << half) | (position & LOWER_HALF) << half;
    }

    /** Moves the entries of a bucket and its overflow buckets into {@link #read} and returns their number. */
    private int take(int bucket) {
        int count = read(bucket);
        long[] in = buckets.segment(bucket);
        int at = BucketSegments.offset(bucket);
        int more = (int) (in[at + 1] >>> Integer.SIZE);
        Arrays.fill(in, at, at + LONGS, 0);
        while (more != 0) {
            in = overflows.segment(more);
            at = BucketSegments.offset(more);
            int next = (int) (in[at + 1] >>> Integer.SIZE);
            Arrays.fill(in, at, at + LONGS, 0);
            in[at] = freeOverflow;
            freeOverflow = more;
            more = next;
        }
        return count;
    }

    /** Loads a bucket for {@link #seen} and returns its entry count. The result is valid until the next change. */
    final int look(int bucket) {
        return read(bucket);
    }

    /** Returns entry {@code i} of the bucket that was loaded last. */
    final int seen(int i) {
        return read[i];
    }

    private int read(int bucket) {
        int count = 0;
        long[] in = buckets.segment(bucket);
        int at = BucketSegments.offset(bucket);
        while (true) {
            if (read.length < count + PLACES) {
                read = Arrays.copyOf(read, count + 2 * PLACES);
            }
            for (int place = 0; place < PLACES; place++) {
                int position = position(in, at, place);
                if (position != NONE) {
                    read[count++] = position;
                }
            }
            int more = (int) (in[at + 1] >>> Integer.SIZE);
            if (more == 0) {
                return count;
            }
            in = overflows.segment(more);
            at = BucketSegments.offset(more);
        }
    }


    /** Returns a roughly uniform random entry, or {@link #NONE} if the table is empty. */
    final int random(RandomSource random) {
        if (size == 0) {
            return NONE;
        }
        int bucket = 0;
        for (int draw = 0; draw < MAX_DRAWS; draw++) {
            bucket = random.nextInt(bucketCount());
            int count = read(bucket);
            int index = random.nextInt(Math.max(FAIR, count));
            if (index < count) {
                return read[index];
            }
        }
        while (read(bucket) == 0) { // nearly empty table: take the next entry
            bucket = (bucket + 1) % bucketCount();
        }
        return read[0];
    }

    /**
     * Visits the entries of one bucket and of the bucket that was split from it. A scan starts at cursor 0 and may
     * visit an entry more than once. The visitor may remove the current entry but must change nothing else.
     *
     * @return the next cursor, 0 at the end, or {@link #AGAIN} to repeat a step that the visitor stopped
     */
    final long scanWhile(long cursor, IntPredicate visitor) {
        if (size == 0) {
            return 0;
        }
        int mask = round - 1;
        int bucket = (int) cursor & mask;
        if (!visit(bucket, visitor) || bucket < split && !visit(bucket + round, visitor)) {
            return AGAIN;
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
        paused++;
        try {
            int count = read(bucket);
            int[] entries = Arrays.copyOf(read, count);
            for (int position : entries) {
                if (!visitor.test(position)) {
                    return false;
                }
            }
            return true;
        } finally {
            paused--;
        }
    }


    void write(ImageOut out) {
        buckets.write(out);
        overflows.write(out);
        out.number(round);
        out.number(split);
        out.number(overflowCount);
        out.number(freeOverflow);
        out.number(size);
    }

    void read(ImageIn in) {
        buckets.read(in);
        overflows.read(in);
        round = in.count();
        split = in.count();
        overflowCount = in.count();
        freeOverflow = in.count();
        size = in.count();
    }

    /** Returns a histogram of entries per bucket, capped at 49. */
    final int[] chains() {
        int[] counts = new int[LONGEST_COUNTED + 1];
        int longest = 0;
        for (int bucket = 0; bucket < bucketCount(); bucket++) {
            int length = Math.min(LONGEST_COUNTED, read(bucket));
            counts[length]++;
            longest = Math.max(longest, length);
        }
        return Arrays.copyOf(counts, longest + 1);
    }
}
