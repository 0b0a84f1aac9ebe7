package io.clusterjar.engine.scripting;

import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.profile.ScriptFeature;
import io.clusterjar.engine.profile.VersionedError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Digests;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.Numbers;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LazyFunction;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@code redis} table of scripts and functions. */
final class RedisLibrary implements LazyFunction.Library {
    private static final Logger LOG = LazyLogger.of(RedisLibrary.class);
    private static final Level[] LEVELS = {Level.DEBUG, Level.DEBUG, Level.INFO, Level.WARNING};
    private static final int REPL_AOF = 1;
    private static final int REPL_REPLICA = 2;
    private static final int REPL_ALL = REPL_AOF | REPL_REPLICA;
    private static final int INITIAL_BUFFER_BYTES = 1024;
    private static final int MAX_RETAINED_BYTES = 64 * 1024;
    /** Estimated overhead of a call, excluding its arguments. */
    private static final long CALL_BYTES = 256;
    /** Maximum total size of a call's arguments: the JVM's array limit. */
    private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

    private final NodeEnvironment env;
    private final CommandTable commands;
    private final NestedCalls nestedCalls;
    private final Supplier<@Nullable ScriptRun> currentRun;
    private final RespToLua replies = new RespToLua();
    private final Args args = new Args();
    private byte[] buffer = new byte[INITIAL_BUFFER_BYTES];
    private int end;

    /**
     * Creates the library for one Lua state.
     *
     * @param currentRun supplies the running script, or null while a library loads
     */
    RedisLibrary(
            NodeEnvironment env,
            CommandTable commands,
            NestedCalls nestedCalls,
            Supplier<@Nullable ScriptRun> currentRun) {
        this.env = env;
        this.commands = commands;
        this.nestedCalls = nestedCalls;
        this.currentRun = currentRun;
    }

    /** Builds the table for scripts or for running functions. */
    LuaTable open(boolean forFunctions) {
        LuaTable table = new LuaTable(0, 32);
        table.set("call", new CommandCall(true));
        table.set("pcall", new CommandCall(false));
        LazyFunction.add(table, this, "setresp error_reply status_reply sha1hex acl_check_cmd set_repl");
        if (!forFunctions) {
            LazyFunction.add(table, this, "replicate_commands breakpoint debug");
        }
        table.set("REPL_NONE", 0.0);
        table.set("REPL_AOF", (double) REPL_AOF);
        table.set("REPL_SLAVE", (double) REPL_REPLICA);
        table.set("REPL_REPLICA", (double) REPL_REPLICA);
        table.set("REPL_ALL", (double) REPL_ALL);
        addCommon(env, table);
        return table;
    }

    /** Builds the restricted table that a library sees while it loads. */
    static LuaTable openLoading(NodeEnvironment env, JavaFunction registration) {
        LuaTable table = new LuaTable(0, 8);
        table.set("register_function", registration);
        addCommon(env, table);
        return table;
    }

    private static void addCommon(NodeEnvironment env, LuaTable table) {
        table.set("log", (JavaFunction) call -> log(env, call));
        String[] levels = {"LOG_DEBUG", "LOG_VERBOSE", "LOG_NOTICE", "LOG_WARNING"};
        for (int i = 0; i < levels.length; i++) {
            table.set(levels[i], (double) i);
        }
    }

