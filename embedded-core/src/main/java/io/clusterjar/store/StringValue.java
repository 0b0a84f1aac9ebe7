package io.clusterjar.store;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.NotANumber;
import io.clusterjar.base.Numbers;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A byte string, in one of the three forms that Redis reports: an integer kept as a {@code long}, a short string that
 * never grew ({@code embstr}), or a buffer that may grow ({@code raw}).
 *
 * <p>What a client stores takes the smallest form that shows the same bytes; a change in place makes it {@code raw},
 * counting makes it an integer again.
 */
public final class StringValue extends Value {
    /** Buffers grow twofold up to here, then by as much at a time. */
    private static final int GROWTH_MAX_BYTES = 1024 * 1024;
    /** The most spare room that Redis adds to a growing sparse HyperLogLog. */
    private static final int SPLICE_GROWTH_MAX_BYTES = 300;

    /** This object, and the head of its buffer. */
    private static final int OBJECT_BYTES = 64;

    private static final int SHARED_INTEGERS = 10_000;
    /** In the place of the buffer it says that this is an integer. No other string has this very array. */
    private static final byte[] INTEGER = {};
    /** In the place of the buffer it says that the bytes are in the page of its entry. */
    private static final byte[] PAGE = {};
    /** In the place of the buffer it says that the bytes are in chunks. */
    private static final byte[] CHUNKED = {};
    /** Set beside the length of a string that has a buffer of its own, to be changed in place. */
    private static final long EDITED = 1L << 32;
    /** Set beside the length of a string whose bytes are a copy of what is elsewhere, where its entry finds them. */
    private static final long BROUGHT = 1L << 33;

    private byte[] bytes;
    private int offset;
    /** The integer itself, or how many bytes it shows; {@link #EDITED} is set beside them when the buffer is its own. */
    private long word;
    /** The bytes of a long string that has changed, null when {@link #bytes} holds them. */
    private @Nullable Chunks chunks;
    /** The capacity that Redis would have requested when the string last grew, or 0 if it never grew. */
    private int redisCapacity;

    private StringValue(byte[] bytes, int offset, long word) {
        this.bytes = bytes;
        this.offset = offset;
        this.word = word;
    }

    /** What shows the string that {@code entry} holds in its page. */
    StringValue(KeyEntry entry) {
        bytes = PAGE;
        home(entry);
    }

    /** Says of a string with a buffer of its own that this is a copy of what {@code entry} has elsewhere. */
    StringValue broughtFor(KeyEntry entry) {
        word = BROUGHT | lengthBytes();
        home(entry);
        return this;
    }

    /** Turns to an integer of its entry. */
    StringValue show(long integer) {
        if (bytes != INTEGER) {
            bytes = INTEGER;
        }
        word = integer;
        return this;
    }

    /** Turns to a part of its entry's page. */
    StringValue show(int offset, int lengthBytes) {
        if (bytes != PAGE) {
            bytes = PAGE;
        }
        this.offset = offset;
        word = lengthBytes;
        return this;
    }

    /**
     * What a client stores: an integer when the bytes show one. The source is not copied before the string is stored or
     * changed, and must stay as it is until then.
     */
    public static StringValue of(byte[] source, int offset, int lengthBytes) {
        if (IntegerText.looksLikeInteger(source, offset, lengthBytes)) {
            try {
                return of(Numbers.parseLong(source, offset, lengthBytes));
            } catch (NotANumber tooLarge) {
                // twenty digits that are out of range: a string like others
            }
        }
        return new StringValue(source, offset, lengthBytes);
    }

    /** As {@link #of(byte[], int, int)}, all bytes of {@code source}. */
    public static StringValue of(byte[] source) {
        return of(source, 0, source.length);
    }

    /** An integer. */
    public static StringValue of(long integer) {
        return new StringValue(INTEGER, 0, integer);
    }

    /** A string that is no integer even if it looks like one. {@code own} must not be changed afterwards. */
    public static StringValue text(byte[] own) {
        return new StringValue(own, 0, own.length);
    }

    /** The same of a part of {@code own}. */
    public static StringValue text(byte[] own, int offset, int lengthBytes) {
        return new StringValue(own, offset, lengthBytes);
    }

    /** Zeros, ready to be written over. */
    public static StringValue zeros(int lengthBytes) {
        StringValue zeros = raw(Bytes.EMPTY);
        zeros.widen(lengthBytes);
        zeros.redisCapacity = 0;
        return zeros;
    }

    /** A string that is {@code raw} whatever it shows and however short it is. {@code own} is kept, not copied. */
    public static StringValue raw(byte[] own) {
        return new StringValue(own, 0, EDITED | own.length);
    }

    @Override
    public ValueType type() {
        return ValueType.STRING;
    }

    @Override
    public String encoding() {
        return isInteger() ? "int" : isEdited() || lengthBytes() > RedisSizes.EMBEDDED_MAX_BYTES ? "raw" : "embstr";
    }

