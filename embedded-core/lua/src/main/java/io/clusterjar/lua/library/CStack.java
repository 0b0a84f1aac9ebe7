package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;

/**
 * Emulates the stack limit of C functions ({@code LUAI_MAXCSTACK}). Scripts observe it as an error when they unpack too
 * many values or too deeply nested data.
 */
final class CStack {
    private static final int LIMIT = 8000;

    private CStack() {}

    static boolean fits(int used, int more) {
        return used + more <= LIMIT;
    }

    static LuaError overflow(LuaCall call, String message) {
        return call.error("stack overflow (" + message + ")");
    }
}
