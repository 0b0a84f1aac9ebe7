package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A byte string in one of the three encodings that Redis reports: a {@code long} ({@code int}), a short unmodified
 * string ({@code embstr}), or a growable buffer ({@code raw}).
 *
 * <p>A stored string gets the smallest encoding that reproduces its bytes. In-place modification makes it {@code raw},
 * and an increment makes it an integer again.
 */
public final class StringValue extends Value {
    /** Buffers double up to this size, then grow by this amount. */
    private static final int GROWTH_MAX_BYTES = 1024 * 1024;
    /** The maximum spare capacity that Redis adds to a growing sparse HyperLogLog. */
    private static final int SPLICE_GROWTH_MAX_BYTES = 300;

    /** Heap overhead of this object and the array header. */
    private static final int OBJECT_BYTES = 64;

    private static final int SHARED_INTEGERS = 10_000;
    /** Marker for {@link #bytes}, compared by identity: the value is an integer. */
    private static final byte[] INTEGER = {};
    /** Marker for {@link #bytes}: the bytes are in the entry's page. */
    private static final byte[] PAGE = {};
    /** Marker for {@link #bytes}: the bytes are in {@link #chunks}. */
    private static final byte[] CHUNKED = {};
    /** Flag in {@link #word}: the string owns its buffer and may modify it in place. */
    private static final long MUTABLE = 1L << 32;
    /** Flag in {@link #word}: the bytes are a temporary copy of the entry's off-heap value. */
    private static final long OFF_HEAP_COPY = 1L << 33;

    private byte[] bytes;
    private int offset;
    /** The integer value, or the length combined with flags. */
    private long word;
    /** The bytes of a long modified string, otherwise null. */
    private @Nullable SparseBytes chunks;
    /** The capacity that Redis would have requested when the string last grew, or 0 if it never grew. */
    private int redisCapacity;

    private StringValue(byte[] bytes, int offset, long word) {
        this.bytes = bytes;
        this.offset = offset;
        this.word = word;
    }

    /** Creates a view of the string in an entry's page. */
    StringValue(KeyEntry entry) {
        bytes = PAGE;
        owner(entry);
    }

    /** Marks this string as a temporary copy of an entry's off-heap value. */
    StringValue asOffHeapCopy(KeyEntry entry) {
        word = OFF_HEAP_COPY | lengthBytes();
        owner(entry);
        return this;
    }

    /** Points this view at the entry's integer. */
    StringValue wrap(long integer) {
        if (bytes != INTEGER) {
            bytes = INTEGER;
        }
        word = integer;
        return this;
    }

    /** Points this view at a range of the entry's page. */
    StringValue wrap(int offset, int lengthBytes) {
        if (bytes != PAGE) {
            bytes = PAGE;
        }
        this.offset = offset;
        word = lengthBytes;
        return this;
    }

    /**
     * Creates a string, encoded as an integer if possible. The source is copied only when the string is stored or
     * modified, and must not change before then.
     */
    public static StringValue of(byte[] source, int offset, int lengthBytes) {
        if (Numbers.isLong(source, offset, lengthBytes)) {
            return of(Numbers.parseLong(source, offset, lengthBytes));
        }
        return new StringValue(source, offset, lengthBytes);
    }

    public static StringValue of(byte[] source) {
        return of(source, 0, source.length);
    }

    public static StringValue of(long integer) {
        return new StringValue(INTEGER, 0, integer);
    }

    /** Creates a string that is never encoded as an integer. The array must not change afterwards. */
    public static StringValue text(byte[] owned) {
        return new StringValue(owned, 0, owned.length);
    }

    /** Like {@link #text(byte[])}, for a range of the array. */
    public static StringValue text(byte[] owned, int offset, int lengthBytes) {
        return new StringValue(owned, offset, lengthBytes);
    }

    /** Creates a writable string of zero bytes. */
    public static StringValue zeros(int lengthBytes) {
        StringValue zeros = raw(Bytes.EMPTY);
        zeros.ensureLength(lengthBytes);
        zeros.redisCapacity = 0;
        return zeros;
    }

    /** Creates a string in the {@code raw} encoding that takes ownership of the array. */
    public static StringValue raw(byte[] owned) {
        return new StringValue(owned, 0, MUTABLE | owned.length);
    }

    @Override
    public ValueType type() {
        return ValueType.STRING;
    }

    @Override
    public String encoding() {
        return isInteger() ? "int" : isMutable() || lengthBytes() > RedisSizes.EMBEDDED_MAX_BYTES ? "raw" : "embstr";
    }

    /** Returns true if the value is in {@link #integer()}, and false if it is in {@link #buffer()}. */
    public boolean isInteger() {
        return bytes == INTEGER;
    }

    /** Returns the value in the integer encoding, otherwise 0. */
    public long integer() {
        return isInteger() ? word : 0;
    }