    /** Whether it is kept as an integer; then {@link #integer()} holds it, else {@link #buffer()}. */
    public boolean isInteger() {
        return bytes == INTEGER;
    }

    /** The integer that it is kept as. */
    public long integer() {
        return isInteger() ? word : 0;
    }

    /** The integer that it shows, whatever its form; throws {@link NotANumber} when it shows none. */
    public long parseInteger() {
        if (isInteger()) {
            return word;
        }
        if ((int) word > IntegerText.MAX_BYTES || !IntegerText.looksLikeInteger(buffer(), offset, (int) word)) {
            throw NotANumber.INSTANCE;
        }
        return Numbers.parseLong(buffer(), offset, (int) word);
    }

    /**
     * Where the bytes are of a string that is not kept as an integer: {@link #lengthBytes()} from {@link #offset()} on.
     * For reading, until the next change of the database. One that {@link #isChunked()} is put together for it.
     */
    public byte[] buffer() {
        KeyEntry entry = home();
        return bytes == PAGE && entry != null ? entry.page() : chunks != null ? toBytes() : bytes;
    }

    /** Whether it is so long that {@link #forEachPart} costs less than {@link #buffer()}. */
    public boolean isChunked() {
        return chunks != null;
    }

    /** Sees a part of a string. */
    @FunctionalInterface
    public interface Visitor {
        /** Whether to go on. {@code buffer} must not be changed. */
        boolean visit(byte[] buffer, int offset, int length);
    }

    /**
     * Visits the bytes from {@code from} to {@code end}, which is not included, in order and in parts, until the visit
     * says false.
     */
    public void forEachPart(int from, int end, Visitor visitor) {
        if (chunks != null) {
            chunks.forEach(from, end, visitor);
        } else if (isInteger()) {
            visitor.visit(toBytes(), from, end - from);
        } else {
            visitor.visit(buffer(), offset + from, end - from);
        }
    }

    /** The byte at {@code at}, from 0 to {@link #lengthBytes()} - 1. */
    public byte byteAt(int at) {
        return chunks != null ? chunks.get(at) : isInteger() ? toBytes()[at] : buffer()[offset + at];
    }

    /** Changes the byte at {@code at} of a string that was made {@link #widen wide} enough. */
    public void setByte(int at, byte value) {
        if (chunks != null) {
            chunks.put(at, value);
        } else {
            bytes[at] = value;
        }
    }

    /** Where the string begins in {@link #buffer()}. */
    public int offset() {
        return offset;
    }

    /** The bytes that it shows, from 0 on, for reading; there may be more behind {@link #lengthBytes()}. */
    public byte[] array() {
        return isEdited() && chunks == null ? bytes : toBytes();
    }

    /** How many bytes it shows. */
    public int lengthBytes() {
        return isInteger() ? IntegerText.digits(word) : (int) word;
    }

    /** How many bytes it has room for where it is. */
    public int capacityBytes() {
        return isEdited() && chunks == null ? bytes.length : lengthBytes();
    }

    /** How much memory a string, null when it is missing, may need to get {@code count} bytes and become so long. */
    public static long roomToGrow(@Nullable StringValue value, long lengthBytes, int count) {
        boolean chunked = value != null && value.isChunked();
        if (!chunked && lengthBytes <= Math.max(Chunks.BYTES, value == null ? 0 : value.capacityBytes())) {
            return value != null && value.capacityBytes() >= lengthBytes ? 0 : lengthBytes;
        }
        long moved = chunked || value == null ? 0 : value.lengthBytes();
        return moved + count + 2 * Chunks.BYTES + lengthBytes / Chunks.BYTES * Long.BYTES;
    }

    @Override
    long redisBytes() {
        if (isInteger()) {
            return RedisSizes.OBJECT;
        }
        return isEdited()
                ? RedisSizes.OBJECT + RedisSizes.growableText(Math.max(redisCapacity, lengthBytes()))
                : RedisSizes.string(lengthBytes());
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + (chunks != null ? chunks.capacityBytes() : isEdited() ? bytes.length : 0);
    }

    /** Its bytes, copied. */
    public byte[] toBytes() {
        if (isInteger()) {
            return Long.toString(word).getBytes(java.nio.charset.StandardCharsets.ISO_8859_1);
        }
        return toBytes(0, (int) word);
    }

    /** {@code count} of its bytes from {@code from} on, copied. */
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

    /** Whether it is an integer of those that Redis has once for all keys. */
    public boolean isSmallInteger() {
        return isInteger() && isSmall(word);
    }

    /** Returns true for an integer that Redis may share between keys. */
    static boolean isSmall(long integer) {
        return integer >= 0 && integer < SHARED_INTEGERS;
    }

    /** Whether it has a buffer of its own, which may be changed in place: {@code raw} for good. */
    boolean isEdited() {
        return !isInteger() && (word & EDITED) != 0;
    }

