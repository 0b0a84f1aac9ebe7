package io.clusterjar.engine.scripting;

import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.lua.LineListener;
import io.clusterjar.lua.LuaVm;
import io.clusterjar.lua.ScriptAbortedException;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A debugging session for one script, with the protocol of {@code redis-cli --ldb}. While the script is stopped, the
 * client's requests are debugger commands. Each is answered with an array of lines.
 */
final class DebugSession implements LineListener {
    private static final String USER_SCRIPT = "user_script";
    private static final LuaString EVAL_CHUNK = LuaString.of("@ldb_eval");
    private static final String PLAIN_CODE = "ERR ";
    private static final int MAX_ARGS = 1024;
    private static final int MAX_ARG_BYTES = 1024;
    private static final int CONTEXT_LINES = 5;
    private static final int MAX_LOGGED_ARGS = 10;
    /** Controls the script that is being debugged. */
    interface Debuggee {
        /** Resumes the script until it stops again or ends. */
        void resume();

        /** Runs {@code task} in the script's context. */
        void runInContext(Runnable task);
    }

    private final Connection client;
    private final LuaSandbox sandbox;
    private final DebugSource source;
    private final DebugLog log = new DebugLog();
    private final DebugInspector view;
    private final Debuggee debuggee;

    /** True in step mode: stop at the next line and log Redis calls. */
    private boolean stepping = true;
    /** Reason to stop at the next line, or null. */
    private @Nullable String stopReason;
    /** Error to raise when the script resumes, or null. */
    private @Nullable String pendingError;

    private boolean stopped;
    private boolean detached;

    DebugSession(Connection client, LuaSandbox sandbox, byte[] source, Debuggee debuggee) {
        this.client = client;
        this.sandbox = sandbox;
        this.source = new DebugSource(source);
        this.debuggee = debuggee;
        view = new DebugInspector(sandbox, this.source, log);
    }

    // ---- Stopping

    @Override
    public boolean onLine(String chunk, int line, boolean canPause) {
        onResume();
        source.current(line);
        if (!chunk.contains(USER_SCRIPT)) {
            return false; // Code from the debugger's eval command.
        }
        if (source.isBreakpoint(line) && stopReason == null) {
            stopReason = "break point";
        }
        if (!canPause || !stepping && stopReason == null) {
            return false; // Inside a callback from Java, the stop is deferred until it returns.
        }
        stop(stopReason == null ? "step over" : stopReason);
        return true;
    }

    private void stop(String cause) {
        stepping = false;
        stopReason = null;
        stopped = true;
        log.add("* Stopped at " + source.current() + ", stop reason = " + cause);
        source.printLine(source.current(), log);
    }

    /** Stops the script between two instructions, because it has not reached a stopping line in time. */
    void interrupt() {
        String cause = stepping ? "step over" : "timeout reached, infinite loop?";
        source.current(sandbox.lua.stack().getFirst().line());
        stop(cause);
    }

    boolean isStopped() {
        return stopped;
    }

    boolean isStepping() {
        return stepping;
    }

    @Override
    public void onResume() {
        String error = pendingError;
        if (error != null) {
            pendingError = null;
            throw new LuaError(ErrorTables.of(error));
        }
    }

    // ---- Debugger protocol

    /** Reports the stop reason and starts accepting debugger commands. */
    void open() {
        send();
        client.setRequestHandler(this::handleCommand);
    }

    /** Ends the session. The connection closes after the script's reply. */
    void end() {
        client.setRequestHandler(null);
        log.add("<endsession>");
        send();
        client.closeAfterReply();
    }

    boolean isDetached() {
        return detached;
    }

    /** Clears the breakpoints and lets the script finish, because the client has disconnected. */
    void detach() {
        detached = true;
        source.breakpoints().clear();
        stepping = false;
        if (stopped) {
            resume();
        }
    }

    private void send() {
        log.sendTo(client.out());
        client.markPending();
    }

    private void resume() {
        stopped = false;
        client.setRequestHandler(null);
        debuggee.resume();
    }

    private void fail(String error) {
        pendingError = error;
        resume();
    }