    /** Returns the value as an integer in any encoding, or throws {@link InvalidNumberException}. */
    public long parseInteger() {
        if (isInteger()) {
            return word;
        }
        if ((int) word > IntegerText.MAX_BYTES) { // checked first, because buffer() may copy
            throw InvalidNumberException.INSTANCE;
        }
        return Numbers.parseLong(buffer(), offset, (int) word);
    }

    /**
     * Returns the array in which a non-integer string starts at {@link #offset()}. It is read-only and valid until the
     * database changes. A string that {@link #isChunked()} is copied.
     */
    public byte[] buffer() {
        KeyEntry entry = owner();
        return bytes == PAGE && entry != null ? entry.page() : chunks != null ? toBytes() : bytes;
    }

    /**
     * Returns true if the string is stored in chunks, so that {@link #forEachPart} is cheaper than {@link #buffer()}.
     */
    public boolean isChunked() {
        return chunks != null;
    }

    /** Receives consecutive parts of a string. */
    @FunctionalInterface
    public interface Visitor {
        /** Returns false to stop. Must not modify {@code buffer}. */
        boolean visit(byte[] buffer, int offset, int length);
    }

    /** Visits the bytes from {@code from} (inclusive) to {@code end} (exclusive) until the visitor returns false. */
    public void forEachPart(int from, int end, Visitor visitor) {
        if (chunks != null) {
            chunks.forEach(from, end, visitor);
        } else if (isInteger()) {
            visitor.visit(toBytes(), from, end - from);
        } else {
            visitor.visit(buffer(), offset + from, end - from);
        }
    }

    public byte byteAt(int at) {
        return chunks != null ? chunks.get(at) : isInteger() ? toBytes()[at] : buffer()[offset + at];
    }

    /** Sets one byte. The string must have been prepared with {@link #ensureLength}. */
    public void setByte(int at, byte value) {
        if (chunks != null) {
            chunks.put(at, value);
        } else {
            bytes[at] = value;
        }
    }

    public int offset() {
        return offset;
    }

    /** Returns the bytes from index 0, for reading. The array may be longer than {@link #lengthBytes()}. */
    public byte[] array() {
        return isMutable() && chunks == null ? bytes : toBytes();
    }

    public int lengthBytes() {
        return isInteger() ? IntegerText.digits(word) : (int) word;
    }

    /** Returns the length that the string can reach without reallocation. */
    public int capacityBytes() {
        return isMutable() && chunks == null ? bytes.length : lengthBytes();
    }

    /**
     * Returns an upper bound on the memory needed to write {@code count} bytes and grow a string to
     * {@code lengthBytes}. A null value is a missing key.
     */
    public static long bytesNeededToGrow(@Nullable StringValue value, long lengthBytes, int count) {
        boolean chunked = value != null && value.isChunked();
        if (!chunked && lengthBytes <= Math.max(SparseBytes.BYTES, value == null ? 0 : value.capacityBytes())) {
            return value != null && value.capacityBytes() >= lengthBytes ? 0 : lengthBytes;
        }
        long moved = chunked || value == null ? 0 : value.lengthBytes();
        return moved + count + 2 * SparseBytes.BYTES + lengthBytes / SparseBytes.BYTES * Long.BYTES;
    }

    @Override
    long redisBytes() {
        if (isInteger()) {
            return RedisSizes.OBJECT;
        }
        return isMutable()
                ? RedisSizes.OBJECT + RedisSizes.growableText(Math.max(redisCapacity, lengthBytes()))
                : RedisSizes.string(lengthBytes());
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + (chunks != null ? chunks.capacityBytes() : isMutable() ? bytes.length : 0);
    }

    /** Returns a copy of the bytes. */
    public byte[] toBytes() {
        if (isInteger()) {
            return Long.toString(word).getBytes(java.nio.charset.StandardCharsets.ISO_8859_1);
        }
        return toBytes(0, (int) word);
    }

    /** Returns a copy of a range. */
    public byte[] toBytes(int from, int count) {
        if (chunks == null) {
            int start = isInteger() ? from : offset + from;
            return Arrays.copyOfRange(isInteger() ? toBytes() : buffer(), start, start + count);
        }
        byte[] all = new byte[count];
        int[] at = {0};
        chunks.forEach(from, from + count, (buffer, start, length) -> {
            System.arraycopy(buffer, start, all, at[0], length);
            at[0] += length;
            return true;
        });
        return all;
    }

    /** Returns true for an integer that Redis may share between keys. */
    public boolean isSmallInteger() {
        return isInteger() && isSmall(word);
    }

    /** Returns true for an integer that Redis may share between keys. */
    static boolean isSmall(long integer) {
        return integer >= 0 && integer < SHARED_INTEGERS;
    }

    /** Returns true if the string owns a buffer that may be modified in place. */
    public boolean isMutable() {
        return !isInteger() && (word & MUTABLE) != 0;
    }

    /** Does nothing, because each mutator copies the bytes itself. */
    @Override
    public void makeWritable() {}

