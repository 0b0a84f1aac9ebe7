package io.clusterjar.lua.library;

import io.clusterjar.lua.library.JsonTokenizer.Kind;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * Decodes JSON into Lua values. It does not recurse, because a script can allow more nesting than the Java stack holds.
 */
final class JsonReader {
    private final LuaCall call;
    private final int maxDepth;
    private final boolean marksArrays;
    private final JsonTokenizer tokens;
    /** The innermost open table, or null at the top level. */
    private @Nullable OpenTable inner;

    private @Nullable Object result;

    JsonReader(LuaCall call, JsonSettings settings, byte[] text) {
        this.call = call;
        maxDepth = settings.decodeMaxDepth;
        marksArrays = settings.markDecodedArrays;
        if (text.length >= 2 && (text[0] == 0 || text[1] == 0)) {
            throw call.error("JSON parser does not support UTF-16 or UTF-32");
        }
        tokens = new JsonTokenizer(call, text, settings.decodeInvalid);
    }

    Object decode() {
        Kind kind = tokens.next();
        while (result == null) {
            kind = read(kind);
        }
        if (tokens.next() != Kind.END) {
            throw unexpected("the end");
        }
        return result;
    }

    /** Reads a scalar or opens a table, given its first token. Returns the first token of the next value. */
    private Kind read(Kind kind) {
        if (kind == Kind.OBJECT_BEGIN || kind == Kind.ARRAY_BEGIN) {
            inner = open(kind == Kind.OBJECT_BEGIN);
            Kind first = tokens.next();
            return first == inner.end() ? put(close(inner)) : readKey(inner, first);
        } else if (kind.isValue()) {
            return put(tokens.value());
        }
        throw unexpected("value");
    }

    /** Stores a complete value and closes any tables that end after it. */
    private Kind put(Object value) {
        Object complete = value;
        while (inner != null) {
            inner.put(complete);
            Kind kind = tokens.next();
            if (kind == Kind.COMMA) {
                return readKey(inner, tokens.next());
            } else if (kind != inner.end()) {
                throw unexpected(inner.isObject ? "comma or object end" : "comma or array end");
            }
            complete = close(inner);
        }
        result = complete;
        return Kind.END;
    }

    /** In an object, reads the key and the colon. Returns the first token of the value. */
    private Kind readKey(OpenTable openTable, Kind first) {
        if (!openTable.isObject) {
            return first;
        } else if (first != Kind.STRING) {
            throw unexpected("object key string");
        }
        openTable.key = tokens.value();
        if (tokens.next() != Kind.COLON) {
            throw unexpected("colon");
        }
        return tokens.next();
    }

    private OpenTable open(boolean isObject) {
        OpenTable openTable = new OpenTable(isObject, inner);
        if (openTable.depth > maxDepth || !CStack.fits(openTable.stackSlots, isObject ? 3 : 2)) {
            throw call.error("Found too many nested data structures (" + openTable.depth + ") at character "
                    + tokens.position());
        }
        if (marksArrays && !isObject) {
            LuaTable metatable = new LuaTable(0, 1);
            metatable.set(JsonSettings.ARRAY_MARK, true);
            metatable.readOnly(true);
            openTable.table.metatable(metatable);
        }
        return openTable;
    }

    private LuaTable close(OpenTable openTable) {
        inner = openTable.outer;
        return openTable.table;
    }

    private LuaError unexpected(String expected) {
        return call.error(
                "Expected " + expected + " but found " + tokens.found() + " at character " + (tokens.index() + 1));
    }

    /** A table that is being decoded. */
    private static final class OpenTable {
        final LuaTable table = new LuaTable();
        final @Nullable OpenTable outer;
        final boolean isObject;
        final int depth;
        /** The C stack slots that cjson would use at this point. */
        final int stackSlots;

        private int index;
        private @Nullable Object key;

        OpenTable(boolean isObject, @Nullable OpenTable outer) {
            this.isObject = isObject;
            this.outer = outer;
            depth = outer == null ? 1 : outer.depth + 1;
            stackSlots = outer == null ? 1 : outer.stackSlots + (outer.isObject ? 2 : 1);
        }

        Kind end() {
            return isObject ? Kind.OBJECT_END : Kind.ARRAY_END;
        }

        void put(Object value) {
            if (isObject) {
                table.set(key, value);
            } else {
                table.set(++index, value);
            }
        }
    }
}
