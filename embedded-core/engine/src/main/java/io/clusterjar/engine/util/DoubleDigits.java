package io.clusterjar.engine.util;

/**
 * The decimal form of a double, {@code digits * 10^scale}, computed with Grisu2 (Florian Loitsch, "Printing
 * Floating-Point Numbers Quickly and Accurately with Integers"). The result always round-trips. In about one case in a
 * thousand it is not the shortest form, but it matches the output of Redis, which uses the same algorithm.
 */
record DoubleDigits(long digits, int scale) {
    private static final int FRACTION_BITS = 52;
    private static final long HIDDEN_BIT = 1L << FRACTION_BITS;
    private static final int BIAS = 1023 + FRACTION_BITS;

    private static final int FIRST_POWER = -348;
    private static final int POWER_STEP = 8;
    private static final int MIN_EXPONENT = -60;
    private static final int MAX_EXPONENT = -32;
    private static final double LOG_10_OF_2 = 0.30102999566398114;

    /** The top 64 bits of the powers of ten, from exponent {@value #FIRST_POWER} in steps of {@value #POWER_STEP}. */
    private static final long[] POWERS = {
        0xfa8fd5a0081c0288L, 0xbaaee17fa23ebf76L, 0x8b16fb203055ac76L, 0xcf42894a5dce35eaL, 0x9a6bb0aa55653b2dL,
        0xe61acf033d1a45dfL, 0xab70fe17c79ac6caL, 0xff77b1fcbebcdc4fL, 0xbe5691ef416bd60cL, 0x8dd01fad907ffc3cL,
        0xd3515c2831559a83L, 0x9d71ac8fada6c9b5L, 0xea9c227723ee8bcbL, 0xaecc49914078536dL, 0x823c12795db6ce57L,
        0xc21094364dfb5637L, 0x9096ea6f3848984fL, 0xd77485cb25823ac7L, 0xa086cfcd97bf97f4L, 0xef340a98172aace5L,
        0xb23867fb2a35b28eL, 0x84c8d4dfd2c63f3bL, 0xc5dd44271ad3cdbaL, 0x936b9fcebb25c996L, 0xdbac6c247d62a584L,
        0xa3ab66580d5fdaf6L, 0xf3e2f893dec3f126L, 0xb5b5ada8aaff80b8L, 0x87625f056c7c4a8bL, 0xc9bcff6034c13053L,
        0x964e858c91ba2655L, 0xdff9772470297ebdL, 0xa6dfbd9fb8e5b88fL, 0xf8a95fcf88747d94L, 0xb94470938fa89bcfL,
        0x8a08f0f8bf0f156bL, 0xcdb02555653131b6L, 0x993fe2c6d07b7facL, 0xe45c10c42a2b3b06L, 0xaa242499697392d3L,
        0xfd87b5f28300ca0eL, 0xbce5086492111aebL, 0x8cbccc096f5088ccL, 0xd1b71758e219652cL, 0x9c40000000000000L,
        0xe8d4a51000000000L, 0xad78ebc5ac620000L, 0x813f3978f8940984L, 0xc097ce7bc90715b3L, 0x8f7e32ce7bea5c70L,
        0xd5d238a4abe98068L, 0x9f4f2726179a2245L, 0xed63a231d4c4fb27L, 0xb0de65388cc8ada8L, 0x83c7088e1aab65dbL,
        0xc45d1df942711d9aL, 0x924d692ca61be758L, 0xda01ee641a708deaL, 0xa26da3999aef774aL, 0xf209787bb47d6b85L,
        0xb454e4a179dd1877L, 0x865b86925b9bc5c2L, 0xc83553c5c8965d3dL, 0x952ab45cfa97a0b3L, 0xde469fbd99a05fe3L,
        0xa59bc234db398c25L, 0xf6c69a72a3989f5cL, 0xb7dcbf5354e9beceL, 0x88fcf317f22241e2L, 0xcc20ce9bd35c78a5L,
        0x98165af37b2153dfL, 0xe2a0b5dc971f303aL, 0xa8d9d1535ce3b396L, 0xfb9b7cd9a4a7443cL, 0xbb764c4ca7a44410L,
        0x8bab8eefb6409c1aL, 0xd01fef10a657842cL, 0x9b10a4e5e9913129L, 0xe7109bfba19c0c9dL, 0xac2820d9623bf429L,
        0x80444b5e7aa7cf85L, 0xbf21e44003acdd2dL, 0x8e679c2f5e44ff8fL, 0xd433179d9c8cb841L, 0x9e19db92b4e31ba9L,
        0xeb96bf6ebadf77d9L, 0xaf87023b9bf0ee6bL
    };

