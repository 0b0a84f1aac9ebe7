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

/** A script that runs: in whose name, since when, and what has come of it. */
final class Run {
    private static final Args NOTHING = new Args();

    final Script script;
    /** Whether it was sent as a script; else it is a function. */
    final boolean isEval;
    /** Who makes its calls, with a session and a writer of his own. */
    final Caller caller;

    final ScriptRules rules;
    final ScriptPacing pacing;
    private final Execution execution;
    private final boolean mayPause;
    /** When it began, or went on after its debugger had stopped it. */
    long beganNs;

    /** Whether {@code SCRIPT KILL} was said. */
    boolean killed;
    /** Whether others are told that it runs too long. */
    boolean isSlow;

    /** Whether the node does something for it: whatever is thrown there is no matter of the script alone. */
    boolean isInNode;

    /** What it has asked for and got, garbage included. */
    long lentBytes;
    /** Whether it has asked in vain. */
    boolean lacksMemory;

    /** Who debugs it, or null. */
    @Nullable
    DebugSession session;

    /** What its client has sent, once it goes on in another turn. */
    Args request = NOTHING;

    /** What it has returned. */
    @Nullable
    Object result;
    /** What has ended it. */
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

    /** Whether its reply is an error that statistics know of already, from the call that it comes from. */
    boolean isErrorCounted() {
        return RedisError.isCounted(error == null ? result : error);
    }

    Connection client() {
        return caller.client();
    }

    Execution execution() {
        return execution;
    }

    /** Whether it is for others to have their turn. */
    boolean isPieceOver() {
        return mayPause && pacing.isSliceOver();
    }

    /** Whether its client can wait while others have their turn. */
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