    @Override
    public JavaFunction function(String name) {
        return switch (name) {
            case "setresp" -> this::setResp;
            case "error_reply" -> RedisLibrary::errorReply;
            case "status_reply" -> RedisLibrary::statusReply;
            case "sha1hex" -> RedisLibrary::sha1;
            case "acl_check_cmd" -> this::aclCheckCmd;
            case "set_repl" -> this::setReplication;
            case "replicate_commands" -> call -> call.returns(true);
            case "breakpoint" -> this::breakpoint;
            case "debug" -> this::debug;
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static LuaError error(String message) {
        return new LuaError(ErrorTables.of(message));
    }

    private ScriptRun requireRun() {
        ScriptRun run = currentRun.get();
        if (run == null) {
            throw error("redis.call/pcall can only be called inside a script invocation");
        }
        return run;
    }

    // ---- redis.call and redis.pcall

    /** {@code redis.call}, which raises an error reply, or {@code redis.pcall}, which returns it. */
    private final class CommandCall implements JavaFunction {
        private final boolean raises;

        CommandCall(boolean raises) {
            this.raises = raises;
        }

        @Override
        public void call(LuaCall call) {
            runCommand(call, raises);
        }
    }

    private void runCommand(LuaCall call, boolean raises) {
        ScriptRun run = requireRun();
        Object reply;
        try {
            String problem = readArgs(call);
            if (problem != null) {
                reply = ErrorTables.of(problem);
                if (run.session != null) {
                    run.session.onRejected("ERR " + problem);
                }
            } else {
                call.trackAllocation(end + CALL_BYTES); // Writes are buffered for propagation until the script ends.
                reply = call(run, call);
            }
        } finally {
            if (buffer.length > MAX_RETAINED_BYTES) { // Do not retain a large buffer between calls.
                buffer = new byte[INITIAL_BUFFER_BYTES];
                args.reset(buffer);
            }
        }
        if (raises && reply instanceof LuaTable table && table.get(ErrorTables.ERR) != null) {
            throw new LuaError(table);
        }
        call.returns(reply);
    }

    private @Nullable Object call(ScriptRun run, LuaCall call) {
        DebugSession session = run.session;
        if (session != null) {
            session.onCommand(args);
        }
        run.isInCommand = true;
        try {
            Command command = commands.find(args);
            if (command == null && nestedCalls.interceptUnknown(run.caller, args)) {
                run.isInCommand = false;
                return reply(run, call);
            }
            String error = checkCommand(run, command);
            if (error != null || command == null) {
                nestedCalls.countRejection(command, String.valueOf(error));
                if (command == null || !command.spec().acceptsArgCount(args.count())) {
                    nestedCalls.onUnsupported(args);
                }
                if (session != null) {
                    session.onRejected(String.valueOf(error));
                }
                run.isInCommand = false;
                return ErrorTables.counted(LuaString.of(Bytes.latin1(String.valueOf(error))));
            }
            nestedCalls.run(run.caller, command, args);
            run.isInCommand = false;
            return reply(run, call);
        } catch (OutOfMemoryError e) { // The node survives this, and so does a script that catches it.
            run.isInCommand = false;
            throw e;
        } finally {
            run.caller.out().truncate(0); // The next call must not see this reply.
        }
    }

    private @Nullable String checkCommand(ScriptRun run, @Nullable Command command) {
        if (command == null) {
            return env.config().profile().text(VersionedError.UNKNOWN_COMMAND_IN_SCRIPT);
        } else if (!command.spec().acceptsArgCount(args.count())) {
            return env.config().profile().text(VersionedError.WRONG_ARITY_IN_SCRIPT);
        }
        return run.rules.check(command, args);
    }

    private @Nullable Object reply(ScriptRun run, LuaCall call) {
        RespWriter out = run.caller.out();
        if (out.isOverflowed()) {
            throw new LuaError("not enough memory");
        }
        run.pacing.countCall(out.length());
        if (run.shouldYield()) {
            call.requestPoll();
        }
        Object reply = replies.read(out, call);
        if (run.session != null) {
            run.session.onReply(out);
        }
        return reply;
    }

    /** Converts the Lua arguments to a request. Returns an error message, or null. */
    private @Nullable String readArgs(LuaCall call) {
        int count = call.count();
        if (count == 0) {
            return env.config().profile().text(VersionedError.NO_COMMAND_IN_SCRIPT);
        }
        end = 0;
        args.reset(buffer);
        for (int i = 1; i <= count; i++) {
            Object value = call.holdsNumber(i) ? text(call.number(i)) : call.get(i);
            if (!(value instanceof LuaString string)) {
                return env.config().profile().text(VersionedError.ARGUMENT_TYPE_IN_SCRIPT);
            }
            add(call, string.bytes());
        }
        return null;
    }

    private void add(LuaCall call, byte[] arg) {
        if (arg.length > buffer.length - end) {
            int length = newCapacity(buffer.length, (long) end + arg.length);
            call.trackAllocation(length);
            buffer = Arrays.copyOf(buffer, length);
            args.rebase(buffer, 0);
        }
        System.arraycopy(arg, 0, buffer, end, arg.length);
        args.add(end, arg.length);
        end += arg.length;
    }

    /** Returns the new capacity of an array that must hold {@code bytes}. */
    static int newCapacity(int length, long bytes) {
        if (bytes > MAX_BYTES) {
            throw LuaError.noMemory();
        }
        return (int) Math.min(MAX_BYTES, Math.max(length * 2L, bytes));
    }

    /** Formats an argument. Lua's own format is the same as Redis' for small integers and NaN, and is cheaper. */
    private static LuaString text(double number) {
        if (number == (int) number) {
            return LuaNumbers.text((double) (int) number); // The casts turn -0 into 0.
        }
        return Double.isNaN(number) ? LuaNumbers.text(number) : LuaString.of(Numbers.formatDouble(number));
    }

    private void breakpoint(LuaCall call) {
        DebugSession session = requireRun().session;
        if (session != null) {
            session.breakpoint();
        }
        call.returns(session != null);
    }

    private void debug(LuaCall call) {
        DebugSession session = requireRun().session;
        if (session != null) {
            session.debug(call);
        }
    }

    private void aclCheckCmd(LuaCall call) {
        Caller caller = requireRun().caller;
        String problem = readArgs(call);
        if (problem != null) {
            throw error(problem);
        }
        Command command = commands.find(args);
        if (command == null) {
            throw error("Invalid command passed to "
                    + VersionedGlobals.apiName(env.config().profile()) + ".acl_check_cmd()");
        } else if (env.config().profile().has(ScriptFeature.ACL_CHECK_VALIDATES_ARITY)
                && !command.spec().acceptsArgCount(args.count())) {
            throw error("Wrong number of args for redis.acl_check_cmd()");
        }
        call.returns(!caller.isRestricted() || caller.session().user().checkPermissions(command, args) == null);
    }

    // ---- Other functions

    private void setResp(LuaCall call) {
        if (call.count() != 1) {
            throw error(VersionedGlobals.apiName(env.config().profile()) + ".setresp() requires one argument.");
        }
        long version = number(call.get(1));
        if (version != 2 && version != 3) {
            throw error("RESP version must be 2 or 3.");
        }
        requireRun().caller.out().version((int) version);
    }

    /** Converts like {@code lua_tonumber}: a non-numeric value is 0. */
    private static long number(@Nullable Object value) {
        Double number = numberOrNull(value);
        return number == null ? 0 : LuaNumbers.toLong(number);
    }

    /** Returns a number or numeric string as a number, otherwise null. */
    private static @Nullable Double numberOrNull(@Nullable Object value) {
        return value instanceof LuaString text
                ? LuaNumbers.parse(text)
                : value instanceof Double number ? number : null;
    }

    private void setReplication(LuaCall call) {
        if (call.count() != 1) {
            throw error(VersionedGlobals.apiName(env.config().profile()) + ".set_repl() requires one argument.");
        }
        long flags = number(call.get(1));
        if ((flags & ~REPL_ALL) != 0) {
            throw error("Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        long targets = env.config().edge().siteCopies() > 0 ? REPL_ALL : flags; // the copies of a site must stay equal
        requireRun().caller.setTargets((targets & REPL_AOF) != 0, (targets & REPL_REPLICA) != 0);
    }

    private static void log(NodeEnvironment env, LuaCall call) {
        if (call.count() < 2) {
            throw error(VersionedGlobals.apiName(env.config().profile()) + ".log() requires two arguments or more.");
        }
        Double levelArg = numberOrNull(call.get(1));
        if (levelArg == null) {
            throw error("First argument must be a number (log level).");
        }
        int level = LuaNumbers.toInt(levelArg);
        if (level < 0 || level >= LEVELS.length) {
            throw error(env.config().profile().text(VersionedError.INVALID_LOG_LEVEL));
        }
        StringBuilder line = new StringBuilder();
        for (int i = 2; i <= call.count(); i++) {
            Object value = call.get(i);
            if (value instanceof LuaString || value instanceof Double) {
                line.append(line.isEmpty() ? "" : " ").append(call.string(i));
            }
        }
        LOG.log(LEVELS[level], env.log().prefix() + line);
    }

    private static @Nullable LuaString text(LuaCall call) {
        return call.count() == 1 && call.get(1) instanceof LuaString text ? text : null;
    }

    private static void errorReply(LuaCall call) {
        LuaString given = text(call);
        if (given == null) {
            call.returns(ErrorTables.of("wrong number or type of arguments"));
            return;
        }
        String text = ErrorTables.trimmed(given);
        String error = text.startsWith("-") ? text.substring(1) : text;
        boolean hasCode = text.indexOf(' ') >= 0;
        call.returns(hasCode ? ErrorTables.of(LuaString.of(Bytes.latin1(error))) : ErrorTables.of(error));
    }

    private static void statusReply(LuaCall call) {
        LuaString text = text(call);
        if (text == null) {
            call.returns(ErrorTables.of("wrong number or type of arguments"));
        } else {
            LuaTable table = new LuaTable(0, 1);
            table.set("ok", text);
            call.returns(table);
        }
    }

    private static void sha1(LuaCall call) {
        if (call.count() != 1) {
            throw error("wrong number of arguments");
        }
        Object value = call.get(1);
        byte[] text = value instanceof LuaString || value instanceof Double
                ? call.string(1).bytes()
                : Bytes.EMPTY;
        call.returns(LuaString.of(Digests.sha1Hex(text)));
    }
}
