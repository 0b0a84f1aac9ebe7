package io.clusterjar.lua;

import io.clusterjar.lua.value.LuaThread;
import org.jspecify.annotations.Nullable;

/**
 * A Lua thread and its call stack ({@code lua_State}). The script itself runs on the main thread, which cannot yield.
 */
final class Coroutine extends LuaThread {
    /** Initial value of {@link #nested}. */
    static final int NESTED = 1;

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
    Frame top;
    /** Call depth, including Java functions that have called back into Lua. */
    int depth;
    /** Limit of {@link #depth}. Raised while a stack overflow is being handled. */
    int maxDepth = Lua.MAX_DEPTH;
    /** Active calls made by Java functions or by the VM itself ({@code nCcalls}). */
    int nested = NESTED;
    /** The {@link #nested} calls of the resuming coroutines, which count towards the same limit. */
    int nestedBelow;
    /** Active Java functions above {@link #top}, including those waiting for a callee. */
    int javaCalls;
    /** The innermost protected call made by a Java function. */
    @Nullable
    Guard guard;
    /** The values last returned or yielded. */
    @Nullable
    Object[] results = {};

    /** A {@code pcall} or {@code xpcall} made by a Java function while {@code below} was the top frame. */
    record Guard(
            @Nullable Object handler,
            @Nullable Frame below,
            @Nullable Guard outer) {}

    Coroutine(@Nullable Object function) {
        this.function = function;
    }

    int allNested() {
        return nestedBelow + nested;
    }
}
