package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Bit operations on strings. Bit 0 is the most significant bit of the first byte. Long ranges are read eight bytes at a
 * time.
 *
 * <pre>
 *   byte   |        0        |        1        |
 *   bit    | 0 1 2 3 4 5 6 7 | 8 9 ...
 * </pre>
 */
final class Bits {
    private static final int NONE = -1;

    private Bits() {}

    static int get(StringValue string, long at) {
        return string.byteAt((int) (at >>> 3)) >> (7 - (int) (at & 7)) & 1;
    }

    private static int get(byte[] bytes, long at) {
        return bytes[(int) (at >>> 3)] >> (7 - (int) (at & 7)) & 1;
    }

    static void set(StringValue string, long at, int bit) {
        int shift = 7 - (int) (at & 7);
        int index = (int) (at >>> 3);
        string.setByte(index, (byte) (string.byteAt(index) & ~(1 << shift) | bit << shift));
    }

    /** Counts the set bits in {@code [from, end)}. */
    static long count(StringValue string, long from, long end) {
        long[] count = {0};
        forEachPart(string, from, end, (bytes, first, last, _) -> {
            count[0] += count(bytes, first, last);
            return true;
        });
        return count[0];
    }

    /** Returns the position of the first bit in {@code [from, end)} that equals {@code bit}, or -1. */
    static long find(StringValue string, long from, long end, int bit) {
        long[] found = {NONE};
        forEachPart(string, from, end, (bytes, first, last, shift) -> {
            long at = find(bytes, first, last, bit);
            found[0] = at == NONE ? NONE : at + shift;
            return at == NONE;
        });
        return found[0];
    }

    /** Receives bits {@code [first, last)} of a chunk. Adding {@code shift} gives their positions in the string. */
    @FunctionalInterface
    private interface Visitor {
        boolean visit(byte[] bytes, long first, long last, long shift);
    }

    private static void forEachPart(StringValue string, long from, long end, Visitor visitor) {
        if (from < end) {
            long[] at = {from >>> 3};
            string.forEachPart((int) at[0], (int) (end + 7 >>> 3), (buffer, offset, length) -> {
                long shift = 8 * (at[0] - offset);
                long first = Math.max(from, 8 * at[0]) - shift;
                long last = Math.min(end, 8 * (at[0] + length)) - shift;
                at[0] += length;
                return visitor.visit(buffer, first, last, shift);
            });
        }
    }

    private static long count(byte[] bytes, long from, long end) {
        if (from >= end) {
            return 0;
        }
        int first = (int) (from >>> 3);
        int last = (int) (end - 1 >>> 3);
        int firstMask = 0xff >>> (int) (from & 7);
        int lastMask = 0xff << (7 - (int) (end - 1 & 7)) & 0xff;
        if (first == last) {
            return Integer.bitCount(bytes[first] & firstMask & lastMask);
        }
        return Integer.bitCount(bytes[first] & firstMask)
                + countBytes(bytes, first + 1, last)
                + Integer.bitCount(bytes[last] & lastMask);
    }

    private static long countBytes(byte[] bytes, int from, int end) {
        long count = 0;
        int at = from;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            count += Long.bitCount(Bytes.longLe(bytes, at));
        }
        for (; at < end; at++) {
            count += Integer.bitCount(bytes[at] & 0xff);
        }
        return count;
    }

    private static long find(byte[] bytes, long from, long end, int bit) {
        long at = from;
        for (; at < end && (at & 7) != 0; at++) {
            if (get(bytes, at) == bit) {
                return at;
            }
        }
        long flip = bit == 1 ? 0 : -1;
        if (at < end) {
            at = skip(bytes, at, end, flip);
        }
        for (; at <= end - Long.SIZE; at += Long.SIZE) {
            long block = Bytes.longBe(bytes, (int) (at >>> 3)) ^ flip;
            if (block != 0) {
                return at + Long.numberOfLeadingZeros(block);
            }
        }
        for (; at < end; at++) {
            if (get(bytes, at) == bit) {
                return at;
            }
        }
        return NONE;
    }

    /** Skips 32-byte blocks that consist of {@code filler}. {@code from} must be byte-aligned. */
    private static long skip(byte[] bytes, long from, long end, long filler) {
        int at = (int) (from >>> 3);
        int last = (int) (end >>> 3) - 4 * Long.BYTES;
        for (; at <= last; at += 4 * Long.BYTES) {
            long different = Bytes.longLe(bytes, at) ^ filler;
            different |= Bytes.longLe(bytes, at + 8) ^ filler;
            different |= Bytes.longLe(bytes, at + 16) ^ filler;
            different |= Bytes.longLe(bytes, at + 24) ^ filler;
            if (different != 0) {
                break;
            }
        }
        return 8L * at;
    }

    // ---- Bit fields, most significant bit first

    /** Reads a field of 1 to 64 bits. Bits past the end, or of a null string, are 0. */
    static long field(@Nullable StringValue string, long at, int width) {
        int lengthBytes = string == null ? 0 : string.lengthBytes();
        long value = 0;
        int remaining = width;
        for (long bit = at; remaining > 0; ) {
            int index = (int) Math.min(bit >>> 3, Integer.MAX_VALUE);
            int bitInByte = (int) (bit & 7);
            int take = Math.min(8 - bitInByte, remaining);
            int bits = string == null || index >= lengthBytes ? 0 : string.byteAt(index);
            int part = (bits & 0xff >>> bitInByte) >>> (8 - bitInByte - take);
            value = value << take | part;
            bit += take;
            remaining -= take;
        }
        return value;
    }

    /** Writes the low {@code width} bits (1 to 64) of {@code value}. */
    static void setField(StringValue string, long at, int width, long value) {
        int remaining = width;
        for (long bit = at; remaining > 0; ) {
            int index = (int) (bit >>> 3);
            int bitInByte = (int) (bit & 7);
            int take = Math.min(8 - bitInByte, remaining);
            int shift = 8 - bitInByte - take;
            int mask = (1 << take) - 1;
            int part = (int) (value >>> (remaining - take)) & mask;
            string.setByte(index, (byte) (string.byteAt(index) & ~(mask << shift) | part << shift));
            bit += take;
            remaining -= take;
        }
    }
}
