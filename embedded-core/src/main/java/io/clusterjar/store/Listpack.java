package io.clusterjar.store;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Numbers;
import java.util.Arrays;

/**
 * A list of strings and integers in one array of bytes, in the very format of Redis' {@code listpack.c}, so that values
 * are dumped and loaded without conversion.
 *
 * <pre>
 *   total bytes (4, LE) | count (2, LE; 65535 = count them) | entry ... | 0xFF
 *   entry: encoding and data | length of these, readable backwards
 * </pre>
 *
 * <p>Strings that are integers in canonical form are stored as integers; readers see no difference. Entries are
 * addressed by their position in bytes, which any change before them moves; {@link #NONE} is no position. One thread at
 * a time.
 */
public final class Listpack implements ListNode.Pack {
    /** No position: before the first entry or after the last. */
    public static final int NONE = -1;

    private static final int HEADER = 6;
    private static final int FIRST_BYTES = 32;
    private static final int COUNT_UNKNOWN = 65535;
    private static final int END = 0xff;
    /** This object, and the head of its array. */
    private static final int OBJECT_BYTES = 48;
    /** No list is made longer than this; an array ends at twice that. */
    static final int SAFE_BYTES = 1 << 30;

    /** What a list that grows has free at least, beside a quarter. */
    private static final int SPARE = 8;

    /** Stands for the place before the first entry, where entries are added without a move of the others. */
    private static final int FRONT = -1;

    private byte[] bytes;
    private int start;
    private boolean inPage; // then it is for reading only
    private int total;
    private int count;

    /** An empty list. */
    public Listpack() {
        this(FIRST_BYTES);
    }

    /** An empty list with room for {@code capacityBytes}. */
    public Listpack(int capacityBytes) {
        bytes = new byte[Math.max(HEADER + 1, capacityBytes)];
        total = HEADER + 1;
        bytes[HEADER] = (byte) END;
        writeHeader();
    }

    private Listpack(byte[] bytes, int total, int count) {
        this.bytes = bytes;
        this.total = total;
        this.count = count;
    }

    /**
     * The list that {@code bytes} are, which are kept. Every entry is checked, so that no later reading can fail.
     *
     * @throws CorruptEncoding when they are none
     */
    public static Listpack wrap(byte[] bytes) {
        return new Listpack(bytes, bytes.length, ListpackCheck.check(bytes));
    }

    /** The list that begins at {@code start} of a page, for reading until the next change of the page. */
    static Listpack view(byte[] page, int start) {
        Listpack view = new Listpack(page, Bytes.intLe(page, start), Bytes.shortLe(page, start + 4));
        view.start = start;
        view.inPage = start != 0;
        return view;
    }

    /** A copy. */
    public Listpack copy() {
        return new Listpack(bytes(), total, count);
    }

    // ---- the whole

    /** How many entries. */
    @Override
    public int count() {
        return count;
    }

    /** Whether there is none. */
    public boolean isEmpty() {
        return count == 0;
    }

    /** Whether {@code moreBytes} may be added: a list stays below a gigabyte whatever other limits say, as in Redis. */
    boolean takes(long moreBytes) {
        return total + moreBytes <= SAFE_BYTES;
    }

    /** Length of the whole encoding in bytes. */
    @Override
    public int lengthBytes() {
        return total;
    }

    /** What it takes in this JVM, in bytes. */
    int memoryBytes() {
        return OBJECT_BYTES + bytes.length;
    }

    /** A copy of the whole encoding, {@link #lengthBytes()} long. */
    public byte[] bytes() {
        return Arrays.copyOfRange(bytes, start, start + total);
    }

    /** The array that the encoding lies in, from {@link #offset()} on; for reading, until the next change. */
    public byte[] array() {
        return bytes;
    }

    /** Where the encoding begins in {@link #array()}. */
    public int offset() {
        return start;
    }

    /** Where the end mark is. */
    private int end() {
        return start + total - 1;
    }

    // ---- positions

    /** The first entry, or {@link #NONE}. */
    public int first() {
        return total == HEADER + 1 ? NONE : start + HEADER;
    }

    /** The last entry, or {@link #NONE}. */
    public int last() {
        return total == HEADER + 1 ? NONE : ListpackEntry.before(bytes, end());
    }

    /** The entry after that at {@code position}, or {@link #NONE}. */
    public int next(int position) {
        int after = position + entryBytes(position);
        return after == end() ? NONE : after;
    }

    /** The entry before that at {@code position}, or {@link #NONE}. */
    public int previous(int position) {
        return position == start + HEADER ? NONE : ListpackEntry.before(bytes, position);
    }

