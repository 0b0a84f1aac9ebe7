package io.clusterjar.lua;

import io.clusterjar.lua.value.LuaFunction;
import org.jspecify.annotations.Nullable;

/** A call that its owner lets run piece by piece. While it is paused, the machine runs nothing else. */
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
     * Runs it until it ends or pauses.
     *
     * @return whether it has ended
     * @throws io.clusterjar.lua.value.LuaError what it does not catch; then it has ended as well
     * @throws ScriptStopped when the watch ends it; {@link Lua#reset()} makes the machine usable again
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
                on.results = JavaCall.NOTHING; // they may be large, and the next call may not come for hours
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

    /** What it has returned. */
    public @Nullable Object[] results() {
        return results.clone();
    }
}
