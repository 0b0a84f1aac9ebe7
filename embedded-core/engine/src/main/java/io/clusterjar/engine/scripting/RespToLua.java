package io.clusterjar.engine.scripting;

import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/** Converts a command's RESP reply to a Lua value. */
final class RespToLua {
    private static final LuaString OK = LuaString.of("ok");
    private static final LuaString DOUBLE = LuaString.of("double");
    private static final LuaString MAP = LuaString.of("map");
    private static final LuaString SET = LuaString.of("set");
    private static final LuaString BIG_NUMBER = LuaString.of("big_number");
    private static final LuaString VERBATIM = LuaString.of("verbatim_string");
    private static final LuaString FORMAT = LuaString.of("format");
    private static final LuaString STRING = LuaString.of("string");
    private static final int FORMAT_LENGTH = 3;
    /** Approximate overhead per element: a string object and a table slot. */
    private static final long ELEMENT_BYTES = 56;

    private static final byte[] EMPTY = {};

    private byte[] bytes = EMPTY;
    private int at;

    /** Converts the reply in {@code out} and reserves its memory through {@code call}. */
    @Nullable
    Object read(RespWriter out, LuaCall call) {
        call.trackAllocation(out.length());
        bytes = out.buffer();
        at = 0;
        try {
            return value(call);
        } finally {
            bytes = EMPTY;
        }
    }

    private @Nullable Object value(LuaCall call) {
        byte type = bytes[at++];
        return switch (type) {
            case '$' -> bulk();
            case ':' -> (double) integer();
            case '+' -> single(OK, line());
            case '-' -> ErrorTables.counted(line());
            case '*' -> array((int) integer(), call);
            case '_' -> nil();
            case '#' -> bool();
            case ',' -> single(DOUBLE, Double.valueOf(number(line().toString())));
            case '%' -> map((int) integer(), call);
            case '~' -> set((int) integer(), call);
            case '(' -> single(BIG_NUMBER, line());
            case '=' -> verbatim((int) integer());
            case '|' -> valueAfterAttribute((int) integer(), call);
            default -> throw new LuaError("Unknown reply type " + (char) type);
        };
    }

    /** Skips an attribute, which scripts do not see. */
    private @Nullable Object valueAfterAttribute(int pairs, LuaCall call) {
        map(pairs, call);
        return value(call);
    }

    /** Parses a RESP double, including {@code inf}, {@code -inf} and {@code nan}. */
    private static double number(String text) {
        return switch (text) {
            case "inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            case "nan" -> Double.NaN;
            default -> Double.parseDouble(text);
        };
    }

    private static LuaTable single(LuaString name, Object value) {
        LuaTable table = new LuaTable(0, 1);
        table.set(name, value);
        return table;
    }

    private long integer() {
        boolean negative = bytes[at] == '-';
        if (negative) {
            at++;
        }
        long value = 0;
        for (int b = bytes[at++]; b != '\r'; b = bytes[at++]) {
            value = value * 10 + b - '0';
        }
        at++;
        return negative ? -value : value;
    }

    private LuaString line() {
        int start = at;
        while (bytes[at] != '\r') {
            at++;
        }
        at += 2;
        return LuaString.copyOf(bytes, start, at - 2 - start);
    }

    private Object bulk() {
        int length = (int) integer();
        if (length < 0) {
            return false;
        }
        int start = at;
        at += length + 2;
        return LuaString.copyOf(bytes, start, length);
    }

    private @Nullable Object nil() {
        at += 2;
        return null;
    }

    private Object bool() {
        boolean value = bytes[at] == 't';
        at += 3;
        return value;
    }

    private Object array(int count, LuaCall call) {
        if (count < 0) {
            return false;
        }
        call.trackAllocation(ELEMENT_BYTES * count);
        LuaTable table = new LuaTable(count, 0);
        for (int i = 1; i <= count; i++) {
            table.set(i, value(call));
        }
        return table;
    }

    private Object map(int pairs, LuaCall call) {
        call.trackAllocation(2 * ELEMENT_BYTES * pairs);
        LuaTable table = new LuaTable(0, 0); // Not presized, so that the iteration order matches Redis.
        for (int i = 0; i < pairs; i++) {
            Object key = value(call);
            table.set(key, value(call));
        }
        return single(MAP, table);
    }

    private Object set(int count, LuaCall call) {
        call.trackAllocation(ELEMENT_BYTES * count);
        LuaTable table = new LuaTable(0, 0);
        for (int i = 0; i < count; i++) {
            table.set(value(call), true);
        }
        return single(SET, table);
    }

    private Object verbatim(int length) {
        LuaTable table = new LuaTable(0, 2);
        table.set(STRING, LuaString.copyOf(bytes, at + FORMAT_LENGTH + 1, length - FORMAT_LENGTH - 1));
        table.set(FORMAT, LuaString.copyOf(bytes, at, FORMAT_LENGTH));
        at += length + 2;
        return single(VERBATIM, table);
    }
}
