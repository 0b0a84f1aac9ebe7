package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.util.Arrays;

/**
 * A list of strings and integers in one byte array. It uses the format of Redis' {@code listpack.c}, so values are
 * dumped and loaded without conversion.
 *
 * <pre>
 *   total bytes (4, LE) | count (2, LE; 65535 = unknown) | entry ... | 0xFF
 *   entry: encoding and data | their length, readable backwards
 * </pre>
 *
 * <p>A string that is a canonical integer is stored as an integer, transparently to readers. Entries are addressed by
 * byte position, and a change to an earlier entry invalidates positions. Not thread-safe.
 */
public final class Listpack implements ListNode.Pack {
    /** The position before the first entry or after the last. */
    public static final int NONE = -1;

    private static final int HEADER = 6;
    private static final int INITIAL_BYTES = 32;
    private static final int COUNT_UNKNOWN = 65535;
    private static final int END = 0xff;
    /** Heap overhead of this object and the array header. */
    private static final int OBJECT_BYTES = 48;
    /** Maximum length of a listpack, half the maximum array size. */
    static final int SAFE_BYTES = 1 << 30;

    /** Spare bytes added on growth, in addition to a quarter of the length. */
    private static final int SPARE = 8;

    /** Insertion point before the first entry, which avoids moving the others. */
    private static final int FRONT = -1;

    private byte[] bytes;
    private int start;
    private boolean inPage; // read-only if true
    private int total;
    private int count;

    public Listpack() {
        this(INITIAL_BYTES);
    }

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
     * Wraps an encoded listpack without copying it. Every entry is validated, so later reads cannot fail.
     *
     * @throws CorruptEncodingException if the bytes are malformed
     */
    public static Listpack wrap(byte[] bytes) {
        return new Listpack(bytes, bytes.length, ListpackValidator.validate(bytes));
    }

    /** Returns a read-only view of a listpack in a page, valid until the page changes. */
    static Listpack view(byte[] page, int start) {
        Listpack view = new Listpack(page, Bytes.intLe(page, start), Bytes.shortLe(page, start + 4));
        view.start = start;
        view.inPage = start != 0;
        return view;
    }

    public Listpack copy() {
        return new Listpack(bytes(), total, count);
    }

