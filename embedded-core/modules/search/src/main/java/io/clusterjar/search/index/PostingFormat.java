package io.clusterjar.search.index;

import io.clusterjar.search.schema.FieldMask;

/**
 * The encoding of a {@link Posting} without its document ID. Every number is a varint: seven bits per byte, the lowest
 * first, with the high bit set in all bytes but the last.
 *
 * <pre>
 *   | field code * 2 + F | low mask, high mask | frequency | distance to the previous position ... |
 *                          if the code is 1      if F is 1
 * </pre>
 *
 * The field code is 0 for all fields, 1 for several, and otherwise 2 plus the number of the only field. Without
 * {@code F}, the frequency is the number of positions, but at least 1.
 */
final class PostingFormat {
    private static final int ALL_FIELDS = 0;
    private static final int SEVERAL_FIELDS = 1;
    private static final int FIRST_FIELD = 2;
    private static final int BITS_PER_BYTE = 7;
    private static final int MORE = 0x80;

    private PostingFormat() {}

    static int sizeBytes(Posting posting) {
        int header = header(posting);
        int size = varintBytes(header);
        if (header >>> 1 == SEVERAL_FIELDS) {
            size += varintBytes(posting.fields().low())
                    + varintBytes(posting.fields().high());
        }
        size += (header & 1) == 0 ? 0 : varintBytes(posting.frequency());
        int previous = 0;
        for (int position : posting.positions()) {
            size += varintBytes(position - previous);
            previous = position;
        }
        return size;
    }

    static void write(Posting posting, byte[] bytes, int start) {
        int header = header(posting);
        int at = writeVarint(header, bytes, start);
        if (header >>> 1 == SEVERAL_FIELDS) {
            at = writeVarint(posting.fields().low(), bytes, at);
            at = writeVarint(posting.fields().high(), bytes, at);
        }
        if ((header & 1) != 0) {
            at = writeVarint(posting.frequency(), bytes, at);
        }
        int previous = 0;
        for (int position : posting.positions()) {
            at = writeVarint(position - previous, bytes, at);
            previous = position;
        }
    }

    static Posting read(int documentId, byte[] bytes, int start, int end) {
        int header = (int) readVarint(bytes, start);
        int at = start + varintBytes(header);
        FieldMask fields;
        if (header >>> 1 == SEVERAL_FIELDS) {
            long low = readVarint(bytes, at);
            at += varintBytes(low);
            fields = new FieldMask(low, readVarint(bytes, at));
            at += varintBytes(fields.high());
        } else {
            fields = fieldsOf(header >>> 1);
        }
        int frequency = (header & 1) == 0 ? 0 : (int) readVarint(bytes, at);
        int[] positions = readPositions(bytes, frequency == 0 ? at : at + varintBytes(frequency), end);
        return new Posting(documentId, frequency == 0 ? Math.max(1, positions.length) : frequency, fields, positions);
    }

    private static int[] readPositions(byte[] bytes, int start, int end) {
        int count = 0;
        for (int at = start; at < end; at++) {
            count += bytes[at] >= 0 ? 1 : 0;
        }
        int[] positions = new int[count];
        int position = 0;
        int at = start;
        for (int i = 0; i < count; i++) {
            int distance = (int) readVarint(bytes, at);
            at += varintBytes(distance);
            position += distance;
            positions[i] = position;
        }
        return positions;
    }

    private static int header(Posting posting) {
        boolean hasFrequency = posting.frequency() != Math.max(1, posting.positions().length);
        return codeOf(posting.fields()) << 1 | (hasFrequency ? 1 : 0);
    }

    private static int codeOf(FieldMask fields) {
        if (Long.bitCount(fields.low()) + Long.bitCount(fields.high()) != 1) {
            return fields.equals(FieldMask.ALL) ? ALL_FIELDS : SEVERAL_FIELDS;
        }
        return FIRST_FIELD
                + (fields.low() != 0
                        ? Long.numberOfTrailingZeros(fields.low())
                        : Long.SIZE + Long.numberOfTrailingZeros(fields.high()));
    }

    private static FieldMask fieldsOf(int code) {
        if (code == ALL_FIELDS) {
            return FieldMask.ALL;
        }
        int bit = code - FIRST_FIELD;
        return bit < Long.SIZE ? new FieldMask(1L << bit, 0) : new FieldMask(0, 1L << (bit - Long.SIZE));
    }

    static int varintBytes(long value) {
        return (value & -MORE) == 0 ? 1 : Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(value), BITS_PER_BYTE);
    }

    /** Returns the offset after the number. */
    static int writeVarint(long value, byte[] bytes, int start) {
        int at = start;
        long rest = value;
        for (; (rest & -MORE) != 0; rest >>>= BITS_PER_BYTE) {
            bytes[at++] = (byte) (rest | MORE);
        }
        bytes[at] = (byte) rest;
        return at + 1;
    }

    static long readVarint(byte[] bytes, int start) {
        long value = 0;
        int shift = 0;
        int at = start;
        for (; bytes[at] < 0; shift += BITS_PER_BYTE) {
            value |= (long) (bytes[at++] & (MORE - 1)) << shift;
        }
        return value | (long) bytes[at] << shift;
    }
}
