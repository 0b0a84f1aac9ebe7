package io.clusterjar.engine.store;

import static io.clusterjar.engine.store.EntryFormat.FLAGS_AT;
import static io.clusterjar.engine.store.EntryFormat.LONG_KEY;
import static io.clusterjar.engine.store.EntryFormat.LONG_KEY_HEADER_BYTES;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/**
 * A hash table whose entries are bytes in {@link PageAllocator}, so that the garbage collector sees only a few arrays.
 * An entry is identified by its position, and {@link EntryFormat} describes its bytes.
 *
 * <p>The prefix length is the same for all entries. Only entries with the {@link #HAS_TAIL} flag have a tail. The owner
 * defines the prefix, value, tail and lower six flags.
 */
class PackedTable extends BucketTable {
    static final int HAS_TAIL = 0x40;

    /** A shrinking entry moves if its block exceeds twice the needed length by more than this. */
    private static final int SLACK_BYTES = 8;

    private static final int OBJECTS_BYTES = 400;
    private static final int CHANGES_PER_COMPACTION = 512;
    /** Skipping this many free blocks costs as much as moving one entry. */
    private static final int FREE_BLOCKS_PER_STEP = 8;
    /** Redis shrinks a table that has more slots per entry. */
    private static final int MAX_REDIS_SLOTS_PER_ENTRY = 10;
    /** If Redis only inserts, it has finished rehashing when the doubled table is this full. */
    private static final int REHASHED_AT_PERCENT = 80;

    private final PageAllocator pages;
    private final EntryFormat format;
    private final long seed;
    /** The offset of a short key in its entry. */
    private final int keyAt;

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

    /** Creates an empty table for the elements of a collection, with {@code prefixBytes} before each. */
    PackedTable(int prefixBytes) {
        this(prefixBytes, PageAllocator.MAX_PAGES);
    }

    /** Creates an empty table for the elements of a collection that has at most {@code maxPages} pages. */
    PackedTable(int prefixBytes, int maxPages) {
        this(EntryFormat.ELEMENTS, 0, prefixBytes, 0, maxPages);
    }

    /**
     * Creates an empty table.
     *
     * @param seed determines the hashes, and thus the order
     * @param prefixBytes bytes before each key
     * @param tailBytes bytes at the end of an entry with the {@link #HAS_TAIL} flag
     */
    PackedTable(EntryFormat format, long seed, int prefixBytes, int tailBytes) {
        this(format, seed, prefixBytes, tailBytes, PageAllocator.MAX_PAGES);
    }

