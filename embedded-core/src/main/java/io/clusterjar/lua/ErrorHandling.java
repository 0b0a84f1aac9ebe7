package io.clusterjar.lua;

import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code xpcall} message handlers at the point of the error, before the stack unwinds. An error in a handler is
 * passed to the same handler, until the nesting limit is reached.
 */
final class ErrorHandling {
    /** Marks a protected call without a message handler, such as {@code pcall}. */
    static final Object NOBODY = new Object();

    private final Lua lua;

    ErrorHandling(Lua lua) {
        this.lua = lua;
    }

    /** Applies the current message handler, if any, and returns the resulting error. */
    LuaError settle(Coroutine on, LuaError error) {
        Object handler = error.isSettled() ? NOBODY : handler(on);
        if (handler == NOBODY) {
            return error;
        } else if (!(handler instanceof LuaFunction)) {
            return LuaError.settled(Lua.ERROR_IN_HANDLING);
        }
        int nested = on.nested;
        try {
            @Nullable Object[] results = lua.invoke(handler, error.value());
            return LuaError.settled(results.length == 0 ? null : results[0]);
        } catch (LuaError again) {
            on.nested = nested + 1;
            return settle(on, again);
        } finally {
            on.nested = nested;
        }
    }

    private static @Nullable Object handler(Coroutine on) {
        Coroutine.Guard guard = on.guard;
        for (Frame frame = on.top; ; frame = frame.below) {
            if (guard != null && guard.below() == frame) {
                return guard.handler();
            } else if (frame == null || frame.caller == Frame.Caller.PCALL) {
                return NOBODY;
            } else if (frame.caller == Frame.Caller.XPCALL) {
                return frame.handler;
            }
        }
    }

    /** Returns the stack overflow error and raises the depth limit so that a handler can run. */
    LuaError stackOverflow(Coroutine on) {
        if (on.maxDepth > Lua.MAX_DEPTH) {
            return LuaError.settled(Lua.ERROR_IN_HANDLING);
        }
        on.maxDepth = 2 * Lua.MAX_DEPTH;
        return lua.operations().error("stack overflow");
    }
}
