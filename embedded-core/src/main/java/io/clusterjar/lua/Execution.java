package io.clusterjar.lua;

import io.clusterjar.lua.value.LuaFunction;
import org.jspecify.annotations.Nullable;

/**
 * A Lua call that runs in slices. While it is paused, only {@link Lua#callWhilePaused} may run other code on the VM.
 */
public final class Execution {
    private final Lua lua;
    private final LuaFunction function;
    private final @Nullable Object[] arguments;
    private boolean begun;
    private boolean ended;
    private @Nullable Object[] results = {};

    Execution(Lua lua, LuaFunction function, @Nullable Object[] arguments) {
        this.lua = lua;
        this.function = function;
        this.arguments = arguments;
    }

    /**
     * Runs until the call ends or pauses.
     *
     * @return true if the call has ended
     * @throws io.clusterjar.lua.value.LuaError for an uncaught error, which also ends the call
     * @throws ScriptStopped if the {@link Watch} aborts the script; call {@link Lua#reset()} before reusing the VM
     */
    public boolean proceed() {
        if (ended) {
            throw new IllegalStateException("the execution has already finished");
        }
        Coroutine on = lua.running();
        boolean done = false;
        try {
            if (!begun) {
                begun = true;
                on.nested++;
                done = lua.interpreter().begin(on, function, arguments);
            } else {
                done = lua.interpreter().goOn(on);
            }
            if (done) {
                results = on.results;
                on.results = JavaCall.NOTHING; // do not retain large results while the VM is idle
            }
            return done;
        } catch (RuntimeException | Error failed) {
            done = true;
            throw failed;
        } finally {
            if (done) {
                ended = true;
                on.nested--;
            }
        }
    }

    public @Nullable Object[] results() {
        return results.clone();
    }
}