    @Override
    boolean isInPage() {
        return bytes == PAGE || !isInteger() && (word & OFF_HEAP_COPY) != 0;
    }

    /** Ensures that this string owns its bytes, and returns it. */
    StringValue detach() {
        if (!isInteger() && !isMutable()) {
            setRaw(toBytes());
        }
        return this;
    }

    /** Overwrites this string with {@code other} if the existing buffer is suitable. Returns true if it did. */
    boolean tryOverwrite(StringValue other) {
        int length = other.lengthBytes();
        if (!isMutable() || chunks != null || other.isMutable() || length > bytes.length || length < bytes.length / 2) {
            return false;
        }
        System.arraycopy(other.buffer(), other.offset, bytes, 0, length);
        if (length < lengthBytes()) {
            Arrays.fill(bytes, length, lengthBytes(), (byte) 0); // bytes after the end are always zero
        }
        word = MUTABLE | length;
        redisCapacity = 0;
        return true;
    }

    /** Replaces the value with an integer. */
    public void set(long value) {
        bytes = INTEGER;
        chunks = null;
        offset = 0;
        word = value;
        redisCapacity = 0;
        KeyEntry entry = owner();
        if (entry != null) {
            entry.store(value);
        }
    }

    public void append(byte[] source, int offset, int count) {
        overwrite(lengthBytes(), source, offset, count);
    }

    /** Overwrites bytes at {@code position}, padding any gap with zeros. */
    public void overwrite(int position, byte[] source, int offset, int count) {
        ensureLength(position + count);
        if (chunks != null) {
            chunks.write(position, source, offset, count);
        } else {
            System.arraycopy(source, offset, bytes, position, count);
        }
    }

    /** Makes the string {@code raw} and writable, and pads it with zeros to at least {@code minLengthBytes}. */
    public void ensureLength(int minLengthBytes) {
        redisCapacity = RedisSizes.grownCapacity(redisCapacity, lengthBytes(), minLengthBytes, GROWTH_MAX_BYTES);
        int length = Math.max(lengthBytes(), minLengthBytes);
        boolean fits = length <= SparseBytes.BYTES || isMutable() && length <= bytes.length;
        if (chunks == null && fits) {
            growTo(minLengthBytes);
            return;
        }
        SparseBytes grown = chunks;
        if (grown == null) {
            grown = new SparseBytes();
            grown.grow(length);
            SparseBytes target = grown;
            int[] at = {0};
            forEachPart(0, lengthBytes(), (buffer, start, count) -> {
                target.write(at[0], buffer, start, count);
                at[0] += count;
                return true;
            });
        }
        grown.grow(length);
        setRaw(CHUNKED, grown, length);
    }

    /** Replaces {@code oldCount} bytes at {@code position} with {@code count} bytes, and shifts the rest. */
    public void splice(int position, int oldCount, byte[] source, int offset, int count) {
        int end = lengthBytes();
        int delta = count - oldCount;
        redisCapacity = RedisSizes.grownCapacity(redisCapacity, lengthBytes(), end + delta, SPLICE_GROWTH_MAX_BYTES);
        byte[] target = growTo(end + Math.max(0, delta));
        System.arraycopy(target, position + oldCount, target, position + count, end - position - oldCount);
        System.arraycopy(source, offset, target, position, count);
        if (delta < 0) {
            Arrays.fill(target, end + delta, end, (byte) 0); // bytes after the end are always zero
            word = MUTABLE | end + delta;
        }
    }

    /** Replaces the content, takes ownership of the array, and makes the string {@code raw}. */
    public void setRaw(byte[] owned) {
        redisCapacity = 0;
        setRaw(owned, null, owned.length);
    }

    private void setRaw(byte[] owned, @Nullable SparseBytes parts, int lengthBytes) {
        bytes = owned;
        chunks = parts;
        offset = 0;
        word = MUTABLE | lengthBytes;
        KeyEntry entry = owner();
        if (entry != null) {
            owner(null); // from now on the entry stores this object
            entry.detachString();
            entry.store(this);
        }
    }

    /**
     * Like {@link #ensureLength}, but uses a single buffer and returns it for writing. For strings of moderate length.
     */
    public byte[] growTo(int minLengthBytes) {
        int length = lengthBytes();
        byte[] owned = isMutable() && chunks == null ? bytes : toBytes();
        if (minLengthBytes > owned.length) {
            long spare = Math.min(minLengthBytes, GROWTH_MAX_BYTES);
            owned = Arrays.copyOf(owned, (int) Math.min(minLengthBytes + spare, Integer.MAX_VALUE - 8));
        }
        setRaw(owned, null, Math.max(length, minLengthBytes));
        return owned;
    }

    @Override
    public StringValue copy() {
        if (chunks != null) {
            StringValue copy = raw(Bytes.EMPTY);
            copy.setRaw(CHUNKED, chunks.copy(), lengthBytes());
            return copy;
        }
        return isInteger() ? of(word) : isMutable() ? raw(toBytes()) : text(toBytes());
    }
}
