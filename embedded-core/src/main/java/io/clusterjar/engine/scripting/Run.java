package io.clusterjar.engine.scripting;

import io.clusterjar.command.CommandError;
import io.clusterjar.engine.Caller;
import io.clusterjar.engine.Connection;
import io.clusterjar.lua.Execution;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/** The state of one execution of a script or function. */
final class Run {
    private static final Args NOTHING = new Args();

    final Script script;
    /** True for a script, false for a function. */
    final boolean isEval;
    /** Executes the script's commands, with its own session and reply buffer. */
    final Caller caller;

    final ScriptRules rules;
    final ScriptPacing pacing;
    private final Execution execution;
    private final boolean mayPause;
    /** Start time. Reset when the debugger resumes the script. */
    long beganNs;

    boolean killed;
    /** True after {@code busy-reply-threshold}, when other clients get {@code BUSY}. */
    boolean isSlow;

    /** True while a command runs. An exception thrown there affects the node, not only the script. */
    boolean isInNode;

    /** Total memory granted to the script, including garbage. */
    long lentBytes;
    /** True if a memory request was denied. */
    boolean lacksMemory;

    @Nullable
    DebugSession session;

    /** A copy of the request, set when the script first pauses. */
    Args request = NOTHING;

    @Nullable
    Object result;
    @Nullable
    LuaTable error;

    Run(
            Script script,
            boolean isEval,
            Caller caller,
            ScriptRules rules,
            Execution execution,
            ScriptPacing pacing,
            boolean mayPause,
            long nowNs) {
        this.script = script;
        this.isEval = isEval;
        this.caller = caller;
        this.rules = rules;
        this.execution = execution;
        this.pacing = pacing;
        this.mayPause = mayPause;
        beganNs = nowNs;
    }

    /** Returns true if the reply is a command's error that the statistics already include. */
    boolean isErrorCounted() {
        return RedisError.isCounted(error == null ? result : error);
    }

    Connection client() {
        return caller.client();
    }

    Execution execution() {
        return execution;
    }

    /** Returns true if the script should pause because its time slice is over. */
    boolean isPieceOver() {
        return mayPause && pacing.isSliceOver();
    }

    /** Returns true if the client can be blocked while the script is paused. */
    boolean mayPause() {
        return mayPause;
    }

    /** Writes the result or the error of the finished script as its reply. */
    void answer(ReplyWriter replies, RespWriter out) {
        if (error == null) {
            replies.write(result, out, caller.out().version());
            return;
        }
        String text = text(error.get(RedisError.ERR));
        String source = text(error.get(RedisError.SOURCE));
        String line = text(error.get(RedisError.LINE));
        String message = text == null ? "ERR unknown error" : text;
        if (source != null && line != null) {
            message += " script: " + script.name() + ", on " + source + ":" + line + ".";
        }
        out.error(message);
    }

    /**
     * Writes the reply of a script that was paused. If the reply does not fit in memory and the script wrote nothing,
     * the client gets an OOM error and keeps its connection, as it does for a script that never paused.
     */
    void answerAfterPause(ReplyWriter replies, RespWriter out) {
        int start = out.length();
        boolean wasCut = out.isCut();
        answer(replies, out);
        if (out.isCut() && !wasCut && !rules.hasWritten()) {
            out.truncate(start);
            out.error(CommandError.outOfMemory().text());
        }
    }

    private static @Nullable String text(@Nullable Object value) {
        if (value instanceof LuaString string) {
            return RedisError.inC(string);
        }
        return value instanceof Double number ? LuaNumbers.text(number).toString() : null;
    }
}
