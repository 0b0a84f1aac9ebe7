package io.clusterjar.lua.library;

import io.clusterjar.lua.library.JsonSettings.InvalidNumbers;
import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaPointer;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.lua.value.LuaType;
import io.clusterjar.lua.value.PrintfNumbers;
import org.jspecify.annotations.Nullable;

/**
 * Encodes Lua values as JSON. It does not recurse, because a script can allow more nesting than the Java stack holds.
 */
final class JsonWriter {
    private static final byte[] NULL = Latin1.bytes("null");
    private static final byte[] TRUE = Latin1.bytes("true");
    private static final byte[] FALSE = Latin1.bytes("false");
    private static final byte[] NAN = Latin1.bytes("nan");
    /** Maximum length of a formatted number. */
    private static final int MAX_NUMBER = 24;
    /** The escape sequence for each byte, or null if it needs none. */
    private static final byte[] @Nullable [] ESCAPES = escapes();

    private final LuaCall call;
    private final JsonSettings settings;
    private final LuaStringBuilder out;
    /** The innermost open table, or null at the top level. */
    private @Nullable OpenTable inner;

    JsonWriter(LuaCall call, JsonSettings settings) {
        this.call = call;
        this.settings = settings;
        out = new LuaStringBuilder(call, 0);
    }

    private static byte[] @Nullable [] escapes() {
        byte[] @Nullable [] escapes = new byte[256][];
        for (int i = 0; i < 0x20; i++) {
            escapes[i] = Latin1.bytes(String.format("\\u%04x", i));
        }
        escapes[0x7f] = Latin1.bytes("\\u007f");
        String named = "\b\t\n\f\r\"\\/";
        for (int i = 0; i < named.length(); i++) {
            escapes[named.charAt(i)] = new byte[] {'\\', (byte) "btnfr\"\\/".charAt(i)};
        }
        return escapes;
    }

    LuaString encode(@Nullable Object argument) {
        Object value = argument;
        while (true) {
            if (value instanceof LuaTable table) {
                open(table);
            } else {
                write(value);
            }
            while (inner != null && inner.isAtEnd()) {
                out.add(inner.isArray() ? ']' : '}');
                inner = inner.outer;
            }
            if (inner == null) {
                return out.build();
            }
            value = nextOf(inner);
        }
    }

    // ---- tables

    /** A table that is being encoded, with its iteration state. */
    private static final class OpenTable {
        final LuaTable table;
        final @Nullable OpenTable outer;
        final int depth;
        /** The C stack slots that cjson would use at this point. */
        final int stackSlots;

        /** The length of an array, or -1 for an object. */
        final int length;
        /** The number of entries written. */
        int index;
        /** The slot of an object's next entry, or -1 after the last. */
        private int slot;

        OpenTable(LuaTable table, @Nullable OpenTable outer, int length) {
            this.table = table;
            this.outer = outer;
            this.length = length;
            depth = outer == null ? 1 : outer.depth + 1;
            stackSlots = outer == null ? 1 : outer.stackSlots + (outer.isArray() ? 1 : 2);
            slot = length >= 0 ? -1 : slotFrom(0);
        }

        private int slotFrom(int first) {
            for (int at = first; at < table.slots(); at++) {
                if (table.valueAt(at) != null) {
                    return at;
                }
            }
            return -1;
        }

        /** Advances to an object's next entry and returns its slot. */
        int next() {
            int next = slot;
            slot = slotFrom(next + 1);
            index++;
            return next;
        }

        boolean isArray() {
            return length >= 0;
        }

        boolean isAtEnd() {
            return isArray() ? index == length : slot < 0;
        }
    }

