package io.clusterjar.engine.scripting;

import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.Words;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.EngineCall;
import io.clusterjar.lua.library.MathLibrary;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.protocol.Args;
import org.jspecify.annotations.Nullable;

/** The scripting support of one node: the script cache, functions, the debugger and a lazily created Lua state. */
public final class Scripts {
    private static final LuaString CHUNK = LuaString.of("@user_script");

    private static final LuaString KEYS = LuaString.of("KEYS");
    private static final LuaString ARGV = LuaString.of("ARGV");
    private static final int FIRST_KEY = 3;

    private final Engine engine;
    private final ScriptCache cache = new ScriptCache();
    private final ScriptRunner runner;
    private final MathLibrary math = new MathLibrary();
    private final Functions functions;
    private final Debugger debugger;
    private @Nullable ScriptMachine machine;

    /** Registers the scripting commands. Create one instance per engine. */
    public Scripts(Engine engine) {
        this.engine = engine;
        runner = new ScriptRunner(engine);
        debugger = new Debugger(engine, runner, math);
        engine.add(new ScriptCommands(this));
        functions = new Functions(engine, math, runner::current, runner);
        engine.add(new FunctionCommands(functions, runner));
    }

    ScriptRunner runner() {
        return runner;
    }

    Debugger debugger() {
        return debugger;
    }

    ScriptCache cache() {
        return cache;
    }

    private ScriptMachine machine() {
        ScriptMachine made = machine;
        if (made == null) {
            made = new ScriptMachine(engine, math, runner::current, false);
            made.lua.watch(runner);
            machine = made;
        }
        return made;
    }

    /** Clears the script cache and discards the Lua state. */
    void flush() {
        cache.clear();
        machine = null;
        count();
    }

    /** Returns true if a paused script is deferring other clients and is not yet busy. */
    public boolean keepWaiting() {
        return runner.keepsWaiting();
    }

    /** Continues such a script for up to two seconds, for a caller that cannot be blocked. */
    public void hurry() {
        runner.hurry();
    }

    /** Finishes a paused script before shutdown. Gives up after a few seconds. */
    public void finish() {
        runner.finish();
    }

    /** Aborts running scripts and deletes all scripts and functions. */
    public void beginAnew() {
        debugger.beginAnew();
        runner.abandon();
        flush();
        functions.flush();
    }

    private void count() {
        engine.stats().cachedScripts = cache.size();
        engine.stats().scriptBytes = cache.sizeBytes();
    }

    /** Returns the effective command flags for the script whose source or SHA-1 is argument 1. */
    int flags(Args args, boolean named, int own) {
        if (args.count() < 2) {
            return own; // The arity check rejects it.
        }
        Script script = named ? cache.named(args, 1) : cache.recent(args, 1);
        if (script != null) {
            return ScriptFlag.ofCommand(script.flags(), own);
        } else if (named) {
            return own;
        }
        try {
            int flags =
                    Shebang.of(args.buffer(), args.offset(1), args.length(1)).flags();
            return ScriptFlag.ofCommand(flags, own);
        } catch (CommandError e) {
            return own; // The error is reported when the command runs.
        }
    }

    CallOutcome eval(EngineCall call, boolean named, boolean readOnly) {
        call.show();
        if (named && call.args().length(1) != ScriptCache.HEX_DIGITS) {
            throw noScript();
        }
        if (debugger.isWantedBy(call.connection())) {
            if (named) {
                throw new CommandError("ERR Please use EVAL instead of EVALSHA for debugging");
            }
            return debugger.begin(call, readOnly);
        }
        keyCount(call.args()); // An invalid key count is reported before the script is looked up.
        Script script = named ? cache.named(call.args(), 1) : cache.recent(call.args(), 1);
        if (script == null) {
            if (named) {
                throw noScript();
            }
            script = load(call.args(), 1);
        }
        ScriptMachine on = machine();
        passWords(on, call.args());
        return runner.run(call, on, script, true, readOnly);
    }

    private static CommandError noScript() {
        return new CommandError("NOSCRIPT No matching script. Please use EVAL.");
    }

    /** Sets the {@code KEYS} and {@code ARGV} globals. */
    static void passWords(ScriptMachine machine, Args args) {
        int keys = keyCount(args);
        LuaTable globals = machine.lua.globals();
        globals.set(KEYS, words(args, FIRST_KEY, keys));
        globals.set(ARGV, words(args, FIRST_KEY + keys, args.count() - FIRST_KEY - keys));
    }

    /** Parses and validates {@code numkeys}. */
    static int keyCount(Args args) {
        long count = Words.integer(args, 2);
        if (count > args.count() - FIRST_KEY) {
            throw new CommandError("ERR Number of keys can't be greater than number of args");
        } else if (count < 0) {
            throw new CommandError("ERR Number of keys can't be negative");
        }
        return (int) count;
    }

    static LuaTable words(Args args, int from, int count) {
        LuaTable table = new LuaTable(count, 0);
        for (int i = 0; i < count; i++) {
            table.set(i + 1, LuaString.copyOf(args.buffer(), args.offset(from + i), args.length(from + i)));
        }
        return table;
    }

    /** Compiles and caches the script in an argument, unless it is already cached. */
    Script load(Args args, int word) {
        byte[] source = args.copy(word);
        Script script = cache.named(Sha1.hex(source, 0, source.length));
        if (script == null) {
            script = compile(engine, machine(), source);
            cache.add(script);
            count();
        }
        cache.used(script);
        return script;
    }

    static Script compile(Engine engine, ScriptMachine machine, byte[] source) {
        Shebang shebang = Shebang.of(source, 0, source.length);
        try {
            return new Script(
                    Sha1.hex(source, 0, source.length),
                    source,
                    shebang.flags(),
                    machine.lua.load(CHUNK, LuaString.of(shebang.rest(source))));
        } catch (LuaError error) {
            throw new CommandError("ERR Error compiling script (new function): " + error.getMessage());
        } catch (RuntimeException unforeseen) {
            String name = Sha1.hex(source, 0, source.length);
            throw new CommandError(
                    "ERR Error compiling script (new function): " + ScriptMachine.failed(engine, name, unforeseen));
        }
    }
}
