package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaNumbers;
import java.util.Random;

/** Generates random numbers with a bias towards edge cases. */
final class NumberCases {
    private static final double[] EDGES = {
        0,
        -0.0,
        1,
        -1,
        0.5,
        1.5,
        2.5,
        0.125,
        1e14,
        1e15,
        99999999999999.5,
        999999999999995.0,
        0x1p53,
        0x1p31,
        -0x1p31,
        0x1p32,
        0x1p63,
        -0x1p63,
        0x1p64,
        1e100,
        1e308,
        -1e308,
        Double.MIN_VALUE,
        Double.MIN_NORMAL,
        Double.MAX_VALUE,
        1 / 0.0,
        -1 / 0.0,
        Double.NaN,
        LuaNumbers.NEGATIVE_NAN,
        0.1,
        1e-5,
        1e-4,
        123456789012345680.0,
        9.5,
        0.05,
        0x1.52d02c7e14af6p76
    };

    private NumberCases() {}

    static double any(Random random) {
        return switch (random.nextInt(8)) {
            case 0 -> EDGES[random.nextInt(EDGES.length)];
            case 1 -> finite(random);
            case 2 -> random.nextInt(2000) / 8.0 - 100;
            case 3 -> random.nextInt(200_000) / 1000.0;
            case 4 -> random.nextLong() / (double) (1L << random.nextInt(63));
            case 5 -> Math.rint(random.nextDouble() * 1e6) * Math.pow(10, random.nextInt(30) - 15);
            case 6 -> (double) random.nextLong();
            default -> random.nextInt(300) - 100;
        };
    }

    /** Returns a finite double with random bits. */
    static double finite(Random random) {
        double value = Double.longBitsToDouble(random.nextLong());
        return Double.isNaN(value) || Double.isInfinite(value) ? 0.3 : value;
    }
}
