package io.clusterjar.engine.scripting;

import io.clusterjar.base.Bytes;
import io.clusterjar.engine.Connection;
import io.clusterjar.lua.LineListener;
import io.clusterjar.lua.Lua;
import io.clusterjar.lua.ScriptStopped;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A debugging session for one script, with the protocol of {@code redis-cli --ldb}. While the script is stopped, the
 * client's requests are debugger commands. Each is answered with an array of lines.
 */
final class DebugSession implements LineListener {
    private static final String USER_SCRIPT = "user_script";
    private static final LuaString EVALUATED = LuaString.of("@ldb_eval");
    private static final String PLAIN_CODE = "ERR ";
    private static final int MAX_WORDS = 1024;
    private static final int MAX_WORD_BYTES = 1024;
    private static final int CONTEXT_LINES = 5;
    private static final int SHOWN_WORDS = 10;
    /** Controls the script that is being debugged. */
    interface Script {
        /** Resumes the script until it stops again or ends. */
        void goOn();

        /** Runs {@code task} in the script's context. */
        void within(Runnable task);
    }

    private final Connection client;
    private final ScriptMachine machine;
    private final DebugSource source;
    private final DebugLog log = new DebugLog();
    private final DebugView view;
    private final Script script;

    /** True in step mode: stop at the next line and log Redis calls. */
    private boolean steps = true;
    /** Reason to stop at the next line, or null. */
    private @Nullable String reason;
    /** Error to raise when the script resumes, or null. */
    private @Nullable String failure;

    private boolean stopped;
    private boolean left;

    DebugSession(Connection client, ScriptMachine machine, byte[] source, Script script) {
        this.client = client;
        this.machine = machine;
        this.source = new DebugSource(source);
        this.script = script;
        view = new DebugView(machine, this.source, log);
    }

    // ---- Stopping

    @Override
    public boolean pausesBefore(String chunk, int line, boolean possible) {
        goesOn();
        source.current(line);
        if (!chunk.contains(USER_SCRIPT)) {
            return false; // Code from the debugger's eval command.
        }
        if (source.isBreakpoint(line) && reason == null) {
            reason = "break point";
        }
        if (!possible || !steps && reason == null) {
            return false; // Inside a callback from Java, the stop is deferred until it returns.
        }
        stop(reason == null ? "step over" : reason);
        return true;
    }

    private void stop(String why) {
        steps = false;
        reason = null;
        stopped = true;
        log.add("* Stopped at " + source.current() + ", stop reason = " + why);
        source.show(source.current(), log);
    }

    /** Stops the script between two instructions, because it has not reached a stopping line in time. */
    void interrupt() {
        String why = steps ? "step over" : "timeout reached, infinite loop?";
        source.current(machine.lua.stack().get(0).line());
        stop(why);
    }

    boolean isStopped() {
        return stopped;
    }

    boolean steps() {
        return steps;
    }

    @Override
    public void goesOn() {
        String error = failure;
        if (error != null) {
            failure = null;
            throw new LuaError(RedisError.of(error));
        }
    }

    // ---- Debugger protocol

    /** Reports the stop reason and starts accepting debugger commands. */
    void open() {
        send();
        client.handTo(this::command);
    }

    /** Ends the session. The connection closes after the script's reply. */
    void end() {
        client.handTo(null);
        log.add("<endsession>");
        send();
        client.closeAfterReply();
    }

    boolean isLeft() {
        return left;
    }

    /** Clears the breakpoints and lets the script finish, because the client has disconnected. */
    void leave() {
        left = true;
        source.breakpoints().clear();
        steps = false;
        if (stopped) {
            resume();
        }
    }

    private void send() {
        log.sendTo(client.out());
        client.touch();
    }

    private void resume() {
        stopped = false;
        client.handTo(null);
        script.goOn();
    }

    private void fail(String error) {
        failure = error;
        resume();
    }

    private void command(Args args) {
        if (isBroken(args)) {
            fail("protocol error");
            return;
        }
        boolean answered = true;
        switch (args.text(0).toLowerCase(Locale.ROOT)) {
            case "s", "step", "n", "next" -> {
                steps = true;
                resume();
                answered = false;
            }
            case "c", "continue" -> {
                resume();
                answered = false;
            }
            case "a", "abort" -> {
                fail("script aborted for user request");
                answered = false;
            }
            case "h", "help" -> DebugHelp.LINES.forEach(log::add);
            case "t", "trace" -> view.trace();
            case "m", "maxlen" -> {
                if (args.count() == 2) {
                    log.maxLength(number(args, 1));
                }
                log.tellMaxLength();
            }
            case "b", "break" -> view.breakpoints(args);
            case "e", "eval" -> evaluate(args);
            case "p", "print" -> {
                if (args.count() == 2) {
                    view.print(args.text(1));
                } else {
                    view.printAll();
                }
            }
            case "l", "list" -> {
                int around = args.count() > 1 ? number(args, 1) : 0;
                source.list(
                        around > 0 ? around : source.current(),
                        args.count() > 2 ? number(args, 2) : CONTEXT_LINES,
                        log);
            }
            case "w", "whole" -> source.list(1, Integer.MAX_VALUE, log);
            default -> {
                if (args.count() > 1 && (args.is(0, "r") || args.is(0, "redis"))) {
                    callRedis(args);
                } else {
                    log.add("<error> Unknown Redis Lua debugger command or wrong number of arguments.");
                }
            }
        }
        if (answered) {
            send();
        }
    }

