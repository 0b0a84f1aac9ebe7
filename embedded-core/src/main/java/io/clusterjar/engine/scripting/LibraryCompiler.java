package io.clusterjar.engine.scripting;

import io.clusterjar.base.Bytes;
import io.clusterjar.engine.Engine;
import io.clusterjar.lua.ScriptStopped;
import io.clusterjar.lua.Watch;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.store.LibraryHeader;
import io.clusterjar.time.Processor;
import java.util.Arrays;
import java.util.List;

/**
 * Compiles function libraries. Each library runs once to register its functions, with restricted globals and a time
 * limit.
 */
final class LibraryCompiler {
    private static final LuaString CHUNK = LuaString.of("@user_function");
    /** Time limit for a library that a client loads. */
    private static final long CLIENT_LIMIT_NS = 500_000_000;
    /** Time limit for a library from the master or a file. It loaded in time before, possibly on a faster machine. */
    private static final long TRUSTED_LIMIT_NS = 10 * CLIENT_LIMIT_NS;
    /** Limit in virtual time, in interpreter checks. There is one check per 10,000 jumps and calls. */
    private static final int TIMELESS_LIMIT = 2_000;

    private final Engine engine;
    private final ScriptMachine machine;
    private final Watch usual;

    /**
     * Creates a compiler.
     *
     * @param usual the interpreter hook to restore after each load
     */
    LibraryCompiler(Engine engine, ScriptMachine machine, Watch usual) {
        this.engine = engine;
        this.machine = machine;
        this.usual = usual;
        machine.lua.watch(usual);
    }

    /**
     * Compiles a library and registers its functions.
     *
     * @param trusted true to apply the longer time limit
     * @throws IllegalArgumentException with Redis' message if loading fails
     */
    FunctionLibrary compile(byte[] source, boolean trusted) {
        LibraryHeader header = LibraryHeader.of(source);
        byte[] code = Arrays.copyOfRange(source, header.lengthBytes(), source.length);
        Registration registration = new Registration(header.name(), machine);
        machine.show(globals(registration));
        machine.lua.watch(new TimeLimit(engine, trusted ? TRUSTED_LIMIT_NS : CLIENT_LIMIT_NS));
        try {
            run(header.name(), LuaString.of(code));
        } finally {
            registration.end();
            machine.lua.watch(usual);
            machine.showGlobals();
        }
        List<LibraryFunction> functions = registration.functions();
        if (functions.isEmpty()) {
            throw new IllegalArgumentException("No functions registered");
        }
        return new FunctionLibrary(header.name(), source, functions);
    }

    private LuaTable globals(Registration registration) {
        LuaTable redis = RedisLibrary.openLoading(engine, registration::register);
        ScriptMachine.knowsItsNames(redis);
        LuaTable globals = new LuaTable(0, 1);
        globals.set("redis", redis);
        ScriptMachine.knowsItsNames(globals);
        ScriptMachine.protect(globals);
        return globals;
    }

    private void run(String library, LuaString code) {
        LuaFunction chunk;
        try {
            chunk = machine.lua.load(CHUNK, code);
        } catch (LuaError error) {
            throw new IllegalArgumentException("Error compiling function: " + error.getMessage(), error);
        } catch (RuntimeException unforeseen) {
            String message = ScriptMachine.failed(engine, library, unforeseen);
            throw new IllegalArgumentException("Error compiling function: " + message, unforeseen);
        }
        try {
            machine.lua.call(chunk);
        } catch (LuaError error) {
            Object text = machine.handled(error.value(), null).get(RedisError.ERR);
            throw new IllegalArgumentException(
                    "Error registering functions: "
                            + (text instanceof LuaString string ? Bytes.text(string.bytes()) : text),
                    error);
        } catch (ScriptStopped stopped) {
            machine.lua.reset();
            throw new IllegalArgumentException("Error registering functions: ERR " + stopped.getMessage(), stopped);
        } catch (RuntimeException unforeseen) {
            machine.lua.reset();
            String message = ScriptMachine.failed(engine, library, unforeseen);
            throw new IllegalArgumentException("Error registering functions: ERR " + message, unforeseen);
        }
    }

    /** Aborts a library that takes too long to load. */
    private static final class TimeLimit implements Watch {
        private final Engine engine;
        private final long limitNs;
        private final Processor processor;
        private final long beganNs;
        private int asked;

        TimeLimit(Engine engine, long limitNs) {
            this.engine = engine;
            this.limitNs = limitNs;
            processor = engine.timers().processor();
            beganNs = processor.realNs();
        }

        @Override
        public boolean pauses(boolean possible) {
            if (processor.isRealTime() ? processor.realNs() - beganNs > limitNs : ++asked > TIMELESS_LIMIT) {
                throw new ScriptStopped("FUNCTION LOAD timeout");
            }
            return false;
        }

        @Override
        public boolean lends(long bytes) {
            return engine.memory().lends(bytes);
        }
    }
}
