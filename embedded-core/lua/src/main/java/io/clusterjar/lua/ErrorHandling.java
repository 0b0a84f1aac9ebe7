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
    static final Object NO_HANDLER = new Object();

    private final LuaVm lua;

    ErrorHandling(LuaVm lua) {
        this.lua = lua;
    }

    /** Applies the current message handler, if any, and returns the resulting error. */
    LuaError applyHandler(Coroutine thread, LuaError error) {
        Object handler = error.isHandled() ? NO_HANDLER : findHandler(thread);
        if (handler == NO_HANDLER) {
            return error;
        } else if (!(handler instanceof LuaFunction)) {
            return LuaError.handled(LuaVm.ERROR_IN_HANDLING);
        }
        int nested = thread.nested;
        try {
            @Nullable Object[] results = lua.invoke(handler, error.value());
            return LuaError.handled(results.length == 0 ? null : results[0]);
        } catch (LuaError handlerError) {
            thread.nested = nested + 1;
            return applyHandler(thread, handlerError);
        } finally {
            thread.nested = nested;
        }
    }

    private static @Nullable Object findHandler(Coroutine thread) {
        Coroutine.ProtectedCall protectedCall = thread.protectedCall;
        for (CallFrame frame = thread.top; ; frame = frame.below) {
            if (protectedCall != null && protectedCall.below() == frame) {
                return protectedCall.handler();
            } else if (frame == null || frame.origin == CallFrame.CallOrigin.PCALL) {
                return NO_HANDLER;
            } else if (frame.origin == CallFrame.CallOrigin.XPCALL) {
                return frame.handler;
            }
        }
    }

    /** Returns the stack overflow error and raises the depth limit so that a handler can run. */
    LuaError stackOverflow(Coroutine thread) {
        if (thread.maxDepth > LuaVm.MAX_DEPTH) {
            return LuaError.handled(LuaVm.ERROR_IN_HANDLING);
        }
        thread.maxDepth = 2 * LuaVm.MAX_DEPTH;
        return lua.operations().error("stack overflow");
    }
}