    /** The entry at {@code index}, counted from the end when negative; {@link #NONE} when there is none. */
    public int seek(long index) {
        long at = index < 0 ? index + count : index;
        if (at < 0 || at >= count) {
            return NONE;
        }
        int position;
        if (at <= count / 2) {
            position = start + HEADER;
            for (long i = 0; i < at; i++) {
                position += entryBytes(position);
            }
        } else {
            position = ListpackEntry.before(bytes, end());
            for (long i = count - 1L; i > at; i--) {
                position = ListpackEntry.before(bytes, position);
            }
        }
        return position;
    }

    // ---- reading

    /** Whether the entry is stored as an integer. */
    public boolean isInteger(int position) {
        return ListpackEntry.isInteger(bytes, position);
    }

    /** The value of an entry that is stored as an integer. */
    public long integer(int position) {
        return ListpackEntry.integer(bytes, position);
    }

    /** Where the bytes of an entry that is stored as a string begin in {@link #array()}. */
    public int stringOffset(int position) {
        return ListpackEntry.stringOffset(bytes, position);
    }

    /** How many bytes an entry has that is stored as a string. */
    public int stringLength(int position) {
        return ListpackEntry.stringLength(bytes, position);
    }

    /** The entry as bytes, an integer in decimal digits. */
    public byte[] get(int position) {
        if (isInteger(position)) {
            return Bytes.decimal(integer(position));
        }
        int offset = stringOffset(position);
        return Arrays.copyOfRange(bytes, offset, offset + stringLength(position));
    }

    /** Length of {@link #get} without making it. */
    public int length(int position) {
        return isInteger(position) ? decimalLength(integer(position)) : stringLength(position);
    }

    /** Whether the entry, as bytes, equals a part of {@code other}. */
    public boolean matches(int position, byte[] other, int offset, int length) {
        if (isInteger(position)) {
            return Numbers.isLong(other, offset, length)
                    && Numbers.parseLong(other, offset, length) == integer(position);
        }
        return matchesString(position, other, offset, length);
    }

    /**
     * The first entry that equals a part of {@code sought}, or {@link #NONE}.
     *
     * @param from where to begin; {@link #NONE} finds nothing
     * @param skip how many entries are passed unseen after each that is looked at: 1 looks at every other
     */
    public int find(int from, byte[] sought, int offset, int length, int skip) {
        boolean integer = Numbers.isLong(sought, offset, length);
        long value = integer ? Numbers.parseLong(sought, offset, length) : 0;
        int position = from;
        int skipping = 0;
        while (position != NONE && position < end()) {
            if (skipping > 0) {
                skipping--;
            } else {
                if (isInteger(position)) {
                    if (integer && integer(position) == value) {
                        return position;
                    }
                } else if (!integer && matchesString(position, sought, offset, length)) {
                    return position;
                }
                skipping = skip;
            }
            position += entryBytes(position);
        }
        return NONE;
    }

    // ---- changing

    /** Adds an entry at the end. */
    public void append(byte[] value) {
        append(value, 0, value.length);
    }

    /** Adds an entry at the end. */
    public void append(byte[] source, int offset, int length) {
        splice(end(), 0, source, offset, length);
        setCount(count + 1);
    }

    /** Adds an integer at the end. */
    public void append(long value) {
        spliceInteger(end(), 0, value);
        setCount(count + 1);
    }

    /** Adds an entry at the beginning. */
    public void prepend(byte[] source, int offset, int length) {
        splice(FRONT, 0, source, offset, length);
        setCount(count + 1);
    }

    /** Adds an entry at the beginning. */
    public void prepend(byte[] value) {
        prepend(value, 0, value.length);
    }

    /** Adds an entry before that at {@code position}, where it then is; at the end when that is {@link #NONE}. */
    public int insertBefore(int position, byte[] source, int offset, int length) {
        int at = position == NONE ? end() : position;
        splice(at, 0, source, offset, length);
        setCount(count + 1);
        return at;
    }

    /**
     * Adds an integer before the entry at {@code position}, where it then is; at the end when that is {@link #NONE}.
     */
    public int insertBefore(int position, long value) {
        int at = position == NONE ? end() : position;
        spliceInteger(at, 0, value);
        setCount(count + 1);
        return at;
    }

    /** Adds an entry after that at {@code position}; returns where it is. */
    public int insertAfter(int position, byte[] source, int offset, int length) {
        int at = position + entryBytes(position);
        splice(at, 0, source, offset, length);
        setCount(count + 1);
        return at;
    }

    /** Replaces the entry at {@code position}; the new one has the same position. */
    public void replace(int position, byte[] source, int offset, int length) {
        splice(position, entryBytes(position), source, offset, length);
    }

    /** Replaces the entry at {@code position} by an integer; the new one has the same position. */
    public void replace(int position, long value) {
        spliceInteger(position, entryBytes(position), value);
    }

