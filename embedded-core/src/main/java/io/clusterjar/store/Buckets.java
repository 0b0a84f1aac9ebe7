package io.clusterjar.store;

import io.clusterjar.base.Memory;
import io.clusterjar.time.RandomSource;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The buckets of a hash table whose entries are known by a position, which is not 0. The table grows and shrinks by one bucket at
 * a time.
 *
 * <pre>
 *   a bucket, 64 bytes:
 *   0            8             12         16
 *   | tags 0 - 7 | tags 8 - 11 | overflow | positions of 12 entries, four bytes each |
 * </pre>
 *
 * <p>A tag is eight bits of an entry's hash, 0 where there is none: a look at the tags mostly tells which entry can be
 * meant, or that none is. A bucket that is full goes on in another, its overflow.
 *
 * <p>Buckets are split in turn (linear hashing): of the {@code round} buckets, a power of two, the first {@code split}
 * have given half of their entries to the buckets {@code round} and on. When all have, the next round has twice as
 * many. So a scan can follow a cursor whose bits count from the highest down: it sees every entry that is there from
 * its first call to its last at least once.
 *
 * <p>One thread at a time. The order of entries follows from their hashes and the history of operations alone.
 */
abstract class Buckets {
    /** No entry has this position. */
    static final int NONE = 0;

    /** No cursor. */
    static final long AGAIN = -1;

    private static final int LONGS = BucketSegments.LONGS;
    private static final int PLACES = 12;
    private static final int FIRST_PLACES = 8; // those whose tags are in the first word
    /** Entries a bucket, on average, above which the table grows. */
    private static final int FULL = 6;
    /** Entries a bucket, on average, below which it shrinks. */
    private static final int EMPTY = 2;
    /** Buckets that one change may split or join. */
    private static final int STEPS = 2;
    /** Entries are drawn as if every bucket held so many; more are rare. */
    private static final int FAIR = 20;

    private static final int MAX_DRAWS = 2000;
    private static final int LONGEST_COUNTED = 49;
    private static final long EACH = 0x0101010101010101L;
    private static final long HIGHEST = 0x8080808080808080L;
    private static final long LOWER_HALF = 0xffffffffL;

    private final BucketSegments buckets = new BucketSegments();
    private final BucketSegments overflows = new BucketSegments(); // the first is never used: 0 says that there is none
    private int round; // 0 until there is an entry
    private int split;
    private int overflowCount;
    private int freeOverflow;
    private int size;
    private int paused;
    private int[] read = {};

    /** Lets what it grows by be made ahead in {@code memory}. */
    void makeIn(Memory memory) {
        buckets.makeIn(memory);
        overflows.makeIn(memory);
    }

    /** The hash of an entry. */
    abstract int hashOf(int position);

    /** Whether the entry at {@code position} is that of a key. */
    abstract boolean isOf(int position, int hash, byte[] buffer, int offset, int length);

    // ---- what there is

    /** How many entries. */
    final int size() {
        return size;
    }

    /** How many buckets, overflows not counted. */
    final int bucketCount() {
        return round + split;
    }

    /** What the buckets take. */
    final long bucketBytes() {
        return (long) (bucketCount() + overflowCount) * LONGS * Long.BYTES;
    }

    /** The entry of a key with this hash, or {@link #NONE}. */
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

    /** Reads the buckets of entries with these hashes, none of which waits for another; the sum means nothing. */
    final long touch(int[] hashes) {
        long sum = 0;
        for (int hash : hashes) {
            int bucket = bucketOf(hash);
            sum += buckets.segment(bucket)[BucketSegments.offset(bucket)];
        }
        return sum;
    }

    /** Puts in the place of each hash the position of an entry that may be meant, {@link #NONE} if none is seen at once. */
    final void guess(int[] hashes) {
        for (int i = 0; i < hashes.length; i++) {
            int bucket = bucketOf(hashes[i]);
            long[] in = buckets.segment(bucket);
            int at = BucketSegments.offset(bucket);
            long hits = zeroBytes(in[at] ^ tag(hashes[i]) * EACH);
            hashes[i] = hits == 0 ? NONE : position(in, at, Long.numberOfTrailingZeros(hits) >>> 3);
        }
    }

    // ---- changes

    /** Adds an entry that is not there yet. */
    final void link(int hash, int position) {
        if (round == 0) {
            round = 1;
            buckets.add(0);
        }
        for (int steps = STEPS; steps > 0 && grow(); steps--) {} // first, for memory may run out
        put(hash, position);
        size++;
    }

    /** Removes an entry. */
    final void unlink(int position) {
        exchange(hashOf(position), position, NONE);
        size--;
        for (int steps = STEPS; steps > 0 && shrink(); steps--) {}
    }

    /** Puts {@code to} in the place of {@code from}, nothing when it is {@link #NONE}. */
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

    /** Makes room for {@code count} entries at once, when there is none yet. */
    final void expand(int count) {
        int wanted = count / FULL + 1;
        if (size == 0 && wanted > bucketCount()) {
            buckets.addAll(wanted);
            round = Integer.highestOneBit(wanted);
            split = wanted - round;
        }
    }

    /** Splits or joins one bucket if there should be more or fewer; whether it did. */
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
                more = newOverflow(); // other arrays may hold the overflows now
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

    /** Makes sure that so many overflows are free, so that entries that were taken can be put for certain. */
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

    // ---- buckets

    private static long tag(int hash) {
        int tag = hash >>> 24;
        return tag == 0 ? 1 : tag;
    }

    /** The highest bit of each byte that is 0; perhaps of others above such a one, never of one below the first. */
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

    /** Reads a bucket and its overflows into {@link #read}, and empties them; how many entries there were. */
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

    /** Looks at a bucket: how many entries it has. {@link #seen} tells which, until the next change. */
    final int look(int bucket) {
        return read(bucket);
    }

    /** Entry {@code i} of the bucket that was looked at last. */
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

    // ---- all entries

    /** Any entry, all about equally likely; {@link #NONE} when there is none. */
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
        while (read(bucket) == 0) { // a table that is nearly empty: the next entry will do
            bucket = (bucket + 1) % bucketCount();
        }
        return read[0];
    }

    /**
     * Visits the entries of one bucket and of the bucket that was split from it. The first cursor is 0. An entry may be
     * visited more than once. The visitor may remove the entry that it is given, but must change nothing else.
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
        // one is added to the masked bits, counted from the highest down
        return Long.reverse(Long.reverse(cursor | ~(long) mask) + 1);
    }

    /**
     * Every entry once until the visit says false; whether it never did. The visit may remove the entry that it is
     * given, and change nothing else.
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

    // ---- as an image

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

    /** How many buckets hold how many entries; over 49 count as 49. */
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
