package io.clusterjar.store;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Memory;
import java.util.Arrays;

/**
 * A hash table whose entries are bytes in {@link Pages}: a few arrays for the collector, whatever their number. An entry is known by
 * its position there.
 *
 * <pre>
 *   0      4        6       7              8         8 + P                 end - T   end
 *   | hash | length | flags | key's length | prefix  | key | value ...     | tail    |
 * </pre>
 *
 * <p>The prefix has as many bytes (P) for all entries of a table; only entries with the flag {@link #TAILED} have a tail (T). What is in
 * both and in the value is the owner's, as are the lower six flags. The length of a key of 255 bytes or more stands in the four
 * bytes before the key, and 255 in its place.
 */
class PackedTable extends Buckets {
    /** Length of an entry's head, which its prefix follows. */
    static final int HEAD_BYTES = 8;
    /** Flag of an entry with a tail. */
    static final int TAILED = 0x40;

    private static final int FLAGS_AT = 6;
    private static final int KEY_LENGTH_AT = 7;
    private static final int LONG_KEY = 255;
    private static final int OBJECTS_BYTES = 400;
    private static final int CHANGES_PER_TIDYING = 512;
    /** So many free blocks are looked at as soon as one entry is moved. */
    private static final int FREE_BLOCKS_PER_STEP = 8;
    /** Redis shrinks a table that has more slots per entry. */
    private static final int MAX_REDIS_SLOTS_PER_ENTRY = 10;
    /** If Redis only inserts, it has finished rehashing when the doubled table is this full. */
    private static final int REHASHED_AT_PERCENT = 80;

    private final Pages pages = new Pages();
    private final long seed;
    private final int prefixBytes;
    private final int tailBytes;
    private int changes;
    /** The memory that Redis would use for the key strings. */
    private long redisKeyBytes;
    /** The number of slots that a Redis table would have after the same insertions and removals. */
    private int redisSlots = RedisSizes.tableSlots(0);
    /** Nobody reads it; but for it nothing would be read in {@link #bringNear} either. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    private int emptying = NONE; // the block of a sparse page that is to be moved next

    /**
     * An empty table.
     *
     * @param seed its order and hashes follow from it
     * @param prefixBytes bytes before each key
     * @param tailBytes bytes at the end of an entry that is {@link #TAILED}
     */
    PackedTable(long seed, int prefixBytes, int tailBytes) {
        this.seed = seed;
        this.prefixBytes = prefixBytes;
        this.tailBytes = tailBytes;
    }

    @Override
    final void makeIn(Memory memory) {
        super.makeIn(memory);
        pages.makeIn(memory);
    }

    /** The entry of the key that is a part of {@code buffer}, or {@link #NONE}. */
    final int find(byte[] buffer, int offset, int length) {
        return size() == 0 ? NONE : find(ByteHash.hash(buffer, offset, length, seed), buffer, offset, length);
    }

    /** Looks where {@link #find} will look for these keys, for all at once, so that it need not wait for memory. */
    final void bringNear(byte[] buffer, int[] offsets, int[] lengths, int count) {
        if (size() == 0) {
            return;
        }
        int[] near = new int[count];
        for (int i = 0; i < count; i++) {
            near[i] = ByteHash.hash(buffer, offsets[i], lengths[i], seed);
        }
        long sum = touch(near);
        guess(near);
        for (int position : near) {
            sum += pages.page(position)[Pages.offset(position)];
        }
        touched = sum;
    }

    @Override
    final boolean isOf(int position, int hash, byte[] buffer, int offset, int length) {
        byte[] page = pages.page(position);
        int at = Pages.offset(position);
        if (Bytes.intLe(page, at) != hash) {
            return false;
        }
        int key = at + HEAD_BYTES + prefixBytes;
        int own = page[at + KEY_LENGTH_AT] & 0xff;
        if (own == LONG_KEY) {
            own = Bytes.intLe(page, key);
            key += Integer.BYTES;
        }
        return own == length && Arrays.equals(page, key, key + length, buffer, offset, offset + length);
    }

    @Override
    final int hashOf(int position) {
        return Bytes.intLe(pages.page(position), Pages.offset(position));
    }

