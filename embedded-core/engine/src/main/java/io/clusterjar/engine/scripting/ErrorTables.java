package io.clusterjar.engine.scripting;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * Builds and reads Lua error tables. A table has an {@code err} field, plus {@code source} and {@code line} once the
 * error has ended a script.
 */
final class ErrorTables {
    static final LuaString ERR = LuaString.of("err");
    static final LuaString SOURCE = LuaString.of("source");
    static final LuaString LINE = LuaString.of("line");
    /** Marks an error that the error statistics already include. */
    static final LuaString COUNTED = LuaString.of("ignore_error_stats_update");

    private ErrorTables() {}

    /** Creates an error from text that starts with the error code. */
    static LuaTable of(LuaString text) {
        LuaTable table = new LuaTable(0, 1);
        table.set(ERR, text);
        return table;
    }

    /** Creates an error from a Latin-1 message, prefixed with {@code ERR}. */
    static LuaTable of(String message) {
        return of(LuaString.of(Bytes.latin1("ERR " + message)));
    }

    /** Wraps a command's error reply, which has already been counted. */
    static LuaTable counted(LuaString text) {
        LuaTable table = new LuaTable(0, 2);
        table.set(ERR, text);
        table.set(COUNTED, true);
        return table;
    }

    /** Returns the text up to the first NUL byte. */
    static String toCString(LuaString text) {
        return Bytes.text(text.bytes(), 0, cStringLength(text));
    }

    private static int cStringLength(LuaString text) {
        int length = 0;
        while (length < text.length() && text.byteAt(length) != 0) {
            length++;
        }
        return length;
    }

    /** Returns the text up to the first NUL byte, without trailing line breaks. */
    static String trimmed(LuaString error) {
        int end = cStringLength(error);
        while (end > 0 && (error.byteAt(end - 1) == '\r' || error.byteAt(end - 1) == '\n')) {
            end--;
        }
        return Bytes.text(error.bytes(), 0, end);
    }

    /** Returns the message of an uncaught error: the thrown value, or its {@code err} field. */
    static String textOf(LuaError error) {
        Object text = error.value() instanceof LuaTable table ? table.get(ERR) : error.value();
        return text instanceof LuaString || text instanceof Double ? text.toString() : error.getMessage();
    }

    static boolean isCounted(@Nullable Object value) {
        return value instanceof LuaTable table && Boolean.TRUE.equals(table.get(COUNTED));
    }
}