    /** Removes the entry at {@code position}; returns where the one after it then is, or {@link #NONE}. */
    public int delete(int position) {
        return delete(position, 1);
    }

    /**
     * Removes up to {@code howMany} entries from {@code position} on; returns where the one after them then is, or
     * {@link #NONE}.
     */
    public int delete(int position, int howMany) {
        checkOwn();
        int after = position;
        int removed = 0;
        while (removed < howMany && after < end()) {
            after += entryBytes(after);
            removed++;
        }
        System.arraycopy(bytes, after, bytes, position, start + total - after);
        total -= after - position;
        setCount(count - removed);
        return position == end() ? NONE : position;
    }

    /** Removes up to {@code howMany} entries from {@code index} on, which counts from the end when negative. */
    public void deleteRange(long index, int howMany) {
        int position = seek(index);
        if (position != NONE) {
            delete(position, howMany);
        }
    }

    /** Removes all entries. */
    public void clear() {
        checkOwn();
        start = 0;
        bytes[HEADER] = (byte) END;
        total = HEADER + 1;
        setCount(0);
    }

    /** Gives back room that is not used. */
    public void trim() {
        if (!inPage && bytes.length > total) {
            bytes = bytes();
            start = 0;
        }
    }

    // ---- the format

    private boolean matchesString(int position, byte[] other, int offset, int length) {
        int at = stringOffset(position);
        return stringLength(position) == length
                && Arrays.equals(bytes, at, at + length, other, offset, offset + length);
    }

    private int entryBytes(int position) {
        int length = ListpackEntry.encodedBytes(bytes, position);
        return length + ListpackEntry.backlenBytes(length);
    }

    private void checkOwn() {
        if (inPage) {
            throw new IllegalStateException("a listpack stored in a page is read-only");
        }
    }

    private void splice(int place, int replaced, byte[] source, int offset, int length) {
        if (length <= 20 && Numbers.isLong(source, offset, length)) {
            spliceInteger(place, replaced, Numbers.parseLong(source, offset, length));
            return;
        }
        int head = ListpackEntry.stringHeadBytes(length);
        int at = makeRoom(place, replaced, head + length);
        ListpackEntry.putStringHead(bytes, at, length);
        System.arraycopy(source, offset, bytes, at + head, length);
        ListpackEntry.putBacklen(bytes, at + head + length, head + length);
    }

    private void spliceInteger(int place, int replaced, long value) {
        int length = ListpackEntry.integerBytes(value);
        int at = makeRoom(place, replaced, length);
        ListpackEntry.putInteger(bytes, at, value, length);
        ListpackEntry.putBacklen(bytes, at + length, length);
    }

    /** Puts a gap for an entry of {@code length} bytes and its length in the place of {@code replaced} bytes: where it is. */
    private int makeRoom(int place, int replaced, int length) {
        checkOwn();
        int needed = length + ListpackEntry.backlenBytes(length);
        long newTotal = (long) total + needed - replaced;
        if (newTotal > Integer.MAX_VALUE - 16 - start) {
            throw new IllegalStateException("listpack of " + newTotal + " bytes");
        }
        int at = place;
        if (place == FRONT) {
            makeRoomBefore(needed, newTotal);
            at = start + HEADER;
        } else {
            int rest = start + total - at - replaced;
            byte[] from = bytes;
            if (start + newTotal > bytes.length) {
                bytes = new byte[start + grown(newTotal)];
                System.arraycopy(from, start, bytes, start, at - start);
            }
            if (from != bytes || needed != replaced) {
                System.arraycopy(from, at + replaced, bytes, at + needed, rest);
            }
        }
        total = (int) newTotal;
        writeHeader();
        return at;
    }

    /** Begins so many bytes earlier; when that cannot be, all room that is free comes before the beginning. */
    private void makeRoomBefore(int needed, long newTotal) {
        if (start < needed) {
            byte[] from = bytes;
            if (newTotal > bytes.length) {
                bytes = new byte[grown(newTotal)];
            }
            int free = bytes.length - total;
            System.arraycopy(from, start, bytes, free, total);
            start = free;
        }
        start -= needed;
    }

    private int grown(long newTotal) {
        return (int) Math.min(Integer.MAX_VALUE - 16 - start, newTotal + (newTotal >> 2) + SPARE);
    }

    private void setCount(int count) {
        this.count = count;
        writeHeader();
    }

    private void writeHeader() {
        Bytes.putIntLe(bytes, start, total);
        Bytes.putShortLe(bytes, start + 4, Math.min(count, COUNT_UNKNOWN));
    }

    private static int decimalLength(long value) {
        if (value == Long.MIN_VALUE) {
            return 20;
        }
        int length = value < 0 ? 2 : 1;
        for (long rest = Math.abs(value); rest >= 10; rest /= 10) {
            length++;
        }
        return length;
    }
}
