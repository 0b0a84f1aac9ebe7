package io.clusterjar.engine.store;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/**
 * A hash table whose entries are bytes in {@link PageAllocator}, so that the garbage collector sees only a few arrays.
 * An entry is identified by its position.
 *
 * <pre>
 *   0      4        6       7              8         8 + P                 end - T   end
 *   | hash | length | flags | key length   | prefix  | key | value ...     | tail    |
 * </pre>
 *
 * <p>The prefix length (P) is the same for all entries. Only entries with the {@link #HAS_TAIL} flag have a tail (T).
 * The owner defines the prefix, value, tail and lower six flags. For a key of 255 bytes or more, the key length is 255
 * and the real length is in the four bytes before the key.
 */
class PackedTable extends BucketTable {
    static final int HEADER_BYTES = 8;
    static final int HAS_TAIL = 0x40;

    private static final int FLAGS_AT = 6;
    private static final int KEY_LENGTH_AT = 7;
    private static final int LONG_KEY = 255;
    private static final int OBJECTS_BYTES = 400;
    private static final int CHANGES_PER_COMPACTION = 512;
    /** Skipping this many free blocks costs as much as moving one entry. */
    private static final int FREE_BLOCKS_PER_STEP = 8;
    /** Redis shrinks a table that has more slots per entry. */
    private static final int MAX_REDIS_SLOTS_PER_ENTRY = 10;
    /** If Redis only inserts, it has finished rehashing when the doubled table is this full. */
    private static final int REHASHED_AT_PERCENT = 80;

    private final PageAllocator pages = new PageAllocator();
    private final long seed;
    private final int prefixBytes;
    private final int tailBytes;
    private int changes;
    /** The memory that Redis would use for the key strings. */
    private long redisKeyBytes;
    /** The number of slots that a Redis table would have after the same insertions and removals. */
    private int redisSlots = RedisSizes.tableSlots(0);
    /** Never read. The write prevents the JIT from eliminating the loads in {@link #prefetch}. */
    @SuppressWarnings("UnusedVariable")
    private long prefetchSink;

    private int compactionCursor = NONE; // next block of the page that is being compacted

    /**
     * Creates an empty table.
     *
     * @param seed determines the hashes, and thus the order
     * @param prefixBytes bytes before each key
     * @param tailBytes bytes at the end of an entry with the {@link #HAS_TAIL} flag
     */
    PackedTable(long seed, int prefixBytes, int tailBytes) {
        this.seed = seed;
        this.prefixBytes = prefixBytes;
        this.tailBytes = tailBytes;
    }

    @Override
    final void preallocateIn(Memory memory) {
        super.preallocateIn(memory);
        pages.preallocateIn(memory);
    }

    /** Returns the position of a key, or {@link #NONE}. */
    final int find(byte[] buffer, int offset, int length) {
        return size() == 0 ? NONE : find(ByteHash.hash(buffer, offset, length, seed), buffer, offset, length);
    }

    /**
     * Loads the buckets and entries of these keys into the CPU cache together, so that {@link #find} does not stall.
     */
    final void prefetch(byte[] buffer, int[] offsets, int[] lengths, int count) {
        if (size() == 0) {
            return;
        }
        int[] candidates = new int[count];
        for (int i = 0; i < count; i++) {
            candidates[i] = ByteHash.hash(buffer, offsets[i], lengths[i], seed);
        }
        long sum = prefetchBuckets(candidates);
        findCandidates(candidates);
        for (int position : candidates) {
            sum += pages.page(position)[PageAllocator.offset(position)];
        }
        prefetchSink = sum;
    }

    @Override
    final boolean matches(int position, int hash, byte[] buffer, int offset, int length) {
        byte[] page = pages.page(position);
        int at = PageAllocator.offset(position);
        if (Bytes.intLe(page, at) != hash) {
            return false;
        }
        int key = at + HEADER_BYTES + prefixBytes;
        int storedLength = page[at + KEY_LENGTH_AT] & 0xff;
        if (storedLength == LONG_KEY) {
            storedLength = Bytes.intLe(page, key);
            key += Integer.BYTES;
        }
        return storedLength == length && Arrays.equals(page, key, key + length, buffer, offset, offset + length);
    }

    @Override
    final int hashOf(int position) {
        return Bytes.intLe(pages.page(position), PageAllocator.offset(position));
    }

