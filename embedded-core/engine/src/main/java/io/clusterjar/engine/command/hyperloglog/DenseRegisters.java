package io.clusterjar.engine.command.hyperloglog;

import io.clusterjar.engine.util.Bytes;

/**
 * The dense HyperLogLog encoding: 6-bit registers, packed after the header from the least significant bit of each byte.
 *
 * <pre>
 *   byte      |    0     |    1     |    2     |
 *   register  | 11000000 | 22221111 | 33333322 |     most significant bit first
 * </pre>
 */
final class DenseRegisters {
    static final int LENGTH_BYTES = HyperLogLog.HEADER_BYTES + HyperLogLog.REGISTERS * 6 / 8;

    private static final int MASK = 63;

    private DenseRegisters() {}

    /** Raises a register to {@code value}. Returns true if it was lower. */
    static boolean raise(byte[] bytes, int index, int value) {
        int shift = index * 6 & 7;
        int pair = pair(bytes, index);
        if ((pair >>> shift & MASK) >= value) {
            return false;
        }
        int at = byteOffset(index);
        int changed = pair & ~(MASK << shift) | value << shift;
        bytes[at] = (byte) changed;
        if (shift > 2) {
            bytes[at + 1] = (byte) (changed >>> 8);
        }
        return true;
    }

    private static int byteOffset(int index) {
        return HyperLogLog.HEADER_BYTES + (index * 6 >>> 3);
    }

    /** Returns the one or two bytes that hold a register, without reading past the last register. */
    private static int pair(byte[] bytes, int index) {
        int at = byteOffset(index);
        return (index * 6 & 7) > 2 ? Bytes.shortLe(bytes, at) : bytes[at] & 0xff;
    }

    /** Merges these registers into {@code max}, which has one byte per register. */
    static void mergeInto(byte[] max, byte[] bytes) {
        int index = 0;
        for (int at = HyperLogLog.HEADER_BYTES; at < LENGTH_BYTES; at += 3) {
            int group = readGroup(bytes, at);
            max[index] = (byte) Math.max(max[index], group & MASK);
            max[index + 1] = (byte) Math.max(max[index + 1], group >>> 6 & MASK);
            max[index + 2] = (byte) Math.max(max[index + 2], group >>> 12 & MASK);
            max[index + 3] = (byte) Math.max(max[index + 3], group >>> 18);
            index += 4;
        }
    }

    /** Adds the register values to a histogram. */
    static void count(byte[] bytes, int[] histogram) {
        for (int at = HyperLogLog.HEADER_BYTES; at < LENGTH_BYTES; at += 3) {
            int group = readGroup(bytes, at);
            histogram[group & MASK]++;
            histogram[group >>> 6 & MASK]++;
            histogram[group >>> 12 & MASK]++;
            histogram[group >>> 18]++;
        }
    }

    /** Reads four registers from three bytes. */
    private static int readGroup(byte[] bytes, int at) {
        return Bytes.shortLe(bytes, at) | (bytes[at + 2] & 0xff) << 16;
    }

    /** Sets all registers from an array with one byte per register. */
    static void set(byte[] bytes, byte[] registers) {
        int index = 0;
        for (int at = HyperLogLog.HEADER_BYTES; at < LENGTH_BYTES; at += 3) {
            int group = registers[index]
                    | registers[index + 1] << 6
                    | registers[index + 2] << 12
                    | registers[index + 3] << 18;
            Bytes.putShortLe(bytes, at, group);
            bytes[at + 2] = (byte) (group >>> 16);
            index += 4;
        }
    }

    /** Builds a dense HyperLogLog from an existing header and one byte per register. */
    static byte[] of(byte[] registers, byte[] header) {
        byte[] bytes = new byte[LENGTH_BYTES];
        System.arraycopy(header, 0, bytes, 0, HyperLogLog.HEADER_BYTES);
        set(bytes, registers);
        return bytes;
    }
}
