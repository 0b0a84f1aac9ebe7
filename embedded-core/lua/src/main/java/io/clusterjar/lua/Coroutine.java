package io.clusterjar.lua;

import io.clusterjar.lua.value.LuaThread;
import org.jspecify.annotations.Nullable;

/**
 * A Lua thread and its call stack ({@code lua_State}). The script itself runs on the main thread, which cannot yield.
 */
final class Coroutine extends LuaThread {
    /** Initial value of {@link #nested}. */
    static final int INITIAL_NESTED = 1;

    enum Status {
        SUSPENDED,
        RUNNING,
        /** Has resumed another coroutine. */
        NORMAL,
        DEAD
    }

    Status status = Status.SUSPENDED;
    /** The body, or null once it has started. */
    @Nullable
    Object function;
    /** The innermost frame. */
    @Nullable
    CallFrame top;
    /** Call depth, including Java functions that have called back into Lua. */
    int depth;
    /** Limit of {@link #depth}. Raised while a stack overflow is being handled. */
    int maxDepth = LuaVm.MAX_DEPTH;
    /** Active calls made by Java functions or by the VM itself ({@code nCcalls}). */
    int nested = INITIAL_NESTED;
    /** The {@link #nested} calls of the resuming coroutines, which count towards the same limit. */
    int nestedBelow;
    /** Active Java functions above {@link #top}, including those waiting for a callee. */
    int javaCalls;
    /** The innermost protected call made by a Java function. */
    @Nullable
    ProtectedCall protectedCall;
    /** The values last returned or yielded. */
    @Nullable
    Object[] results = {};

    /** A {@code pcall} or {@code xpcall} made by a Java function while {@code below} was the top frame. */
    record ProtectedCall(@Nullable Object handler, @Nullable CallFrame below) {}

    Coroutine(@Nullable Object function) {
        this.function = function;
    }

    int totalNested() {
        return nestedBelow + nested;
    }
}