    private PackedTable(EntryFormat format, long seed, int prefixBytes, int tailBytes, int maxPages) {
        super(format.bucketCells);
        this.pages = new PageAllocator(format, maxPages);
        this.format = format;
        this.seed = seed;
        this.keyAt = format.prefixAt + prefixBytes;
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
            sum += pages.page(position)[pages.offset(position)];
        }
        prefetchSink = sum;
    }

    @Override
    final boolean matches(int position, int hash, byte[] buffer, int offset, int length) {
        byte[] page = pages.page(position);
        int at = pages.offset(position);
        int key = at + keyAt;
        int storedLength = page[at + format.keyLengthAt] & 0xff;
        if (storedLength == LONG_KEY) {
            storedLength = Bytes.intLe(page, key);
            key += LONG_KEY_HEADER_BYTES;
        }
        return storedLength == length && Arrays.equals(page, key, key + length, buffer, offset, offset + length);
    }

    @Override
    final int hashOf(int position) {
        byte[] page = pages.page(position);
        int at = pages.offset(position);
        int length = page[at + format.keyLengthAt] & 0xff;
        return length == LONG_KEY
                ? Bytes.intLe(page, at + keyAt + Integer.BYTES)
                : ByteHash.hash(page, at + keyAt, length, seed);
    }

    @Override
    final void prefetchEntries(int[] positions, int count) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += pages.page(positions[i])[pages.offset(positions[i])];
        }
        prefetchSink = sum;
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

    final int prefixOffset(int position) {
        return pages.offset(position) + format.prefixAt;
    }

    final int keyOffset(int position) {
        int at = pages.offset(position);
        boolean isLong = (pages.page(position)[at + format.keyLengthAt] & 0xff) == LONG_KEY;
        return isLong ? at + keyAt + LONG_KEY_HEADER_BYTES : at + keyAt;
    }

    final int keyLength(int position) {
        byte[] page = pages.page(position);
        int at = pages.offset(position);
        int length = page[at + format.keyLengthAt] & 0xff;
        return length == LONG_KEY ? Bytes.intLe(page, at + keyAt) : length;
    }

    /** Returns a copy of the key. */
    final byte[] key(int position) {
        int offset = keyOffset(position);
        return Arrays.copyOfRange(pages.page(position), offset, offset + keyLength(position));
    }

    final int valueOffset(int position) {
        return pages.offset(position) + valueAt(keyLength(position));
    }

    /** Returns the offset of the value in an entry. */
    private int valueAt(int keyLength) {
        return keyLength >= LONG_KEY
                ? keyAt + LONG_KEY_HEADER_BYTES + keyLength
                : Math.max(format.minValueAt, keyAt + keyLength);
    }

    final int tailOffset(int position) {
        return pages.offset(position) + pages.lengthBytes(position) - tailBytes;
    }

    private boolean hasTail(int position) {
        return format.hasFlags && (flags(position) & HAS_TAIL) != 0;
    }

    /** Returns the flags of an entry, whose format must have them. */
    final int flags(int position) {
        return pages.page(position)[pages.offset(position) + FLAGS_AT];
    }

    /** Sets the owner's flags and preserves {@link #HAS_TAIL}. */
    final void setFlags(int position, int flags) {
        byte[] page = pages.page(position);
        int at = pages.offset(position) + FLAGS_AT;
        page[at] = (byte) (page[at] & HAS_TAIL | flags);
    }

    /**
     * Adds an entry for a new key, with no flags and {@code valueBytes} of space for the value. In a table of elements,
     * other entries may move.
     *
     * @return the position; the caller must write the prefix and the value
     */
    final int add(byte[] buffer, int offset, int length, int valueBytes) {
        widenIfDue();
        int position = pages.allocate(Math.addExact(valueAt(length), valueBytes));
        int hash = ByteHash.hash(buffer, offset, length, seed);
        byte[] page = pages.page(position);
        int at = pages.offset(position);
        page[at + format.keyLengthAt] = (byte) Math.min(length, LONG_KEY);
        if (format.hasFlags) {
            page[at + FLAGS_AT] = 0;
        }
        int key = at + keyAt;
        if (length >= LONG_KEY) {
            Bytes.putIntLe(page, key, length);
            Bytes.putIntLe(page, key + Integer.BYTES, hash);
            key += LONG_KEY_HEADER_BYTES;
        }
        System.arraycopy(buffer, offset, page, key, length);
        link(hash, position);
        redisKeyBytes += RedisSizes.text(length);
        if (size() > redisSlots) {
            redisSlots = RedisSizes.tableSlots(size());
        }
        return position;
    }

    /**
     * Resizes an entry, and adds or removes its tail. Preserves the prefix, the key, an existing tail and as much of
     * the value as fits. In a table of elements, other entries may move.
     *
     * @return the new position
     */
    final int resize(int position, int valueBytes, boolean hasTail) {
        int bytes = Math.addExact(valueAt(keyLength(position)), valueBytes);
        bytes = Math.addExact(bytes, hasTail ? tailBytes : 0);
        int length = pages.lengthBytes(position);
        boolean fits = bytes <= length && length <= 2 * bytes + SLACK_BYTES;
        if (!fits && pages.needsWidening()) {
            byte[] key = key(position);
            widenIfDue();
            return resize(find(key, 0, key.length), valueBytes, hasTail);
        }
        int to = fits ? position : move(position, bytes, hasTail);
        if (hasTail(to) != hasTail) {
            page(to)[pages.offset(to) + FLAGS_AT] ^= HAS_TAIL;
        }
        return to;
    }

    private int move(int from, int bytes, boolean hasTail) {
        boolean keepsTail = hasTail && hasTail(from);
        int to = pages.allocate(bytes);
        byte[] source = page(from);
        byte[] target = page(to);
        int start = format.keyLengthAt;
        int commonBytes = Math.min(pages.lengthBytes(from), pages.lengthBytes(to));
        System.arraycopy(source, pages.offset(from) + start, target, pages.offset(to) + start, commonBytes - start);
        if (keepsTail) {
            System.arraycopy(source, tailOffset(from), target, tailOffset(to), tailBytes);
        } else if (hasTail(to)) {
            target[pages.offset(to) + FLAGS_AT] ^= HAS_TAIL;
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

    /** Converts the entries after a checkpoint of format 3 was read. */
    final void convertFormat3() {
        pages.convert(new Format3Entries(keyAt - format.prefixAt, tailBytes));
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
            try {
                left -= evacuateBlock() ? FREE_BLOCKS_PER_STEP : 1;
            } catch (TableFullError full) {
                return false;
            }
        }
        return true;
    }

    /** Widens pages until a block can be allocated. The content of the table is unchanged, even after an error. */
    private void widenIfDue() {
        while (pages.needsWidening()) {
            if (compactionCursor == NONE) {
                compactionCursor = pages.beginWidening();
            }
            while (compactionCursor != NONE) {
                evacuateBlock();
            }
        }
    }

    /** Evacuates the block at {@link #compactionCursor} and advances it. Returns true if an entry has moved. */
    private boolean evacuateBlock() {
        int position = compactionCursor;
        int next = pages.next(position);
        boolean used = pages.withdraw(position);
        if (used) {
            move(position, pages.lengthBytes(position), hasTail(position));
        }
        compactionCursor = next;
        if (next == NONE) {
            pages.finishEvacuation();
        }
        return used;
    }
}
