package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The operations on arrays. The RDB form is the element count, a flag followed by the last inserted index if it is 1,
 * and then each element's index, tag and content.
 */
public final class ArrayOps implements TypeOps<ArrayValue> {
    public static final int TAG_STRING = 0;
    public static final int TAG_INTEGER = 1;
    public static final int TAG_DOUBLE = 2;
    public static final int TAG_SHORT_STRING = 3;
    public static final int MAX_SHORT_STRING_BYTES = ArrayValue.INLINE_BYTES;

    static final ArrayOps INSTANCE = new ArrayOps();

    /** Numbers are stored as such only if they fit into 62 bits. */
    private static final int LOST_BITS = 2;

    private static final long LOST_MASK = (1 << LOST_BITS) - 1;
    private static final int MAX_DOUBLE_BYTES = 32;
    /** Redis digests every empty index. A gap beyond this total is digested as its length, which bounds the time. */
    private static final int MAX_DIGESTED_EMPTY_INDEXES = 1_000_000;

    private static final int ELEMENTS_PER_COMMAND = 64;

    private ArrayOps() {}

    /** Returns the element that the content of a {@link #TAG_DOUBLE} represents. */
    public static byte[] doubleText(long bits) {
        String text = Numbers.formatDouble(Double.longBitsToDouble(bits & ~LOST_MASK));
        return Bytes.latin1(text.chars().allMatch(c -> c == '-' || Character.isDigit(c)) ? text + ".0" : text);
    }

    @Override
    public int rdbType(ArrayValue array, RdbDialect dialect) {
        return RdbType.ARRAY;
    }

    @Override
    public boolean losesData(ArrayValue array, RdbDialect dialect) {
        return !dialect.hasArrays();
    }

    @Override
    public void writeRdb(ArrayValue array, RdbDialect dialect, RdbEncoder out) {
        out.length(array.count());
        out.length(array.lastInserted() == ArrayValue.NONE ? 0 : 1);
        if (array.lastInserted() != ArrayValue.NONE) {
            out.length(array.lastInserted());
        }
        array.all().forEach((index, element) -> {
            out.length(index);
            if (!writeInteger(element, out) && !writeDouble(element, out)) {
                out.length(element.length <= MAX_SHORT_STRING_BYTES ? TAG_SHORT_STRING : TAG_STRING);
                out.string(element);
            }
        });
    }

    private static boolean writeInteger(byte[] element, RdbEncoder out) {
        if (!Numbers.isLong(element, 0, element.length)) {
            return false;
        }
        long number = Numbers.parseLong(element, 0, element.length);
        if (((number << LOST_BITS) >> LOST_BITS) != number) {
            return false;
        }
        out.length(TAG_INTEGER);
        out.longLe(number);
        return true;
    }

    private static boolean writeDouble(byte[] element, RdbEncoder out) {
        if (element.length > MAX_DOUBLE_BYTES || !isPlainDecimal(element)) {
            return false;
        }
        long bits = Double.doubleToLongBits(Double.parseDouble(Bytes.text(element))) & ~LOST_MASK;
        if (!Arrays.equals(doubleText(bits), element)) {
            return false;
        }
        out.length(TAG_DOUBLE);
        out.longLe(bits);
        return true;
    }

    /** Returns true for digits with one decimal point and an optional minus sign. */
    private static boolean isPlainDecimal(byte[] text) {
        int points = 0;
        for (int at = text.length > 0 && text[0] == '-' ? 1 : 0; at < text.length; at++) {
            if (text[at] == '.') {
                points++;
            } else if (text[at] < '0' || text[at] > '9') {
                return false;
            }
        }
        return points == 1 && text[text.length - 1] != '.';
    }

    @Override
    public void rewriteAof(ArrayValue array, byte[] key, CommandSink out) {
        List<Object> args = new ArrayList<>();
        int remaining = array.count();
        for (Map.Entry<Long, byte[]> element : array.all().entrySet()) {
            if (args.isEmpty()) {
                args.addAll(List.of("ARMSET", key));
            }
            args.add(Long.toUnsignedString(element.getKey()));
            args.add(element.getValue());
            if (--remaining == 0 || args.size() > 2 * ELEMENTS_PER_COMMAND) {
                out.command(args.toArray());
                args.clear();
            }
        }
        if (array.lastInserted() != ArrayValue.NONE) {
            out.command("ARSEEK", key, Long.toUnsignedString(array.lastInserted() + 1));
        }
    }

    /** Digests the elements and their positions. The insert cursor is not included. */
    @Override
    public void digest(ArrayValue array, Digest digest) {
        digest.mix(7);
        byte[] empty = Bytes.latin1("(null)");
        long next = 0;
        long remaining = MAX_DIGESTED_EMPTY_INDEXES;
        for (Map.Entry<Long, byte[]> element : array.all().entrySet()) {
            long gap = element.getKey() - next;
            if (Long.compareUnsigned(gap, remaining) > 0) {
                digest.mix(Bytes.latin1("(gap " + Long.toUnsignedString(gap) + ")"));
            } else {
                remaining -= gap;
                for (long i = 0; i < gap; i++) {
                    digest.mix(empty);
                }
            }
            digest.mix(element.getValue());
            next = element.getKey() + 1;
        }
    }

    @Override
    public long memoryUsage(ArrayValue array, long samples) {
        return array.redisBytes();
    }

    @Override
    public long freeEffort(ArrayValue array) {
        return array.count();
    }
}