    /** Whatever changes it gives it bytes of its own. */
    @Override
    public void edit() {}

    @Override
    boolean isInPage() {
        return bytes == PAGE || !isInteger() && (word & BROUGHT) != 0;
    }

    /** Itself, with bytes that are its own. */
    StringValue own() {
        if (!isInteger() && !isEdited()) {
            become(toBytes());
        }
        return this;
    }

    /** Takes over the bytes of {@code other} if that costs no new buffer; whether it did. */
    boolean takes(StringValue other) {
        int length = other.lengthBytes();
        if (!isEdited() || chunks != null || other.isEdited() || length > bytes.length || length < bytes.length / 2) {
            return false;
        }
        System.arraycopy(other.buffer(), other.offset, bytes, 0, length);
        if (length < lengthBytes()) {
            Arrays.fill(bytes, length, lengthBytes(), (byte) 0); // behind the end there are zeros, always
        }
        word = EDITED | length;
        redisCapacity = 0;
        return true;
    }

    /** Becomes an integer. */
    public void set(long value) {
        bytes = INTEGER;
        chunks = null;
        offset = 0;
        word = value;
        redisCapacity = 0;
        KeyEntry entry = home();
        if (entry != null) {
            entry.store(value);
        }
    }

    /** Adds bytes at the end. */
    public void append(byte[] source, int offset, int count) {
        overwrite(lengthBytes(), source, offset, count);
    }

    /** Writes bytes over what is there, from {@code position} on; a gap before it is filled with zeros. */
    public void overwrite(int position, byte[] source, int offset, int count) {
        widen(position + count);
        if (chunks != null) {
            chunks.write(position, source, offset, count);
        } else {
            System.arraycopy(source, offset, bytes, position, count);
        }
    }

    /** Becomes {@code raw} and at least {@code minLengthBytes} long, zeros at the end, ready to be written to. */
    public void widen(int minLengthBytes) {
        redisCapacity = RedisSizes.grownCapacity(redisCapacity, lengthBytes(), minLengthBytes, GROWTH_MAX_BYTES);
        int length = Math.max(lengthBytes(), minLengthBytes);
        boolean fits = length <= Chunks.BYTES || isEdited() && length <= bytes.length;
        if (chunks == null && fits) {
            growTo(minLengthBytes);
            return;
        }
        Chunks wider = chunks;
        if (wider == null) {
            wider = new Chunks();
            wider.grow(length);
            Chunks target = wider;
            int[] at = {0};
            forEachPart(0, lengthBytes(), (buffer, start, count) -> {
                target.write(at[0], buffer, start, count);
                at[0] += count;
                return true;
            });
        }
        wider.grow(length);
        become(CHUNKED, wider, length);
    }

    /** Puts {@code count} bytes in the place of {@code oldCount} bytes at {@code position}; what follows moves. */
    public void splice(int position, int oldCount, byte[] source, int offset, int count) {
        int end = lengthBytes();
        int delta = count - oldCount;
        redisCapacity = RedisSizes.grownCapacity(redisCapacity, lengthBytes(), end + delta, SPLICE_GROWTH_MAX_BYTES);
        byte[] target = growTo(end + Math.max(0, delta));
        System.arraycopy(target, position + oldCount, target, position + count, end - position - oldCount);
        System.arraycopy(source, offset, target, position, count);
        if (delta < 0) {
            Arrays.fill(target, end + delta, end, (byte) 0); // behind the end there are zeros, always
            word = EDITED | end + delta;
        }
    }

    /** Becomes {@code raw} with other bytes. {@code own} is kept, not copied. */
    public void become(byte[] own) {
        redisCapacity = 0;
        become(own, null, own.length);
    }

    private void become(byte[] own, @Nullable Chunks parts, int lengthBytes) {
        bytes = own;
        chunks = parts;
        offset = 0;
        word = EDITED | lengthBytes;
        KeyEntry entry = home();
        if (entry != null) {
            home(null); // from now on the entry holds this very object
            entry.release();
            entry.store(this);
        }
    }

    /** As {@link #widen}, but in one buffer, which is returned to be written to: for strings that are not very long. */
    public byte[] growTo(int minLengthBytes) {
        int length = lengthBytes();
        byte[] own = isEdited() && chunks == null ? bytes : toBytes();
        if (minLengthBytes > own.length) {
            long spare = Math.min(minLengthBytes, GROWTH_MAX_BYTES);
            own = Arrays.copyOf(own, (int) Math.min(minLengthBytes + spare, Integer.MAX_VALUE - 8));
        }
        become(own, null, Math.max(length, minLengthBytes));
        return own;
    }

    @Override
    public StringValue copy() {
        if (chunks != null) {
            StringValue copy = raw(Bytes.EMPTY);
            copy.become(CHUNKED, chunks.copy(), lengthBytes());
            return copy;
        }
        return isInteger() ? of(word) : isEdited() ? raw(toBytes()) : text(toBytes());
    }
}
