package io.clusterjar.lua.library;

import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaPointer;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Generates Lua values of all types, with a bias towards edge cases. */
final class RandomValues {
    private static final double[] EDGES = {
        0,
        -0.0,
        0.5,
        0x1p31,
        0x1p32,
        0x1p53,
        0x1p63,
        0x1p64,
        -0x1p31,
        -0x1p63,
        -0x1p64,
        1e300,
        Double.MIN_VALUE,
        Float.MAX_VALUE,
        Double.MAX_VALUE,
        Double.POSITIVE_INFINITY,
        Double.NEGATIVE_INFINITY,
        Double.NaN,
        Double.longBitsToDouble(0xfff8000000000000L)
    };

    final SplittableRandom random;

    RandomValues(long seed) {
        random = new SplittableRandom(seed);
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    @SafeVarargs
    final <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    double number() {
        return switch (random.nextInt(8)) {
            case 0, 1 -> random.nextInt(-3, 20);
            case 2 -> random.nextInt(-300, 300);
            case 3 -> random.nextInt();
            case 4 -> (double) (random.nextLong() >> random.nextInt(64));
            case 5 -> random.nextInt(-100_000, 100_000) / oneOf(2.0, 3.0, 10.0, 1000.0, 1024.0);
            case 6 -> Double.longBitsToDouble(random.nextLong());
            default -> EDGES[random.nextInt(EDGES.length)] + (oneIn(3) ? random.nextInt(-2, 3) : 0);
        };
    }

    LuaString string() {
        if (oneIn(8)) {
            return LuaString.of(oneOf("1", "0x10", "-3.5", "1e2", " 7 ", "nan", "inf", "0x", "on", "off", "null", ""));
        }
        int length = switch (random.nextInt(10)) {
            case 0 -> oneOf(31, 32, 33, 255, 256);
            case 1 -> 0;
            default -> random.nextInt(8);
        };
        byte[] bytes = new byte[length];
        boolean isText = !oneIn(4);
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (isText ? oneOf('a', 'b', '/', '"', '\\', ' ', '\n', 'z') : random.nextInt(256));
        }
        return LuaString.of(bytes);
    }

    /** Returns a value of any type except table. */
    @Nullable
    Object scalar() {
        return switch (random.nextInt(16)) {
            case 0 -> null;
            case 1 -> true;
            case 2 -> false;
            case 3 -> LuaPointer.NULL;
            case 4 -> LibraryCallSequence.FUNCTION;
            case 5, 6, 7, 8, 9, 10 -> number();
            default -> string();
        };
    }

    /** Returns any value, with tables nested up to {@code depth}. */
    @Nullable
    Object value(int depth) {
        return depth > 0 && oneIn(2) ? table(depth) : scalar();
    }

    LuaTable table(int depth) {
        LuaTable table = new LuaTable();
        int size = random.nextInt(oneIn(5) ? 20 : 5);
        int kind = random.nextInt(5);
        for (int i = 1; i <= size; i++) {
            Object key = switch (kind) {
                case 0, 1 -> (double) i;
                case 2 -> string();
                case 3 -> (double) random.nextInt(oneIn(5) ? 100 : 12);
                default -> size == 1 ? value(1) : key();
            };
            if (key != null && !(key instanceof Double number && Double.isNaN(number))) {
                table.set(key, value(depth - 1));
            }
        }
        return table;
    }

    /** Returns a key that is not hashed by address, so that the iteration order is deterministic. */
    private @Nullable Object key() {
        Object key = scalar();
        return key instanceof LuaFunction ? null : key;
    }

    /** Changes, removes or inserts a few bytes. */
    byte[] mutate(byte[] bytes, String likely) {
        byte[] damaged = bytes.clone();
        for (int i = random.nextInt(3); i > 0 && damaged.length > 0; i--) {
            int at = random.nextInt(damaged.length);
            byte b = (byte) (oneIn(3) ? random.nextInt(256) : likely.charAt(random.nextInt(likely.length())));
            if (oneIn(2)) {
                damaged[at] = b;
            } else {
                String text = Latin1.text(damaged);
                String rest = text.substring(oneIn(2) ? at : Math.min(text.length(), at + random.nextInt(4)));
                damaged = Latin1.bytes(text.substring(0, at) + (char) (b & 0xff) + rest);
            }
        }
        return damaged;
    }
}
