package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;

/** Iterates over a {@code struct} format string, tracking the current byte order and alignment. */
final class StructFormat {
    private static final int MAX_INTEGER_SIZE = 32;
    /** The alignment for {@code !} without a number. */
    private static final int NATIVE_ALIGNMENT = 8;

    /** Work is accounted in batches of this size. */
    private static final int OPTIONS_PER_BATCH = 64;

    private final LuaCall call;
    private final byte[] text;
    private int at;
    private int option;
    private int size;
    private int alignment = 1;
    private boolean bigEndian;

    StructFormat(LuaCall call, LuaString text) {
        this.call = call;
        this.text = text.bytes();
    }

    /** Advances to the next option. Returns false at the end or at a NUL. */
    boolean next() {
        option = peek();
        if (option == 0) {
            return false;
        }
        at++;
        if (at % OPTIONS_PER_BATCH == 0) {
            call.consumeSteps(OPTIONS_PER_BATCH);
        }
        size = sizeOfOption();
        return true;
    }

    int option() {
        return option;
    }

    /** Returns the option's size in bytes, or 0 for variable-length and control options. */
    int size() {
        return size;
    }

    boolean isBigEndian() {
        return bigEndian;
    }

    private int peek() {
        return at < text.length ? text[at] & 0xff : 0;
    }

    private int sizeOfOption() {
        switch (option) {
            case 'b', 'B', 'x':
                return 1;
            case 'h', 'H':
                return Short.BYTES;
            case 'f':
                return Float.BYTES;
            case 'l', 'L', 'T', 'd':
                return Long.BYTES;
            case 'c':
                return number(1);
            case 'i', 'I':
                int bytes = number(Integer.BYTES);
                if (bytes > MAX_INTEGER_SIZE) {
                    throw call.error("integral size " + bytes + " is larger than limit of " + MAX_INTEGER_SIZE);
                }
                return bytes;
            default:
                return 0;
        }
    }

    private int number(int defaultValue) {
        if (!CharacterClasses.isDigit(peek())) {
            return defaultValue;
        }
        long number = 0;
        while (CharacterClasses.isDigit(peek())) {
            number = number * 10 + text[at] - '0';
            if (number > Integer.MAX_VALUE) {
                throw call.error("integral size overflow");
            }
            at++;
        }
        return (int) number;
    }

    /** Returns the padding before a value at {@code position}. As in Redis, the formula assumes a power-of-two size. */
    int padding(long position) {
        if (size == 0 || option == 'c') {
            return 0;
        }
        int step = Math.min(size, alignment);
        return step - (int) (position & step - 1) & step - 1;
    }

    /** Returns true for a letter or digit, which is never a control option. */
    boolean isAlphanumeric() {
        int lower = option | 0x20;
        return CharacterClasses.isDigit(option) || lower >= 'a' && lower <= 'z';
    }

    /** Applies a control option. */
    void applyControl() {
        switch (option) {
            case ' ' -> {}
            case '>' -> bigEndian = true;
            case '<' -> bigEndian = false;
            case '!' -> {
                int bytes = number(NATIVE_ALIGNMENT);
                if (Integer.bitCount(bytes) != 1) {
                    throw call.error("alignment " + bytes + " is not a power of 2");
                }
                alignment = bytes;
            }
            default -> throw invalid("invalid format option '" + (char) option + "'");
        }
    }

    LuaError invalid(String message) {
        return call.argumentError(1, message);
    }
}
