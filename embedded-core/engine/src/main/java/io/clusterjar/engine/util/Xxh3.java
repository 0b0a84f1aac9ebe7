package io.clusterjar.engine.util;

import java.util.HexFormat;

/**
 * The 64-bit XXH3 hash with the default seed and secret, as defined by the xxHash specification. The algorithm depends
 * on the length of the input.
 */
public final class Xxh3 {
    /** A byte string that is read in parts, so that a long sparse string need not be materialised. */
    public interface Input {
        byte[] read(int from, int count);
    }

    private static final long PRIME32_1 = 0x9E3779B1L;
    private static final long PRIME32_2 = 0x85EBCA77L;
    private static final long PRIME32_3 = 0xC2B2AE3DL;
    private static final long PRIME64_1 = 0x9E3779B185EBCA87L;
    private static final long PRIME64_2 = 0xC2B2AE3D27D4EB4FL;
    private static final long PRIME64_3 = 0x165667B19E3779F9L;
    private static final long PRIME64_4 = 0x85EBCA77C2B2AE63L;
    private static final long PRIME64_5 = 0x27D4EB2F165667C5L;
    private static final long PRIME_MX1 = 0x165667919E3779F9L;
    private static final long PRIME_MX2 = 0x9FB21C651E98DF25L;
    private static final byte[] SECRET = HexFormat.of()
            .parseHex("b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671f"
                    + "cb79e64eccc0e578825ad07dccff7221b8084674f743248ee03590e6813a264c"
                    + "3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8"
                    + "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364"
                    + "eac5ac8334d3ebc3c581a0fffa1363eb170ddd51b7f0da49d316552629d4689e"
                    + "2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e");

    private static final int MAX_MEDIUM_BYTES = 240;
    private static final int STRIPE_BYTES = 64;
    private static final int BLOCK_BYTES = 1024;
    private static final long LOW_HALF = 0xFFFFFFFFL;

    private Xxh3() {}

    public static long hash(Input input, int lengthBytes) {
        if (lengthBytes > MAX_MEDIUM_BYTES) {
            return hashLarge(input, lengthBytes);
        }
        byte[] bytes = input.read(0, lengthBytes);
        return lengthBytes > 16 ? hashMedium(bytes) : hashSmall(bytes);
    }

    private static long hashSmall(byte[] bytes) {
        int length = bytes.length;
        if (length == 0) {
            return avalanche64(secret(56) ^ secret(64));
        } else if (length < 4) {
            long combined = (bytes[length - 1] & 0xFFL)
                    | (long) length << 8
                    | (bytes[0] & 0xFFL) << 16
                    | (bytes[length >> 1] & 0xFFL) << 24;
            return avalanche64(word32(SECRET, 0) ^ word32(SECRET, 4) ^ combined);
        } else if (length <= 8) {
            long value = secret(8) ^ secret(16) ^ (word32(bytes, length - 4) | word32(bytes, 0) << 32);
            value = (value ^ Long.rotateLeft(value, 49) ^ Long.rotateLeft(value, 24)) * PRIME_MX2;
            value = (value ^ ((value >>> 35) + length)) * PRIME_MX2;
            return value ^ value >>> 28;
        }
        long low = secret(24) ^ secret(32) ^ Bytes.longLe(bytes, 0);
        long high = secret(40) ^ secret(48) ^ Bytes.longLe(bytes, length - 8);
        return avalanche(length + Long.reverseBytes(low) + high + multiplyAndFold(low, high));
    }

    private static long hashMedium(byte[] bytes) {
        int length = bytes.length;
        long sum = length * PRIME64_1;
        if (length <= 128) {
            for (int i = 0; i <= (length - 1) >> 5; i++) {
                sum += mix(bytes, 16 * i, 32 * i) + mix(bytes, length - 16 * i - 16, 32 * i + 16);
            }
            return avalanche(sum);
        }
        for (int i = 0; i < 8; i++) {
            sum += mix(bytes, 16 * i, 16 * i);
        }
        sum = avalanche(sum);
        for (int i = 8; i < length >> 4; i++) {
            sum += mix(bytes, 16 * i, 16 * (i - 8) + 3);
        }
        return avalanche(sum + mix(bytes, length - 16, 119));
    }

    private static long hashLarge(Input input, int length) {
        long[] lanes = {PRIME32_3, PRIME64_1, PRIME64_2, PRIME64_3, PRIME64_4, PRIME32_2, PRIME64_5, PRIME32_1};
        int from = 0;
        for (; length - from > BLOCK_BYTES; from += BLOCK_BYTES) {
            accumulate(lanes, input.read(from, BLOCK_BYTES), 0);
            for (int i = 0; i < lanes.length; i++) {
                lanes[i] = (lanes[i] ^ lanes[i] >>> 47 ^ secret(SECRET.length - STRIPE_BYTES + 8 * i)) * PRIME32_1;
            }
        }
        accumulate(lanes, input.read(from, (length - from - 1) / STRIPE_BYTES * STRIPE_BYTES), 0);
        accumulate(lanes, input.read(length - STRIPE_BYTES, STRIPE_BYTES), SECRET.length - 71);
        long sum = length * PRIME64_1;
        for (int i = 0; i < lanes.length; i += 2) {
            sum += multiplyAndFold(lanes[i] ^ secret(11 + 8 * i), lanes[i + 1] ^ secret(19 + 8 * i));
        }
        return avalanche(sum);
    }

    /** Adds whole stripes to the lanes. Each stripe uses the secret 8 bytes further on. */
    private static void accumulate(long[] lanes, byte[] stripes, int secretOffset) {
        for (int stripe = 0; stripe < stripes.length / STRIPE_BYTES; stripe++) {
            for (int i = 0; i < lanes.length; i++) {
                long word = Bytes.longLe(stripes, stripe * STRIPE_BYTES + 8 * i);
                long keyed = word ^ secret(secretOffset + 8 * (stripe + i));
                lanes[i ^ 1] += word;
                lanes[i] += (keyed & LOW_HALF) * (keyed >>> 32);
            }
        }
    }

    private static long mix(byte[] bytes, int at, int secretOffset) {
        return multiplyAndFold(
                Bytes.longLe(bytes, at) ^ secret(secretOffset), Bytes.longLe(bytes, at + 8) ^ secret(secretOffset + 8));
    }

    /** Returns the exclusive or of the halves of the unsigned 128-bit product. */
    private static long multiplyAndFold(long a, long b) {
        return (a * b) ^ Math.unsignedMultiplyHigh(a, b);
    }

    private static long avalanche(long value) {
        long mixed = (value ^ value >>> 37) * PRIME_MX1;
        return mixed ^ mixed >>> 32;
    }

    private static long avalanche64(long value) {
        long mixed = (value ^ value >>> 33) * PRIME64_2;
        mixed = (mixed ^ mixed >>> 29) * PRIME64_3;
        return mixed ^ mixed >>> 32;
    }

    private static long secret(int offset) {
        return Bytes.longLe(SECRET, offset);
    }

    private static long word32(byte[] bytes, int at) {
        return Bytes.intLe(bytes, at) & LOW_HALF;
    }
}
