package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;

/**
 * The ID of a stream entry: two unsigned 64-bit numbers, ordered as one 128-bit number.
 *
 * @param ms Unix milliseconds, if the ID was generated
 * @param seq the sequence number within that millisecond
 */
public record StreamId(long ms, long seq) implements Comparable<StreamId> {
    /** The ID {@code 0-0}, which no entry has. */
    public static final StreamId MIN = new StreamId(0, 0);

    public static final StreamId MAX = new StreamId(-1, -1);

    private static final int BYTES = 16;

    /** Reads the {@value #BYTES}-byte big-endian form that Redis uses. */
    public static StreamId read(byte[] bytes, int at) {
        return new StreamId(Bytes.longBe(bytes, at), Bytes.longBe(bytes, at + 8));
    }

    /** Returns the {@value #BYTES}-byte big-endian form, which sorts like the IDs. */
    public byte[] toBytes() {
        byte[] bytes = new byte[BYTES];
        Bytes.putLongBe(bytes, 0, ms);
        Bytes.putLongBe(bytes, 8, seq);
        return bytes;
    }

    static int compare(long ms, long seq, StreamId other) {
        int order = Long.compareUnsigned(ms, other.ms);
        return order != 0 ? order : Long.compareUnsigned(seq, other.seq);
    }

    public boolean isZero() {
        return ms == 0 && seq == 0;
    }

    /** Returns the next ID, wrapping from the maximum to {@code 0-0}. */
    public StreamId next() {
        return seq != -1 ? new StreamId(ms, seq + 1) : new StreamId(ms + 1, 0);
    }

    /** Returns the previous ID, wrapping from {@code 0-0} to the maximum. */
    public StreamId previous() {
        return seq != 0 ? new StreamId(ms, seq - 1) : new StreamId(ms - 1, -1);
    }

    public boolean isBefore(StreamId other) {
        return compareTo(other) < 0;
    }

    public boolean isAfter(StreamId other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(StreamId other) {
        return compare(ms, seq, other);
    }

    @Override
    public String toString() {
        return Long.toUnsignedString(ms) + "-" + Long.toUnsignedString(seq);
    }

    /** Returns {@link #toString()} as bytes. Usual IDs need no intermediate strings. */
    public byte[] text() {
        if (ms < 0 || seq < 0) {
            return Bytes.latin1(toString());
        }
        int dash = IntegerText.digits(ms);
        byte[] text = new byte[dash + 1 + IntegerText.digits(seq)];
        putDigits(ms, text, 0, dash);
        text[dash] = '-';
        putDigits(seq, text, dash + 1, text.length);
        return text;
    }

    private static void putDigits(long value, byte[] text, int from, int to) {
        long rest = value;
        for (int at = to - 1; at >= from; at--) {
            text[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
    }
}