    private static boolean isBroken(Args args) {
        boolean broken = args.count() > MAX_WORDS;
        for (int i = 0; i < args.count(); i++) {
            broken |= args.length(i) == 0 || args.length(i) > MAX_WORD_BYTES;
        }
        return broken;
    }

    /** Parses the leading digits of an argument like {@code atoi}. */
    private static int number(Args args, int word) {
        String text = args.text(word);
        int end = text.startsWith("-") ? 1 : 0;
        while (end < text.length() && Character.isDigit(text.charAt(end)) && end < 10) {
            end++;
        }
        String digits = text.substring(0, end);
        return digits.isEmpty() || digits.equals("-") ? 0 : (int) Long.parseLong(digits);
    }

    // ---- Evaluation while stopped

    private void evaluate(Args args) {
        StringBuilder code = new StringBuilder();
        for (int i = 1; i < args.count(); i++) {
            code.append(i == 1 ? "" : " ").append(args.text(i));
        }
        int line = source.current();
        script.within(() -> {
            try {
                @Nullable Object[] results = machine.lua.callWhilePaused(compile(code.toString()));
                view.show("<retval> ", results.length == 0 ? null : results[0]);
            } catch (LuaError error) {
                log.add("<error> " + RedisError.textOf(error));
            } catch (ScriptStopped tooLong) {
                log.add("<error> " + tooLong.getMessage());
            }
        });
        source.current(line);
    }

    private LuaFunction compile(String code) {
        Lua lua = machine.lua;
        try {
            return lua.load(EVALUATED, LuaString.of("return " + code));
        } catch (LuaError noExpression) {
            return lua.load(EVALUATED, LuaString.of(code));
        }
    }

    /** Invokes {@code redis.call} in step mode, which logs the command and its reply. */
    private void callRedis(Args args) {
        @Nullable Object[] words = new Object[args.count() - 1];
        for (int i = 0; i < words.length; i++) {
            words[i] = LuaString.of(args.copy(i + 1));
        }
        LuaTable redis = (LuaTable) Objects.requireNonNull(machine.lua.globals().get("redis"));
        LuaFunction call = (LuaFunction) Objects.requireNonNull(redis.get("call"));
        steps = true;
        script.within(() -> {
            try {
                machine.lua.callWhilePaused(call, words);
            } catch (LuaError shown) {
                // Already logged by redis.call.
            }
        });
        steps = false;
    }

    // ---- Callbacks from the redis table

    void breakpoint() {
        reason = "redis.breakpoint() called";
    }

    void debug(LuaCall call) {
        StringBuilder line = new StringBuilder("<debug> line " + source.current() + ": ");
        ValueText values = new ValueText(line, machine::text);
        for (int i = 1; i <= call.count(); i++) {
            line.append(i == 1 ? "" : ", ");
            values.add(call.get(i));
        }
        log.add(line.toString());
    }

    /** Logs a command that {@code redis.call} is about to run. */
    void calls(Args args) {
        if (steps) {
            StringBuilder line = new StringBuilder("<redis>");
            for (int i = 0; i < Math.min(args.count(), SHOWN_WORDS); i++) {
                line.append(' ').append(args.text(i));
            }
            if (args.count() > SHOWN_WORDS) {
                line.append(" ... (").append(args.count() - SHOWN_WORDS - 1).append(" more)");
            }
            log.add(line.toString());
        }
    }

    void replied(RespWriter out) {
        if (steps) {
            byte[] reply = out.buffer();
            if (reply[0] == '-') {
                log.add("<error> " + Bytes.text(reply, 0, out.length()).stripTrailing());
            }
            StringBuilder line = new StringBuilder("<reply> ");
            ReplyText.append(line, reply);
            log.addValue(line);
        }
    }

    /** Logs a rejected command. The error code is omitted if it is {@code ERR}. */
    void refused(String error) {
        if (steps) {
            log.add("<error> " + (error.startsWith(PLAIN_CODE) ? error.substring(PLAIN_CODE.length()) : "-" + error));
        }
    }
}
