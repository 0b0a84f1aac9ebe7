package io.clusterjar.engine.command.hyperloglog;

import io.clusterjar.engine.store.StringValue;

/**
 * The sparse HyperLogLog encoding: a sequence of runs that together cover all registers.
 *
 * <pre>
 *   ZERO   00llllll            l + 1 registers (1 to 64) with value 0
 *   XZERO  01llllll llllllll   l + 1 registers (1 to 16384) with value 0
 *   VAL    1vvvvvll            l + 1 registers (1 to 4) with value v + 1 (1 to 32)
 * </pre>
 *
 * <p>Registers are updated in place exactly like {@code hllSparseSet}, so the same commands produce the same bytes.
 */
final class SparseRegisters {
    /** The largest value that a run can encode. */
    static final int MAX_VALUE = 32;

    private static final int MAX_COVERED = 2 * HyperLogLog.REGISTERS;
    private static final int MAX_VALUE_RUN = 4;
    private static final int MAX_ZERO_RUN = 64;
    /** Number of runs examined for merging after an update. */
    private static final int MERGE_SCAN_RUNS = 5;

    enum UpdateResult {
        UNCHANGED,
        RAISED,
        /** The value or size limit is exceeded. The caller must convert to the dense encoding. */
        NEEDS_DENSE,
        /** The runs do not cover the register. */
        CORRUPT
    }

    private SparseRegisters() {}

    private static boolean isValue(byte[] bytes, int at) {
        return bytes[at] < 0;
    }

    private static boolean isXZero(byte[] bytes, int at) {
        return (bytes[at] & 0xc0) == 0x40;
    }

    /** Returns the encoded size of a run in bytes. */
    private static int width(byte[] bytes, int at) {
        return isXZero(bytes, at) ? 2 : 1;
    }

    /** Returns the number of registers in a run. The missing byte of a truncated run is read as 0. */
    private static int span(byte[] bytes, int at, int end) {
        if (isValue(bytes, at)) {
            return (bytes[at] & 3) + 1;
        }
        int high = bytes[at] & 0x3f;
        return isXZero(bytes, at) ? (high << 8 | (at + 1 < end ? bytes[at + 1] & 0xff : 0)) + 1 : high + 1;
    }

    private static int value(byte[] bytes, int at) {
        return isValue(bytes, at) ? (bytes[at] >> 2 & 31) + 1 : 0;
    }

    private static byte valueRun(int value, int span) {
        return (byte) (0x80 | value - 1 << 2 | span - 1);
    }

    private static int putZeros(byte[] target, int at, int span) {
        if (span > MAX_ZERO_RUN) {
            target[at] = (byte) (0x40 | span - 1 >> 8);
            target[at + 1] = (byte) (span - 1);
            return at + 2;
        }
        target[at] = (byte) (span - 1);
        return at + 1;
    }

    /** Writes a single zero run that covers all registers. */
    static void putEmpty(byte[] target, int at) {
        putZeros(target, at, HyperLogLog.REGISTERS);
    }

    @FunctionalInterface
    interface Visitor {
        /** Receives a run of {@code span} registers starting at {@code first}. {@code wide} marks an XZERO run. */
        void run(int first, int span, int value, boolean wide);
    }

    /** Visits all runs and returns the number of registers covered. */
    static int forEach(StringValue value, Visitor visitor) {
        byte[] bytes = value.array();
        int end = value.lengthBytes();
        int first = 0;
        for (int at = HyperLogLog.HEADER_BYTES; at < end; at += width(bytes, at)) {
            int span = span(bytes, at, end);
            visitor.run(first, span, value(bytes, at), isXZero(bytes, at));
            first = Math.min(first + span, MAX_COVERED); // Corrupt data could overflow the sum.
        }
        return first;
    }

    /** Merges the registers into {@code max}. Returns false if the runs are corrupt. */
    static boolean mergeInto(byte[] max, StringValue value) {
        int covered = forEach(value, (first, span, level, _) -> {
            if (first + span <= HyperLogLog.REGISTERS && level > 0) {
                for (int index = first; index < first + span; index++) {
                    max[index] = (byte) Math.max(max[index], level);
                }
            }
        });
        return covered == HyperLogLog.REGISTERS;
    }

    /** Adds the register values to a histogram. Returns false if the runs are corrupt. */
    static boolean count(StringValue value, int[] histogram) {
        return forEach(value, (_, span, level, _) -> histogram[level] += span) == HyperLogLog.REGISTERS;
    }

    /** Raises a register to {@code level}, unless it is already as high or the string would grow too long. */
    static UpdateResult raise(StringValue value, int index, int level, long maxLengthBytes) {
        if (level > MAX_VALUE) {
            return UpdateResult.NEEDS_DENSE;
        }
        byte[] bytes = value.array();
        int end = value.lengthBytes();
        int at = HyperLogLog.HEADER_BYTES;
        int previous = at;
        int first = 0;
        int span = 0;
        while (at < end) {
            span = span(bytes, at, end);
            if (index < first + span) {
                break;
            }
            previous = at;
            at += width(bytes, at);
            first += span;
        }
        if (at >= end) {
            return UpdateResult.CORRUPT;
        }
        int old = value(bytes, at);
        if (old >= level) {
            return UpdateResult.UNCHANGED;
        }
        if (span == 1 && !isXZero(bytes, at)) {
            value.growTo(end)[at] = valueRun(level, 1);
        } else {
            byte[] runs = new byte[5];
            int count = split(runs, old, index - first, span, level);
            int width = width(bytes, at);
            if (count > width && (long) end + count - width > maxLengthBytes) {
                return UpdateResult.NEEDS_DENSE;
            }
            value.splice(at, Math.min(width, end - at), runs, 0, count);
        }
        mergeAdjacent(value, previous);
        return UpdateResult.RAISED;
    }

    /**
     * Splits a run around the register at {@code position}, which is set to {@code level}. Returns the encoded size.
     */
    private static int split(byte[] runs, int old, int position, int span, int level) {
        int rest = span - position - 1;
        int at = 0;
        if (position > 0) {
            at = putRun(runs, at, old, position);
        }
        runs[at++] = valueRun(level, 1);
        return rest > 0 ? putRun(runs, at, old, rest) : at;
    }

    private static int putRun(byte[] runs, int at, int value, int span) {
        if (value == 0) {
            return putZeros(runs, at, span);
        }
        runs[at] = valueRun(value, span);
        return at + 1;
    }

    /** Merges adjacent runs of equal value, examining as many as Redis does. */
    private static void mergeAdjacent(StringValue string, int from) {
        byte[] bytes = string.array();
        int at = from;
        for (int remaining = MERGE_SCAN_RUNS; remaining > 0 && at < string.lengthBytes(); remaining--) {
            if (!isValue(bytes, at)) {
                at += width(bytes, at);
                continue;
            }
            if (at + 1 < string.lengthBytes() && isValue(bytes, at + 1)) {
                int value = value(bytes, at);
                int span = (bytes[at] & 3) + (bytes[at + 1] & 3) + 2;
                if (value == value(bytes, at + 1) && span <= MAX_VALUE_RUN) {
                    string.splice(at, 2, new byte[] {valueRun(value, span)}, 0, 1);
                    continue; // The merged run can merge with the next one.
                }
            }
            at++;
        }
    }
}