    /** Converts a positive, finite value. */
    static DoubleDigits of(double value) {
        long bits = Double.doubleToRawLongBits(value);
        int exponent = (int) (bits >>> FRACTION_BITS);
        long fraction = bits & HIDDEN_BIT - 1;
        if (exponent == 0) {
            exponent = 1 - BIAS;
        } else {
            fraction |= HIDDEN_BIT;
            exponent -= BIAS;
        }
        // Any number between the midpoints to the adjacent doubles round-trips. Normalise the value and both bounds.
        int shift = Long.numberOfLeadingZeros(fraction);
        int top = exponent - shift;
        long upper = (fraction << 1) + 1 << shift - 1;
        long lower = fraction == HIDDEN_BIT ? (fraction << 2) - 1 << shift - 2 : (fraction << 1) - 1 << shift - 1;

        int index = (int) (-(top + POWERS.length) * LOG_10_OF_2) - FIRST_POWER;
        index /= POWER_STEP;
        while (top + exponentOf(index) + Long.SIZE < MIN_EXPONENT) {
            index++;
        }
        while (top + exponentOf(index) + Long.SIZE > MAX_EXPONENT) {
            index--;
        }
        long power = POWERS[index];
        int point = -(top + exponentOf(index) + Long.SIZE);
        return generate(
                multiplyHigh(fraction << shift, power),
                multiplyHigh(upper, power) - 1,
                multiplyHigh(lower, power) + 1,
                point,
                -(FIRST_POWER + index * POWER_STEP));
    }

    /** Returns the binary exponent of an entry in {@code POWERS}. */
    private static int exponentOf(int index) {
        return ((FIRST_POWER + index * POWER_STEP) * 217706 >> 16) - (Long.SIZE - 1); // 217706 / 2^16 is log2(10)
    }

    /** Returns the rounded upper 64 bits of the product. */
    private static long multiplyHigh(long a, long b) {
        return Math.unsignedMultiplyHigh(a, b) + (a * b >>> (Long.SIZE - 1));
    }

    /** Generates digits of the upper bound until the remainder is within the interval between the bounds. */
    private static DoubleDigits generate(long value, long upper, long lower, int point, int scale) {
        long distance = upper - value;
        long delta = upper - lower;
        long one = 1L << point;
        long integral = upper >>> point;
        long rest = upper & one - 1;
        long digits = 0;
        int left = 10;
        for (long unit = 1_000_000_000; left > 0; unit /= 10) {
            digits = digits * 10 + integral / unit;
            integral %= unit;
            left--;
            long remainder = (integral << point) + rest;
            if (Long.compareUnsigned(remainder, delta) <= 0) {
                return new DoubleDigits(roundDigit(digits, delta, remainder, unit << point, distance), scale + left);
            }
        }
        while (true) {
            rest *= 10;
            delta *= 10;
            distance *= 10;
            left--;
            digits = digits * 10 + (rest >>> point);
            rest &= one - 1;
            if (Long.compareUnsigned(rest, delta) < 0) {
                return new DoubleDigits(roundDigit(digits, delta, rest, one, distance), scale + left);
            }
        }
    }

    /** Decrements the last digit while that brings the result closer to the exact value. */
    private static long roundDigit(long digits, long delta, long remainder, long unit, long distance) {
        long nearest = digits;
        long at = remainder;
        while (Long.compareUnsigned(at, distance) < 0
                && Long.compareUnsigned(delta - at, unit) >= 0
                && (Long.compareUnsigned(at + unit, distance) < 0
                        || Long.compareUnsigned(distance - at, at + unit - distance) > 0)) {
            nearest--;
            at += unit;
        }
        return nearest;
    }
}