    /** Returns the heap use without reusable free space. */
    final long usedBytes() {
        return OBJECTS_BYTES + pages.usedBytes() + bucketBytes();
    }

    /** Returns the heap use including free space. */
    final long capacityBytes() {
        return OBJECTS_BYTES + pages.capacityBytes() + bucketBytes();
    }

    final long redisKeyBytes() {
        return redisKeyBytes;
    }

    final int redisSlots() {
        return redisSlots;
    }

    /** Returns the memory that Redis would use for a value with this table, without entries and their strings. */
    final long redisTableBytes() {
        // After doubling a table, Redis keeps the old one until enough commands have used it. Reads are not tracked
        // here, so half of the old table is counted for as long as it may exist.
        boolean rehashing = size() > redisSlots / 2 && size() * 100L < (long) redisSlots * REHASHED_AT_PERCENT;
        long slots = rehashing ? redisSlots + redisSlots / 4L : redisSlots;
        return RedisSizes.OBJECT + RedisSizes.TABLE + slots * RedisSizes.POINTER;
    }

    /** Recomputes {@link #redisKeyBytes()}, which a checkpoint does not contain. */
    final void recountRedisKeyBytes() {
        redisKeyBytes = 0;
        forEachWhile(position -> {
            redisKeyBytes += RedisSizes.text(keyLength(position));
            return true;
        });
    }

    /** Returns the page of an entry, valid until the next {@link #add} or {@link #resize}. */
    final byte[] page(int position) {
        return pages.page(position);
    }

    static int prefixOffset(int position) {
        return PageAllocator.offset(position) + HEADER_BYTES;
    }

    final int keyOffset(int position) {
        int at = PageAllocator.offset(position);
        int key = at + HEADER_BYTES + prefixBytes;
        return (pages.page(position)[at + KEY_LENGTH_AT] & 0xff) == LONG_KEY ? key + Integer.BYTES : key;
    }

    final int keyLength(int position) {
        byte[] page = pages.page(position);
        int at = PageAllocator.offset(position);
        int length = page[at + KEY_LENGTH_AT] & 0xff;
        return length == LONG_KEY ? Bytes.intLe(page, at + HEADER_BYTES + prefixBytes) : length;
    }

    /** Returns a copy of the key. */
    final byte[] key(int position) {
        int offset = keyOffset(position);
        return Arrays.copyOfRange(pages.page(position), offset, offset + keyLength(position));
    }

    final int valueOffset(int position) {
        return keyOffset(position) + keyLength(position);
    }

    final int tailOffset(int position) {
        return PageAllocator.offset(position) + pages.lengthBytes(position) - tailBytes;
    }

    final int flags(int position) {
        return pages.page(position)[PageAllocator.offset(position) + FLAGS_AT];
    }

    /** Sets the owner's flags and preserves {@link #HAS_TAIL}. */
    final void setFlags(int position, int flags) {
        byte[] page = pages.page(position);
        int at = PageAllocator.offset(position) + FLAGS_AT;
        page[at] = (byte) (page[at] & HAS_TAIL | flags);
    }

    /**
     * Adds an entry for a new key, with no flags and {@code valueBytes} of space for the value.
     *
     * @return the position; the caller must write the prefix and the value
     */
    final int add(byte[] buffer, int offset, int length, int valueBytes) {
        boolean isLong = length >= LONG_KEY;
        int keyBytes = isLong ? length + Integer.BYTES : length;
        int position = pages.allocate(Math.addExact(HEADER_BYTES + prefixBytes + keyBytes, valueBytes));
        int hash = ByteHash.hash(buffer, offset, length, seed);
        byte[] page = pages.page(position);
        int at = PageAllocator.offset(position);
        Bytes.putIntLe(page, at, hash);
        page[at + KEY_LENGTH_AT] = (byte) (isLong ? LONG_KEY : length);
        if (isLong) {
            Bytes.putIntLe(page, at + HEADER_BYTES + prefixBytes, length);
        }
        System.arraycopy(buffer, offset, page, at + HEADER_BYTES + prefixBytes + keyBytes - length, length);
        link(hash, position);
        redisKeyBytes += RedisSizes.text(length);
        if (size() > redisSlots) {
            redisSlots = RedisSizes.tableSlots(size());
        }
        return position;
    }

