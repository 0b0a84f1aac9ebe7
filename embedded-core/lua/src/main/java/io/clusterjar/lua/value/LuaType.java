package io.clusterjar.lua.value;

import org.jspecify.annotations.Nullable;

/** The Lua value types. */
public enum LuaType {
    NIL,
    BOOLEAN,
    NUMBER,
    STRING,
    TABLE,
    FUNCTION,
    THREAD,
    USERDATA;

    private final LuaString text = LuaString.of(name().toLowerCase(java.util.Locale.ROOT));

    public static LuaType of(@Nullable Object value) {
        if (value == null) {
            return NIL;
        } else if (value instanceof LuaString) {
            return STRING;
        } else if (value instanceof Double) {
            return NUMBER;
        } else if (value instanceof LuaTable) {
            return TABLE;
        } else if (value instanceof Boolean) {
            return BOOLEAN;
        } else if (value instanceof LuaFunction) {
            return FUNCTION;
        } else if (value instanceof LuaThread) {
            return THREAD;
        }
        assert value instanceof LuaPointer : value.getClass();
        return USERDATA;
    }

    /** Returns the name as {@code type(v)} reports it. */
    public LuaString text() {
        return text;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