    /** What its entries take, in bytes: without the free room between them, which others will get. */
    final long usedBytes() {
        return OBJECTS_BYTES + pages.usedBytes() + bucketBytes();
    }

    /** What it takes, in bytes. */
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

    /** Recomputes {@link #redisKeyBytes()}, which an image does not contain. */
    final void recountRedisKeyBytes() {
        redisKeyBytes = 0;
        forEachWhile(position -> {
            redisKeyBytes += RedisSizes.text(keyLength(position));
            return true;
        });
    }

    // ---- the parts of an entry

    /** The page of an entry, valid until the next {@link #add} or {@link #resize}. */
    final byte[] page(int position) {
        return pages.page(position);
    }

    /** Where the prefix of an entry begins in its page. */
    static int prefixOffset(int position) {
        return Pages.offset(position) + HEAD_BYTES;
    }

    /** Where a key begins in its page. */
    final int keyOffset(int position) {
        int at = Pages.offset(position);
        int key = at + HEAD_BYTES + prefixBytes;
        return (pages.page(position)[at + KEY_LENGTH_AT] & 0xff) == LONG_KEY ? key + Integer.BYTES : key;
    }

    /** How long a key is. */
    final int keyLength(int position) {
        byte[] page = pages.page(position);
        int at = Pages.offset(position);
        int length = page[at + KEY_LENGTH_AT] & 0xff;
        return length == LONG_KEY ? Bytes.intLe(page, at + HEAD_BYTES + prefixBytes) : length;
    }

    /** A key, copied. */
    final byte[] key(int position) {
        int offset = keyOffset(position);
        return Arrays.copyOfRange(pages.page(position), offset, offset + keyLength(position));
    }

    /** Where the value of an entry begins in its page. */
    final int valueOffset(int position) {
        return keyOffset(position) + keyLength(position);
    }

    /** Where the tail of an entry that has one begins in its page. */
    final int tailOffset(int position) {
        return Pages.offset(position) + pages.lengthBytes(position) - tailBytes;
    }

    /** The flags. */
    final int flags(int position) {
        return pages.page(position)[Pages.offset(position) + FLAGS_AT];
    }

    /** Sets the owner's flags; {@link #TAILED} stays as it is. */
    final void flags(int position, int flags) {
        byte[] page = pages.page(position);
        int at = Pages.offset(position) + FLAGS_AT;
        page[at] = (byte) (page[at] & TAILED | flags);
    }

    // ---- changes

    /**
     * Adds an entry for a key that has none, without flags.
     *
     * @param valueBytes the room for its value
     * @return its position; its prefix and value are to be written
     */
    final int add(byte[] buffer, int offset, int length, int valueBytes) {
        boolean isLong = length >= LONG_KEY;
        int keyBytes = isLong ? length + Integer.BYTES : length;
        int position = pages.allocate(Math.addExact(HEAD_BYTES + prefixBytes + keyBytes, valueBytes));
        int hash = ByteHash.hash(buffer, offset, length, seed);
        byte[] page = pages.page(position);
        int at = Pages.offset(position);
        Bytes.putIntLe(page, at, hash);
        page[at + KEY_LENGTH_AT] = (byte) (isLong ? LONG_KEY : length);
        if (isLong) {
            Bytes.putIntLe(page, at + HEAD_BYTES + prefixBytes, length);
        }
        System.arraycopy(buffer, offset, page, at + HEAD_BYTES + prefixBytes + keyBytes - length, length);
        link(hash, position);
        redisKeyBytes += RedisSizes.text(length);
        if (size() > redisSlots) {
            redisSlots = RedisSizes.tableSlots(size());
        }
        return position;
    }

    /**
     * Makes room for another value, and for a tail if it is to have one. Prefix and key stay what they are, and as much
     * of the value as was there and fits, and the tail if there was one.
     *
     * @return where the entry is now
     */
    final int resize(int position, int valueBytes, boolean tailed) {
        int bytes = Math.addExact(valueOffset(position) - Pages.offset(position), valueBytes);
        bytes = Math.addExact(bytes, tailed ? tailBytes : 0);
        int length = pages.lengthBytes(position);
        boolean fits = bytes <= length && length <= 2 * bytes + HEAD_BYTES;
        int to = fits ? position : move(position, bytes, tailed);
        if ((flags(to) & TAILED) != 0 != tailed) {
            page(to)[Pages.offset(to) + FLAGS_AT] ^= TAILED;
        }
        return to;
    }

