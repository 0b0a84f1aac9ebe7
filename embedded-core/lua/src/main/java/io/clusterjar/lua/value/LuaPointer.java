package io.clusterjar.lua.value;

/** A light userdata value, such as {@code cjson.null}. */
public record LuaPointer(long address) {
    public static final LuaPointer NULL = new LuaPointer(0);
}
