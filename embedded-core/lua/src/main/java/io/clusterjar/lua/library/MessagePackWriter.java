package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * Encodes Lua values as MessagePack. Numbers use the shortest lossless form, and a table with the keys 1 to n becomes
 * an array. Unsupported values and tables nested more than 16 deep become nil.
 */
final class MessagePackWriter {
    private static final int MAX_NESTING = 16;

    private final LuaCall call;
    private final LuaStringBuilder out;

    MessagePackWriter(LuaCall call, LuaStringBuilder out) {
        this.call = call;
        this.out = out;
    }

    /** Writes a value, given the number of C stack slots in use, including its own. */
    void write(@Nullable Object value, int stackSlots) {
        if (!CStack.fits(stackSlots - 1, 1)) {
            throw CStack.overflow(call, "in function mp_check");
        }
        write(value, stackSlots, 0);
    }

    @SuppressWarnings("IfChainToSwitch") // A switch is slower, and this runs for each element.
    private void write(@Nullable Object value, int stackSlots, int level) {
        if (value instanceof LuaString text) {
            writeText(text.bytes());
        } else if (value instanceof Double number) {
            writeNumber(number);
        } else if (value instanceof Boolean flag) {
            out.add(flag ? 0xc3 : 0xc2);
        } else if (value instanceof LuaTable table && level < MAX_NESTING) {
            writeTable(table, stackSlots, level);
        } else {
            out.add(0xc0);
        }
    }

    private void writeText(byte[] text) {
        int length = text.length;
        if (length < 32) {
            out.add(0xa0 | length);
        } else if (length <= 0xff) {
            out.add(0xd9);
            out.add(length);
        } else {
            writeSize(length, 0xda);
        }
        out.add(text);
        call.consumeSteps(length >> 3);
    }

    /** Writes {@code mark} and a 16-bit size, or {@code mark + 1} and a 32-bit size. */
    private void writeSize(int size, int mark) {
        boolean isShort = size <= 0xffff;
        out.add(isShort ? mark : mark + 1);
        out.addBigEndian(size, isShort ? Short.BYTES : Integer.BYTES);
    }

    private void writeNumber(double number) {
        long integer = LuaNumbers.toLong(number);
        if (integer == number && number != 0x1p63) {
            writeInteger(integer);
        } else if ((float) number == number) {
            out.add(0xca);
            out.addBigEndian(Float.floatToRawIntBits((float) number), Float.BYTES);
        } else {
            out.add(0xcb);
            out.addBigEndian(Double.doubleToRawLongBits(number), Double.BYTES);
        }
    }

    private void writeInteger(long value) {
        if (value >= -32 && value <= 127) {
            out.add((int) value);
            return;
        }
        // 0xcc to 0xcf are unsigned and 0xd0 to 0xd3 signed, with 1, 2, 4 and 8 bytes.
        long magnitude = value < 0 ? ~value << 1 : value;
        int power = magnitude >>> 8 == 0 ? 0 : magnitude >>> 16 == 0 ? 1 : magnitude >>> 32 == 0 ? 2 : 3;
        out.add((value < 0 ? 0xd0 : 0xcc) + power);
        out.addBigEndian(value, 1 << power);
    }

    private void writeTable(LuaTable table, int stackSlots, int level) {
        if (!CStack.fits(stackSlots, 2)) {
            throw CStack.overflow(call, "in function table_is_an_array");
        }
        int length = arrayLength(table);
        if (length >= 0) {
            writeArray(table, length, stackSlots, level);
        } else {
            writeMap(table, stackSlots, level);
        }
    }

    /** Returns n if the keys are exactly 1 to n, otherwise -1. */
    private int arrayLength(LuaTable table) {
        int count = 0;
        int max = 0;
        int arraySlots = table.arraySlots();
        call.consumeSteps(table.slots());
        for (int slot = 0; slot < table.slots(); slot++) {
            if (table.valueAt(slot) == null) {
                continue;
            } else if (slot < arraySlots) {
                max = slot + 1;
            } else if (table.keyAt(slot) instanceof Double number && number > 0 && LuaNumbers.toInt(number) == number) {
                max = Math.max(max, number.intValue());
            } else {
                return -1;
            }
            count++;
        }
        return max == count ? count : -1;
    }

    private void writeArray(LuaTable table, int length, int stackSlots, int level) {
        if (length < 16) {
            out.add(0x90 | length);
        } else {
            writeSize(length, 0xdc);
        }
        if (!CStack.fits(stackSlots, 1)) {
            throw CStack.overflow(call, "in function mp_encode_lua_table_as_array");
        }
        for (int i = 1; i <= length; i++) {
            write(table.get(i), stackSlots + 1, level + 1);
        }
    }

    private void writeMap(LuaTable table, int stackSlots, int level) {
        if (!CStack.fits(stackSlots, 3)) {
            throw CStack.overflow(call, "in function mp_encode_lua_table_as_map");
        }
        int slots = table.slots();
        call.consumeSteps(slots);
        int size = 0;
        for (int slot = 0; slot < slots; slot++) {
            size += table.valueAt(slot) == null ? 0 : 1;
        }
        if (size < 16) {
            out.add(0x80 | size);
        } else {
            writeSize(size, 0xde);
        }
        for (int slot = 0; slot < slots; slot++) {
            Object value = table.valueAt(slot);
            if (value != null) {
                write(table.keyAt(slot), stackSlots + 3, level + 1);
                write(value, stackSlots + 2, level + 1);
            }
        }
    }
}
