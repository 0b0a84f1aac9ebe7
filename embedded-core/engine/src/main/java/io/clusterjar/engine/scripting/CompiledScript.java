package io.clusterjar.engine.scripting;

import io.clusterjar.lua.value.LuaFunction;

/**
 * A compiled script or library function.
 *
 * @param name the script's hexadecimal SHA-1, or the function's name
 * @param source the script's text, for cache lookups; empty for a function
 * @param flags {@link ScriptFlag} bits
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared or modified.
public record CompiledScript(String name, byte[] source, int flags, LuaFunction function) {
    boolean has(int flag) {
        return (flags & flag) != 0;
    }
}
