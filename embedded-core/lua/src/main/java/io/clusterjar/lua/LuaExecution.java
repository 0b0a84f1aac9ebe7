package io.clusterjar.lua;

import io.clusterjar.lua.value.LuaFunction;
import org.jspecify.annotations.Nullable;

/**
 * A Lua call that runs in slices. While it is paused, only {@link LuaVm#callWhilePaused} may run other code on the VM.
 */
public final class LuaExecution {
    private final LuaVm lua;
    private final LuaFunction function;
    private final @Nullable Object[] arguments;
    private boolean started;
    private boolean ended;
    private @Nullable Object[] results = {};

    LuaExecution(LuaVm lua, LuaFunction function, @Nullable Object[] arguments) {
        this.lua = lua;
        this.function = function;
        this.arguments = arguments;
    }

    /**
     * Runs until the call ends or pauses.
     *
     * @return true if the call has ended
     * @throws io.clusterjar.lua.value.LuaError for an uncaught error, which also ends the call
     * @throws ScriptAbortedException if the {@link ScriptSupervisor} aborts the script; call {@link LuaVm#reset()}
     *     before reusing the VM
     */
    public boolean resume() {
        if (ended) {
            throw new IllegalStateException("the execution has already finished");
        }
        Coroutine thread = lua.running();
        boolean done = false;
        try {
            if (!started) {
                started = true;
                thread.nested++;
                done = lua.interpreter().start(thread, function, arguments);
            } else {
                done = lua.interpreter().proceed(thread);
            }
            if (done) {
                results = thread.results;
                thread.results = JavaCall.NO_VALUES; // do not retain large results while the VM is idle
            }
            return done;
        } catch (RuntimeException | Error e) {
            done = true;
            throw e;
        } finally {
            if (done) {
                ended = true;
                thread.nested--;
            }
        }
    }

    public @Nullable Object[] results() {
        return results.clone();
    }
}