    private void open(LuaTable table) {
        int depth = inner == null ? 1 : inner.depth + 1;
        int stackSlots = inner == null ? 1 : inner.stackSlots + (inner.isArray() ? 1 : 2);
        if (depth > settings.encodeMaxDepth || !CStack.fits(stackSlots, 3)) {
            throw call.error("Cannot serialise, excessive nesting (" + depth + ")");
        }
        LuaTable metatable = settings.encodeMarkedArrays ? table.metatable() : null;
        Object mark = metatable == null ? null : metatable.get(JsonSettings.ARRAY_MARK);
        boolean marked = mark != null && !Boolean.FALSE.equals(mark);
        int length = marked ? table.length() : arrayLength(table);
        inner = new OpenTable(table, inner, marked || length > 0 ? length : -1);
        out.add(inner.isArray() ? '[' : '{');
    }

    /** Returns the largest key as a C {@code int} if the table is encoded as an array, otherwise -1. */
    private int arrayLength(LuaTable table) {
        int max = 0;
        int count = 0;
        int arraySlots = table.arraySlots();
        for (int slot = 0; slot < table.slots(); slot++) {
            if (table.valueAt(slot) == null) {
                continue;
            } else if (slot < arraySlots) {
                max = slot + 1;
            } else if (table.keyAt(slot) instanceof Double number && number >= 1 && Math.floor(number) == number) {
                max = number > max ? LuaNumbers.toInt(number) : max;
            } else {
                call.consumeSteps(slot);
                return -1;
            }
            count++;
        }
        call.consumeSteps(table.slots());
        if (settings.sparseRatio > 0 && max > count * settings.sparseRatio && max > settings.sparseSafe) {
            if (!settings.sparseAsObject) {
                throw unserialisable(table, "excessively sparse array");
            }
            return -1;
        }
        return max;
    }

    /** Writes the separator and key of the next entry, and returns its value. */
    private @Nullable Object nextOf(OpenTable open) {
        if (open.isArray()) {
            if (open.index > 0) {
                out.add(',');
            }
            return open.table.get(++open.index);
        }
        if (open.index > 0) {
            out.add(',');
        }
        int slot = open.next();
        Object key = open.table.keyAt(slot);
        if (key instanceof Double number) {
            out.add('"');
            write(number.doubleValue());
            out.add('"');
        } else if (key instanceof LuaString text) {
            write(text.bytes());
        } else {
            throw unserialisable(key, "table key must be a number or string");
        }
        out.add(':');
        return open.table.valueAt(slot);
    }

    // ---- scalars

    private void write(@Nullable Object value) {
        if (value instanceof LuaString text) {
            write(text.bytes());
        } else if (value instanceof Double number) {
            write(number.doubleValue());
        } else if (value instanceof Boolean flag) {
            out.add(flag ? TRUE : FALSE);
        } else if (value == null || value.equals(LuaPointer.NULL)) {
            out.add(NULL);
        } else {
            throw unserialisable(value, "type not supported");
        }
    }

    private void write(byte[] text) {
        out.add('"');
        int from = 0;
        for (int i = 0; i < text.length; i++) {
            byte[] escape = ESCAPES[text[i] & 0xff];
            if (escape != null) {
                out.add(text, from, i - from);
                out.add(escape);
                from = i + 1;
            }
        }
        out.add(text, from, text.length - from);
        out.add('"');
        call.consumeSteps(text.length >> 3);
    }

    private void write(double number) {
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            if (settings.encodeInvalid == InvalidNumbers.OFF) {
                throw unserialisable(number, "must not be NaN or Inf");
            } else if (settings.encodeInvalid == InvalidNumbers.NULL) {
                out.add(NULL);
                return;
            } else if (Double.isNaN(number)) {
                out.add(NAN);
                return;
            }
        }
        int precision = settings.precision;
        if (precision == JsonSettings.MAX_PRECISION || number == 0 || Double.isInfinite(number)) {
            out.add(LuaNumbers.text(number));
            return;
        }
        if (number < 0) {
            out.add('-');
        }
        byte[] buffer = out.writableArray(MAX_NUMBER);
        out.setLength(PrintfNumbers.general(number, precision, false, buffer, out.length()));
    }

    private LuaError unserialisable(@Nullable Object value, String reason) {
        return call.error("Cannot serialise " + LuaType.of(value) + ": " + reason);
    }
}