    /**
     * Resizes an entry, and adds or removes its tail. Preserves the prefix, the key, an existing tail and as much of
     * the value as fits.
     *
     * @return the new position
     */
    final int resize(int position, int valueBytes, boolean hasTail) {
        int bytes = Math.addExact(valueOffset(position) - PageAllocator.offset(position), valueBytes);
        bytes = Math.addExact(bytes, hasTail ? tailBytes : 0);
        int length = pages.lengthBytes(position);
        boolean fits = bytes <= length && length <= 2 * bytes + HEADER_BYTES;
        int to = fits ? position : move(position, bytes, hasTail);
        if ((flags(to) & HAS_TAIL) != 0 != hasTail) {
            page(to)[PageAllocator.offset(to) + FLAGS_AT] ^= HAS_TAIL;
        }
        return to;
    }

    private int move(int from, int bytes, boolean hasTail) {
        boolean keepsTail = hasTail && (flags(from) & HAS_TAIL) != 0;
        int to = pages.allocate(bytes);
        byte[] source = page(from);
        byte[] target = page(to);
        int at = PageAllocator.offset(from);
        int toAt = PageAllocator.offset(to);
        Bytes.putIntLe(target, toAt, Bytes.intLe(source, at));
        target[toAt + FLAGS_AT] = (byte) (source[at + FLAGS_AT] & (keepsTail ? -1 : ~HAS_TAIL));
        target[toAt + KEY_LENGTH_AT] = source[at + KEY_LENGTH_AT];
        int commonBytes = Math.min(pages.lengthBytes(from), pages.lengthBytes(to));
        System.arraycopy(source, at + HEADER_BYTES, target, toAt + HEADER_BYTES, commonBytes - HEADER_BYTES);
        if (keepsTail) {
            System.arraycopy(source, tailOffset(from), target, tailOffset(to), tailBytes);
        }
        replace(hashOf(from), from, to);
        onMoved(from, to);
        pages.free(from);
        return to;
    }

    /** Called when an entry has moved, so that stored positions can be updated. Both positions are still readable. */
    void onMoved(int from, int to) {}

    @Override
    void write(CheckpointWriter out) {
        super.write(out);
        pages.write(out);
        out.number(compactionCursor);
    }

    @Override
    void read(CheckpointReader in) {
        super.read(in);
        pages.read(in);
        compactionCursor = (int) in.number();
        redisSlots = RedisSizes.tableSlots(size());
    }

    final long seed() {
        return seed;
    }

    final void remove(int position) {
        unlink(position);
        redisKeyBytes -= RedisSizes.text(keyLength(position));
        if ((long) size() * MAX_REDIS_SLOTS_PER_ENTRY < redisSlots) {
            redisSlots = RedisSizes.tableSlots(size());
        }
        pages.free(position);
    }

    /** Removes a key and returns true if it existed. May move other entries. */
    final boolean delete(byte[] buffer, int offset, int length) {
        int position = find(buffer, offset, length);
        if (position != NONE) {
            remove(position);
            compactIfDue();
        }
        return position != NONE;
    }

    /** Calls {@link #compact} after every few hundred changes. The owner must not keep positions across this call. */
    final void compactIfDue() {
        if (++changes % CHANGES_PER_COMPACTION == 0) {
            compact(2 * CHANGES_PER_COMPACTION);
        }
    }

    /**
     * Performs incremental compaction: merges buckets and evacuates sparse pages. Positions and pages change.
     *
     * @param steps the maximum number of entries or buckets to move
     * @return true if more work remains
     */
    final boolean compact(int steps) {
        int left = steps * FREE_BLOCKS_PER_STEP;
        while (left > 0 && resizeStep()) {
            left -= FREE_BLOCKS_PER_STEP;
        }
        while (left > 0) {
            if (compactionCursor == NONE) {
                compactionCursor = pages.beginEvacuation();
            }
            if (compactionCursor == NONE) {
                return false;
            }
            int next = pages.next(compactionCursor);
            boolean used = pages.withdraw(compactionCursor);
            if (used && !relocate(compactionCursor)) {
                return false;
            }
            left -= used ? FREE_BLOCKS_PER_STEP : 1;
            compactionCursor = next;
            if (next == NONE) {
                pages.finishEvacuation();
            }
        }
        return true;
    }

    /** Moves an entry to a new block. Returns false if the table is full. */
    private boolean relocate(int position) {
        try {
            move(position, pages.lengthBytes(position), (flags(position) & HAS_TAIL) != 0);
            return true;
        } catch (TableFullError full) {
            return false;
        }
    }
}
