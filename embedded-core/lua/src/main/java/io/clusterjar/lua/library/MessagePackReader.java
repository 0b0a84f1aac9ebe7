package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * Decodes MessagePack into Lua values. It does not recurse, because the input can nest deeper than the Java stack
 * allows.
 */
final class MessagePackReader {
    /** Marks that a non-empty table was opened. */
    private static final Object OPENED = new Object();

    /** Work and memory are accounted in batches of this size. */
    private static final int VALUES_PER_BATCH = 64;
    /** Estimated memory per decoded value. */
    private static final int VALUE_BYTES = 32;

    private final LuaCall call;
    private final byte[] data;
    private int position;
    private int values;
    /** The innermost open table, or null at the top level. */
    private @Nullable OpenTable inner;

    MessagePackReader(LuaCall call, byte[] data, int offset) {
        this.call = call;
        this.data = data;
        this.position = offset;
    }

    boolean hasMore() {
        return position < data.length;
    }

    int position() {
        return position;
    }

    /** Reads the next value, given the number of C stack slots already in use. */
    @Nullable
    Object read(int stackSlots) {
        int below = stackSlots;
        while (true) {
            requireBytes(1);
            if (!CStack.fits(below, 1)) {
                throw CStack.overflow(call, "too many return values at once; use unpack_one or unpack_limit instead.");
            }
            Object value = readItem(below);
            if (value != OPENED) {
                while (inner != null && inner.add(value)) {
                    value = inner.table;
                    inner = inner.outer;
                }
                if (inner == null) {
                    return value;
                }
            }
            assert inner != null;
            below = inner.stackSlots();
        }
    }

    private void requireBytes(long bytes) {
        if (bytes > data.length - position) {
            throw call.error("Missing bytes in input.");
        }
    }

    private @Nullable Object readItem(int below) {
        if (++values % VALUES_PER_BATCH == 0) {
            call.trackAllocation(VALUES_PER_BATCH * VALUE_BYTES);
            call.consumeSteps(VALUES_PER_BATCH);
        }
        int mark = data[position++] & 0xff;
        if (mark < 0x80 || mark >= 0xe0) {
            return (double) (byte) mark;
        } else if (mark < 0x90) {
            return open(mark & 0xf, true, below);
        } else if (mark < 0xa0) {
            return open(mark & 0xf, false, below);
        } else if (mark < 0xc0) {
            return text(mark & 0x1f);
        }
        return switch (mark) {
            case 0xc0 -> null;
            case 0xc2 -> false;
            case 0xc3 -> true;
            case 0xca -> (double) Float.intBitsToFloat((int) bits(4));
            case 0xcb -> Double.longBitsToDouble(bits(8));
            case 0xcc -> (double) bits(1);
            case 0xcd -> (double) bits(2);
            case 0xce -> (double) bits(4);
            case 0xcf, 0xd3 -> (double) bits(8); // Redis reads uint64 as signed
            case 0xd0 -> (double) (byte) bits(1);
            case 0xd1 -> (double) (short) bits(2);
            case 0xd2 -> (double) (int) bits(4);
            case 0xd9 -> text(bits(1));
            case 0xda -> text(bits(2));
            case 0xdb -> text(bits(4));
            case 0xdc -> open(bits(2), false, below);
            case 0xdd -> open(bits(4), false, below);
            case 0xde -> open(bits(2), true, below);
            case 0xdf -> open(bits(4), true, below);
            default -> throw call.error("Bad data format in input.");
        };
    }

    private long bits(int size) {
        requireBytes(size);
        long bits = 0;
        for (int i = 0; i < size; i++) {
            bits = bits << 8 | data[position++] & 0xff;
        }
        return bits;
    }

    private LuaString text(long length) {
        requireBytes(length);
        call.trackAllocation(length);
        LuaString text = LuaString.copyOf(data, position, (int) length);
        position += (int) length;
        return text;
    }

    /** Returns an empty table, or opens a non-empty one. The declared size is untrusted, so nothing is preallocated. */
    private Object open(long size, boolean isMap, int below) {
        LuaTable table = new LuaTable();
        if (!isMap && !CStack.fits(below + 1, 1)) {
            throw CStack.overflow(call, "in function mp_decode_to_lua_array");
        } else if (size == 0) {
            return table;
        }
        inner = new OpenTable(table, isMap, isMap ? 2 * size : size, below, inner);
        return OPENED;
    }

    /** A table that is being decoded. */
    private static final class OpenTable {
        final LuaTable table;
        final @Nullable OpenTable outer;
        private final boolean isMap;
        private final int below;
        private long remaining;
        private int index;
        private @Nullable Object key;

        OpenTable(LuaTable table, boolean isMap, long remaining, int below, @Nullable OpenTable outer) {
            this.table = table;
            this.isMap = isMap;
            this.remaining = remaining;
            this.below = below;
            this.outer = outer;
        }

        /** Adds a key or a value. Returns true if the table is complete. */
        boolean add(@Nullable Object value) {
            remaining--;
            if (!isMap) {
                table.set(++index, value);
            } else if (remaining % 2 == 1) {
                key = value;
            } else {
                table.set(key, value);
            }
            return remaining == 0;
        }

        /** Returns the C stack slots in use below the next value, including the table and any pending key or index. */
        int stackSlots() {
            return below + (isMap && remaining % 2 == 0 ? 1 : 2);
        }
    }
}
