package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;

/** The encoding of one {@link Listpack} entry: a header, the data, and a back length that covers both. */
final class ListpackEntry {
    private static final int MAX_INTEGER_BYTES = 9;

    private ListpackEntry() {}

    /** Returns the length of the entry's header and data, or -1 if it is invalid. */
    static int encodedBytes(byte[] bytes, int at) {
        int first = bytes[at] & 0xff;
        if (first < 0x80) {
            return 1;
        }
        if (first < 0xc0) {
            return 1 + (first & 0x3f);
        }
        if (first < 0xe0) {
            return 2;
        }
        if (first < 0xf0) {
            return 2 + ((first & 0x0f) << 8 | (bytes[at + 1] & 0xff));
        }
        return switch (first) {
            case 0xf0 -> checkedLength(Bytes.intLe(bytes, at + 1));
            case 0xf1 -> 3;
            case 0xf2 -> 4;
            case 0xf3 -> 5;
            default -> 9;
        };
    }

    private static int checkedLength(int length) {
        return length < 0 || length > Integer.MAX_VALUE - 16 ? -1 : 5 + length;
    }

    static int backlenBytes(int length) {
        if (length <= 127) {
            return 1;
        }
        if (length < 16383) {
            return 2;
        }
        if (length < 2097151) {
            return 3;
        }
        return length < 268435455 ? 4 : 5;
    }

    static void putBacklen(byte[] bytes, int at, int length) {
        int size = backlenBytes(length);
        for (int i = 0; i < size; i++) {
            int bits = length >>> 7 * (size - 1 - i) & 0x7f;
            bytes[at + i] = (byte) (i == 0 ? bits : bits | 0x80);
        }
    }

    /** Returns the position of the entry that ends just before {@code end}. */
    static int before(byte[] bytes, int end) {
        int at = end - 1;
        int length = bytes[at] & 0x7f;
        for (int shift = 7; (bytes[at] & 0x80) != 0; shift += 7) {
            at--;
            length |= (bytes[at] & 0x7f) << shift;
        }
        return at - length;
    }

    static boolean isInteger(byte[] bytes, int at) {
        int first = bytes[at] & 0xff;
        return first < 0x80 || (first >= 0xc0 && first < 0xe0) || first > 0xf0;
    }

    static long integer(byte[] bytes, int at) {
        int first = bytes[at] & 0xff;
        if (first < 0x80) {
            return first;
        }
        if (first < 0xe0) {
            int value = (first & 0x1f) << 8 | (bytes[at + 1] & 0xff);
            return (long) ((value << 19) >> 19);
        }
        return switch (first) {
            case 0xf1 -> (short) Bytes.shortLe(bytes, at + 1);
            case 0xf2 -> Bytes.shortLe(bytes, at + 1) | bytes[at + 3] << 16;
            case 0xf3 -> Bytes.intLe(bytes, at + 1);
            default -> Bytes.longLe(bytes, at + 1);
        };
    }

    /** Returns the number of bytes that {@link #putInteger} writes. */
    static int integerBytes(long value) {
        if (value >= 0 && value <= 127) {
            return 1;
        }
        if (value >= -4096 && value <= 4095) {
            return 2;
        }
        if (value == (short) value) {
            return 3;
        }
        if (value >= -(1 << 23) && value < 1 << 23) {
            return 4;
        }
        return value == (int) value ? 5 : MAX_INTEGER_BYTES;
    }

    /** Writes an integer. {@code length} must be its {@link #integerBytes}. */
    static void putInteger(byte[] bytes, int at, long value, int length) {
        switch (length) {
            case 1 -> bytes[at] = (byte) value;
            case 2 -> {
                bytes[at] = (byte) (0xc0 | (value >> 8 & 0x1f));
                bytes[at + 1] = (byte) value;
            }
            case 3 -> {
                bytes[at] = (byte) 0xf1;
                Bytes.putShortLe(bytes, at + 1, (int) value);
            }
            case 4 -> {
                bytes[at] = (byte) 0xf2;
                Bytes.putShortLe(bytes, at + 1, (int) value);
                bytes[at + 3] = (byte) (value >> 16);
            }
            case 5 -> {
                bytes[at] = (byte) 0xf3;
                Bytes.putIntLe(bytes, at + 1, (int) value);
            }
            default -> {
                bytes[at] = (byte) 0xf4;
                Bytes.putLongLe(bytes, at + 1, value);
            }
        }
    }

    static int stringOffset(byte[] bytes, int at) {
        int first = bytes[at] & 0xff;
        return at + (first < 0xc0 ? 1 : first < 0xf0 ? 2 : 5);
    }

    static int stringLength(byte[] bytes, int at) {
        int first = bytes[at] & 0xff;
        if (first < 0xc0) {
            return first & 0x3f;
        }
        return first < 0xf0 ? (first & 0x0f) << 8 | (bytes[at + 1] & 0xff) : Bytes.intLe(bytes, at + 1);
    }

    static int stringHeadBytes(int length) {
        return length < 64 ? 1 : length < 4096 ? 2 : 5;
    }

    static void putStringHead(byte[] bytes, int at, int length) {
        if (length < 64) {
            bytes[at] = (byte) (0x80 | length);
        } else if (length < 4096) {
            bytes[at] = (byte) (0xe0 | length >> 8);
            bytes[at + 1] = (byte) length;
        } else {
            bytes[at] = (byte) 0xf0;
            Bytes.putIntLe(bytes, at + 1, length);
        }
    }
}