    private void handleCommand(Args args) {
        if (isMalformed(args)) {
            fail("protocol error");
            return;
        }
        boolean answered = true;
        switch (args.text(0).toLowerCase(Locale.ROOT)) {
            case "s", "step", "n", "next" -> {
                stepping = true;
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
                    log.setMaxLength(number(args, 1));
                }
                log.reportMaxLength();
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

    private static boolean isMalformed(Args args) {
        boolean malformed = args.count() > MAX_ARGS;
        for (int i = 0; i < args.count(); i++) {
            malformed |= args.length(i) == 0 || args.length(i) > MAX_ARG_BYTES;
        }
        return malformed;
    }

    /** Parses the leading digits of an argument like {@code atoi}. */
    private static int number(Args args, int argIndex) {
        String text = args.text(argIndex);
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
        debuggee.runInContext(() -> {
            try {
                @Nullable Object[] results = sandbox.lua.callWhilePaused(compile(code.toString()));
                view.printValue("<retval> ", results.length == 0 ? null : results[0]);
            } catch (LuaError error) {
                log.add("<error> " + ErrorTables.textOf(error));
            } catch (ScriptAbortedException tooLong) {
                log.add("<error> " + tooLong.getMessage());
            }
        });
        source.current(line);
    }

    private LuaFunction compile(String code) {
        LuaVm lua = sandbox.lua;
        try {
            return lua.load(EVAL_CHUNK, LuaString.of("return " + code));
        } catch (LuaError notExpression) {
            return lua.load(EVAL_CHUNK, LuaString.of(code));
        }
    }

    /** Invokes {@code redis.call} in step mode, which logs the command and its reply. */
    private void callRedis(Args args) {
        @Nullable Object[] argv = new Object[args.count() - 1];
        for (int i = 0; i < argv.length; i++) {
            argv[i] = LuaString.of(args.copy(i + 1));
        }
        LuaTable redis = (LuaTable) Objects.requireNonNull(sandbox.lua.globals().get("redis"));
        LuaFunction call = (LuaFunction) Objects.requireNonNull(redis.get("call"));
        stepping = true;
        debuggee.runInContext(() -> {
            try {
                sandbox.lua.callWhilePaused(call, argv);
            } catch (LuaError logged) {
                // Already logged by redis.call.
            }
        });
        stepping = false;
    }

    // ---- Callbacks from the redis table

    void breakpoint() {
        stopReason = "redis.breakpoint() called";
    }

    void debug(LuaCall call) {
        StringBuilder line = new StringBuilder("<debug> line " + source.current() + ": ");
        DebugValueFormatter values = new DebugValueFormatter(line, sandbox::text);
        for (int i = 1; i <= call.count(); i++) {
            line.append(i == 1 ? "" : ", ");
            values.add(call.get(i));
        }
        log.add(line.toString());
    }

    /** Logs a command that {@code redis.call} is about to run. */
    void onCommand(Args args) {
        if (stepping) {
            StringBuilder line = new StringBuilder("<redis>");
            for (int i = 0; i < Math.min(args.count(), MAX_LOGGED_ARGS); i++) {
                line.append(' ').append(args.text(i));
            }
            if (args.count() > MAX_LOGGED_ARGS) {
                line.append(" ... (").append(args.count() - MAX_LOGGED_ARGS - 1).append(" more)");
            }
            log.add(line.toString());
        }
    }

    void onReply(RespWriter out) {
        if (stepping) {
            byte[] reply = out.buffer();
            if (reply[0] == '-') {
                log.add("<error> " + Bytes.text(reply, 0, out.length()).stripTrailing());
            }
            StringBuilder line = new StringBuilder("<reply> ");
            DebugReplyFormatter.append(line, reply);
            log.addValue(line);
        }
    }

    /** Logs a rejected command. The error code is omitted if it is {@code ERR}. */
    void onRejected(String error) {
        if (stepping) {
            log.add("<error> " + (error.startsWith(PLAIN_CODE) ? error.substring(PLAIN_CODE.length()) : "-" + error));
        }
    }
}