    private int move(int from, int bytes, boolean tailed) {
        boolean keepsTail = tailed && (flags(from) & TAILED) != 0;
        int to = pages.allocate(bytes);
        byte[] source = page(from);
        byte[] target = page(to);
        int at = Pages.offset(from);
        int toAt = Pages.offset(to);
        Bytes.putIntLe(target, toAt, Bytes.intLe(source, at));
        target[toAt + FLAGS_AT] = (byte) (source[at + FLAGS_AT] & (keepsTail ? -1 : ~TAILED));
        target[toAt + KEY_LENGTH_AT] = source[at + KEY_LENGTH_AT];
        int both = Math.min(pages.lengthBytes(from), pages.lengthBytes(to));
        System.arraycopy(source, at + HEAD_BYTES, target, toAt + HEAD_BYTES, both - HEAD_BYTES);
        if (keepsTail) {
            System.arraycopy(source, tailOffset(from), target, tailOffset(to), tailBytes);
        }
        exchange(hashOf(from), from, to);
        moved(from, to);
        pages.free(from);
        return to;
    }

    /** Says that an entry is elsewhere now, for those who keep its position. Both places hold it still. */
    void moved(int from, int to) {}

    @Override
    void write(ImageOut out) {
        super.write(out);
        pages.write(out);
        out.number(emptying);
    }

    @Override
    void read(ImageIn in) {
        super.read(in);
        pages.read(in);
        emptying = (int) in.number();
        redisSlots = RedisSizes.tableSlots(size());
    }

    /** The seed of its hashes. */
    final long seed() {
        return seed;
    }

    /** Removes an entry. */
    final void remove(int position) {
        unlink(position);
        redisKeyBytes -= RedisSizes.text(keyLength(position));
        if ((long) size() * MAX_REDIS_SLOTS_PER_ENTRY < redisSlots) {
            redisSlots = RedisSizes.tableSlots(size());
        }
        pages.free(position);
    }

    /** Removes the entry of a key; whether there was one. For an owner that keeps no position. */
    final boolean delete(byte[] buffer, int offset, int length) {
        int position = find(buffer, offset, length);
        if (position != NONE) {
            remove(position);
            tidyNowAndThen();
        }
        return position != NONE;
    }

    /** {@link #tidy} after many changes, for an owner that keeps no position from one change to the next. */
    final void tidyNowAndThen() {
        if (++changes % CHANGES_PER_TIDYING == 0) {
            tidy(2 * CHANGES_PER_TIDYING);
        }
    }

    /**
     * Goes on, for whoever has time to spare, with what makes the table smaller: buckets are joined, and pages of which
     * little is in use emptied. Positions and pages change.
     *
     * @param steps how many entries or buckets may be moved; of free blocks some more are looked at
     * @return whether there is more to do
     */
    final boolean tidy(int steps) {
        int left = steps * FREE_BLOCKS_PER_STEP;
        while (left > 0 && adjust()) {
            left -= FREE_BLOCKS_PER_STEP;
        }
        while (left > 0) {
            if (emptying == NONE) {
                emptying = pages.closeSparse();
            }
            if (emptying == NONE) {
                return false;
            }
            int next = pages.next(emptying);
            boolean used = pages.withdraw(emptying);
            if (used && !moveAway(emptying)) {
                return false;
            }
            left -= used ? FREE_BLOCKS_PER_STEP : 1;
            emptying = next;
            if (next == NONE) {
                pages.releaseClosed();
            }
        }
        return true;
    }

    /** Moves an entry to wherever there is room; whether there is. */
    private boolean moveAway(int position) {
        try {
            move(position, pages.lengthBytes(position), (flags(position) & TAILED) != 0);
            return true;
        } catch (TableFull full) {
            return false;
        }
    }
}