    @Override
    public int count() {
        return count;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** Returns true if the listpack stays within 1 GB after adding {@code moreBytes} ({@code lpSafeToAdd}). */
    boolean canAdd(long moreBytes) {
        return total + moreBytes <= SAFE_BYTES;
    }

    @Override
    public int lengthBytes() {
        return total;
    }

    int memoryBytes() {
        return OBJECT_BYTES + bytes.length;
    }

    /** Returns a copy of the encoded form. */
    public byte[] bytes() {
        return Arrays.copyOfRange(bytes, start, start + total);
    }

    /**
     * Returns the backing array, in which the listpack starts at {@link #offset()}. Read-only; valid until the next
     * change.
     */
    public byte[] array() {
        return bytes;
    }

    public int offset() {
        return start;
    }

    private int end() {
        return start + total - 1;
    }

    /** Returns the position of the first entry, or {@link #NONE}. */
    public int first() {
        return total == HEADER + 1 ? NONE : start + HEADER;
    }

    /** Returns the position of the last entry, or {@link #NONE}. */
    public int last() {
        return total == HEADER + 1 ? NONE : ListpackEntry.before(bytes, end());
    }

    /** Returns the position of the next entry, or {@link #NONE}. */
    public int next(int position) {
        int after = position + entryBytes(position);
        return after == end() ? NONE : after;
    }

    /** Returns the position of the previous entry, or {@link #NONE}. */
    public int previous(int position) {
        return position == start + HEADER ? NONE : ListpackEntry.before(bytes, position);
    }

    /** Returns the position of the entry at {@code index}, or {@link #NONE}. A negative index counts from the end. */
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

    public boolean isInteger(int position) {
        return ListpackEntry.isInteger(bytes, position);
    }

    /** Returns the value of an entry that is stored as an integer. */
    public long integer(int position) {
        return ListpackEntry.integer(bytes, position);
    }

    /** Returns the offset in {@link #array()} of an entry that is stored as a string. */
    public int stringOffset(int position) {
        return ListpackEntry.stringOffset(bytes, position);
    }

    /** Returns the length of an entry that is stored as a string. */
    public int stringLength(int position) {
        return ListpackEntry.stringLength(bytes, position);
    }

    /** Returns a copy of an entry, with an integer in decimal form. */
    public byte[] get(int position) {
        if (isInteger(position)) {
            return Bytes.decimal(integer(position));
        }
        int offset = stringOffset(position);
        return Arrays.copyOfRange(bytes, offset, offset + stringLength(position));
    }

    /** Returns true if the entry's string form equals the given bytes. */
    public boolean matches(int position, byte[] other, int offset, int length) {
        if (isInteger(position)) {
            return Numbers.isLong(other, offset, length)
                    && Numbers.parseLong(other, offset, length) == integer(position);
        }
        return matchesString(position, other, offset, length);
    }

    /**
     * Returns the position of the first entry that equals the given bytes, or {@link #NONE}.
     *
     * @param from the first position to compare; {@link #NONE} finds nothing
     * @param skip the number of entries to skip after each comparison
     */
    public int find(int from, byte[] target, int offset, int length, int skip) {
        boolean integer = Numbers.isLong(target, offset, length);
        long value = integer ? Numbers.parseLong(target, offset, length) : 0;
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
                } else if (!integer && matchesString(position, target, offset, length)) {
                    return position;
                }
                skipping = skip;
            }
            position += entryBytes(position);
        }
        return NONE;
    }

    public void append(byte[] value) {
        append(value, 0, value.length);
    }

    public void append(byte[] source, int offset, int length) {
        splice(end(), 0, source, offset, length);
        setCount(count + 1);
    }

    public void append(long value) {
        spliceInteger(end(), 0, value);
        setCount(count + 1);
    }

    public void prepend(byte[] source, int offset, int length) {
        splice(FRONT, 0, source, offset, length);
        setCount(count + 1);
    }

    /** Inserts an entry before {@code position}, or at the end for {@link #NONE}, and returns its position. */
    public int insertBefore(int position, byte[] source, int offset, int length) {
        int at = position == NONE ? end() : position;
        splice(at, 0, source, offset, length);
        setCount(count + 1);
        return at;
    }

    /** Inserts an integer before {@code position}, or at the end for {@link #NONE}, and returns its position. */
    public int insertBefore(int position, long value) {
        int at = position == NONE ? end() : position;
        spliceInteger(at, 0, value);
        setCount(count + 1);
        return at;
    }

    /** Inserts an entry after {@code position} and returns its position. */
    public int insertAfter(int position, byte[] source, int offset, int length) {
        int at = position + entryBytes(position);
        splice(at, 0, source, offset, length);
        setCount(count + 1);
        return at;
    }

    /** Replaces an entry. Its position does not change. */
    public void replace(int position, byte[] source, int offset, int length) {
        splice(position, entryBytes(position), source, offset, length);
    }

    /** Replaces an entry. Its position does not change. */
    public void replace(int position, long value) {
        spliceInteger(position, entryBytes(position), value);
    }

    /** Removes an entry and returns the new position of the next one, or {@link #NONE}. */
    public int delete(int position) {
        return delete(position, 1);
    }

    /** Removes up to {@code maxEntries} entries and returns the new position of the next one, or {@link #NONE}. */
    public int delete(int position, int maxEntries) {
        checkWritable();
        int after = position;
        int removed = 0;
        while (removed < maxEntries && after < end()) {
            after += entryBytes(after);
            removed++;
        }
        System.arraycopy(bytes, after, bytes, position, start + total - after);
        total -= after - position;
        setCount(count - removed);
        return position == end() ? NONE : position;
    }

    /** Removes up to {@code maxEntries} entries, starting at {@code index}. A negative index counts from the end. */
    public void deleteRange(long index, int maxEntries) {
        int position = seek(index);
        if (position != NONE) {
            delete(position, maxEntries);
        }
    }

    /** Releases unused capacity. */
    public void trim() {
        if (!inPage && bytes.length > total) {
            bytes = bytes();
            start = 0;
        }
    }

    private boolean matchesString(int position, byte[] other, int offset, int length) {
        int at = stringOffset(position);
        return stringLength(position) == length
                && Arrays.equals(bytes, at, at + length, other, offset, offset + length);
    }

    private int entryBytes(int position) {
        int length = ListpackEntry.encodedBytes(bytes, position);
        return length + ListpackEntry.backlenBytes(length);
    }

    private void checkWritable() {
        if (inPage) {
            throw new IllegalStateException("a listpack stored in a page is read-only");
        }
    }

    private void splice(int position, int replaced, byte[] source, int offset, int length) {
        if (length <= 20 && Numbers.isLong(source, offset, length)) {
            spliceInteger(position, replaced, Numbers.parseLong(source, offset, length));
            return;
        }
        int head = ListpackEntry.stringHeadBytes(length);
        int at = openGap(position, replaced, head + length);
        ListpackEntry.putStringHead(bytes, at, length);
        System.arraycopy(source, offset, bytes, at + head, length);
        ListpackEntry.putBacklen(bytes, at + head + length, head + length);
    }

    private void spliceInteger(int position, int replaced, long value) {
        int length = ListpackEntry.integerBytes(value);
        int at = openGap(position, replaced, length);
        ListpackEntry.putInteger(bytes, at, value, length);
        ListpackEntry.putBacklen(bytes, at + length, length);
    }

    /** Replaces {@code replaced} bytes with a gap for an entry and its back length, and returns the gap's position. */
    private int openGap(int position, int replaced, int length) {
        checkWritable();
        int needed = length + ListpackEntry.backlenBytes(length);
        long newTotal = (long) total + needed - replaced;
        if (newTotal > Integer.MAX_VALUE - 16 - start) {
            throw new IllegalStateException("listpack of " + newTotal + " bytes");
        }
        int at = position;
        if (position == FRONT) {
            openFrontGap(needed, newTotal);
            at = start + HEADER;
        } else {
            int rest = start + total - at - replaced;
            byte[] from = bytes;
            if (start + newTotal > bytes.length) {
                bytes = new byte[start + grownCapacity(newTotal)];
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

    /**
     * Moves the start back by {@code needed} bytes. If there is no space, all free capacity is first moved to the
     * front.
     */
    private void openFrontGap(int needed, long newTotal) {
        if (start < needed) {
            byte[] from = bytes;
            if (newTotal > bytes.length) {
                bytes = new byte[grownCapacity(newTotal)];
            }
            int free = bytes.length - total;
            System.arraycopy(from, start, bytes, free, total);
            start = free;
        }
        start -= needed;
    }

    private int grownCapacity(long newTotal) {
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
}
