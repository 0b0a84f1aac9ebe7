package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.profile.ScriptFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.profile.VersionedError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Digests;
import io.clusterjar.lua.library.MathLibrary;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * The scripting state of one node: the script cache, functions, the debugger and a lazily created Lua state.
 *
 * <p>It is created on first use, possibly under low memory. A failed static initializer would disable its class for
 * good, so this class and those that its constructor needs have none.
 */
final class ScriptRuntime {

    private static final int FIRST_KEY = 3;

    private final NodeEnvironment env;
    private final CommandTable commands;
    private final NestedCalls nestedCalls;
    private final ScriptCache cache = new ScriptCache();
    private final ScriptRunner runner;
    private final MathLibrary math = new MathLibrary();
    private final FunctionRegistry functions;
    private final ScriptDebugger debugger;
    private final ScriptCommands scriptCommands;
    private final FunctionCommands functionCommands;
    private @Nullable LuaSandbox sandbox;

    ScriptRuntime(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeConditions conditions,
            CommandTable commands,
            BlockedClients blockedClients,
            NestedCalls nestedCalls) {
        this.env = env;
        this.commands = commands;
        this.nestedCalls = nestedCalls;
        ScriptChecks checks = new ScriptChecks(env, commands, nestedCalls);
        runner = new ScriptRunner(env, execution, conditions, blockedClients, nestedCalls, checks, nestedCalls);

        debugger = new ScriptDebugger(env, commands, nestedCalls, runner, math);
        scriptCommands = new ScriptCommands(this);
        functions = new FunctionRegistry(env, dataset, commands, nestedCalls, math, runner::current, runner);
        functionCommands = new FunctionCommands(env, dataset, functions, runner);
        conditions.setCheck(CommandCheck.Stage.BUSY, new BusyCheck(runner));
    }

    ScriptCommands scriptCommands() {
        return scriptCommands;
    }

    FunctionCommands functionCommands() {
        return functionCommands;
    }

    FunctionRegistry functions() {
        return functions;
    }

    ScriptRunner runner() {
        return runner;
    }

    ScriptDebugger debugger() {
        return debugger;
    }

    ScriptCache cache() {
        return cache;
    }

    private LuaSandbox sandbox() {
        LuaSandbox current = sandbox;
        if (current == null) {
            current = new LuaSandbox(env, commands, nestedCalls, math, runner::current, false);
            current.lua.setSupervisor(runner);
            sandbox = current;
        }
        return current;
    }

    /** Clears the script cache and discards the Lua state. */
    void flush() {
        cache.clear();
        sandbox = null;
        updateStats();
    }

    /** Aborts running scripts and deletes all scripts and functions. */
    void reset() {
        debugger.reset();
        runner.abort();
        flush();
        functions.flush();
    }

    private void updateStats() {
        env.stats().cachedScripts = cache.size();
        env.stats().scriptBytes = cache.sizeBytes();
    }

    /** Returns the effective command flags for the script whose source or SHA-1 is argument 1. */
    int flags(Args args, boolean bySha, int commandFlags) {
        if (args.count() < 2) {
            return commandFlags; // The arity check rejects it.
        }
        CompiledScript script = bySha ? cache.findBySha(args, 1) : cache.findRecent(args, 1);
        if (script != null) {
            return ScriptFlag.toCommandFlags(script.flags(), commandFlags);
        } else if (bySha) {
            return commandFlags;
        }
        try {
            int flags = Shebang.parse(env.config().profile(), args.buffer(), args.offset(1), args.length(1))
                    .flags();
            return ScriptFlag.toCommandFlags(flags, commandFlags);
        } catch (CommandError _) {
            return commandFlags; // The error is reported when the command runs.
        }
    }

    CallOutcome eval(EngineCall call, boolean bySha, boolean readOnly) {
        call.feedMonitors();
        if (bySha && call.args().length(1) != ScriptCache.HEX_DIGITS) {
            throw noScript(call);
        }
        if (debugger.isEnabledFor(call.connection())) {
            if (bySha) {
                throw new CommandError("ERR Please use EVAL instead of EVALSHA for debugging");
            }
            return debugger.startSession(call, readOnly);
        }
        keyCount(call.args()); // An invalid key count is reported before the script is looked up.
        CompiledScript script = bySha ? cache.findBySha(call.args(), 1) : cache.findRecent(call.args(), 1);
        if (script == null) {
            if (bySha) {
                throw noScript(call);
            }
            script = load(call.args(), 1, true);
        }
        cache.touch(script);
        LuaSandbox vm = sandbox();
        setKeysAndArgv(vm, call.args());
        return runner.run(call, vm, script, true, readOnly);
    }

    CallOutcome show(Call call) {
        CompiledScript script = cache.findBySha(call.args(), 2);
        if (script == null) {
            throw noScript(call);
        }
        return call.reply().bulk(script.source());
    }

    private static CommandError noScript(Call call) {
        return new CommandError(call.profile().text(VersionedError.NO_SCRIPT));
    }

    /** Sets the {@code KEYS} and {@code ARGV} globals. */
    static void setKeysAndArgv(LuaSandbox sandbox, Args args) {
        int keys = keyCount(args);
        LuaTable globals = sandbox.lua.globals();
        globals.set(LuaSandbox.KEYS, toTable(args, FIRST_KEY, keys));
        globals.set(LuaSandbox.ARGV, toTable(args, FIRST_KEY + keys, args.count() - FIRST_KEY - keys));
    }

    /** Parses and validates {@code numkeys}. */
    static int keyCount(Args args) {
        long count = NumericArgs.parseLong(args, 2);
        if (count > args.count() - FIRST_KEY) {
            throw new CommandError("ERR Number of keys can't be greater than number of args");
        } else if (count < 0) {
            throw new CommandError("ERR Number of keys can't be negative");
        }
        return (int) count;
    }

    static LuaTable toTable(Args args, int from, int count) {
        LuaTable table = new LuaTable(count, 0);
        for (int i = 0; i < count; i++) {
            table.set(i + 1, LuaString.copyOf(args.buffer(), args.offset(from + i), args.length(from + i)));
        }
        return table;
    }

    /** Compiles and caches the script in an argument, unless it is already cached. */
    CompiledScript load(Args args, int argIndex, boolean byEval) {
        ServerProfile profile = env.config().profile();
        byte[] source = args.copy(argIndex);
        CompiledScript script = cache.findBySha(Digests.sha1Hex(source));
        if (script == null) {
            script = compile(env, sandbox(), source);
            cache.add(script);
            if (byEval && profile.has(ScriptFeature.EVAL_CACHE_LIMIT)) {
                cache.makeEvictable(script);
            }
            updateStats();
        } else if (!byEval && profile.has(ScriptFeature.LOAD_PINS_CACHED_SCRIPT)) {
            cache.pin(script);
        }
        cache.markUsed(script);
        return script;
    }

    static CompiledScript compile(NodeEnvironment env, LuaSandbox sandbox, byte[] source) {
        Shebang shebang = Shebang.parse(env.config().profile(), source, 0, source.length);
        try {
            return new CompiledScript(
                    Digests.sha1Hex(source),
                    source,
                    shebang.flags(),
                    sandbox.lua.load(LuaSandbox.CHUNK, LuaString.of(shebang.strip(source))));
        } catch (LuaError error) {
            throw new CommandError("ERR Error compiling script (new function): " + error.getMessage());
        } catch (RuntimeException unexpected) {
            String name = Digests.sha1Hex(source);
            throw new CommandError("ERR Error compiling script (new function): "
                    + LuaSandbox.logInternalError(env.log(), name, unexpected));
        }
    }
}
