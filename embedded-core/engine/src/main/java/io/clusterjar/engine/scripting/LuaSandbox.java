package io.clusterjar.engine.scripting;

import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.profile.ScriptFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.NodeLog;
import io.clusterjar.engine.util.SafeLog;
import io.clusterjar.lua.LuaVm;
import io.clusterjar.lua.library.BitLibrary;
import io.clusterjar.lua.library.JsonLibrary;
import io.clusterjar.lua.library.MathLibrary;
import io.clusterjar.lua.library.MessagePackLibrary;
import io.clusterjar.lua.library.StringLibrary;
import io.clusterjar.lua.library.StructLibrary;
import io.clusterjar.lua.library.TableLibrary;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A Lua state with the read-only globals that Redis provides to scripts or functions. */
final class LuaSandbox {
    static final LuaString CHUNK = LuaString.of("@user_script");
    static final LuaString KEYS = LuaString.of("KEYS");
    static final LuaString ARGV = LuaString.of("ARGV");

    private static final Logger LOG = LazyLogger.of(LuaSandbox.class);
    private static final LuaString INDEX = LuaString.of("__index");

    final LuaVm lua = new LuaVm();
    private final LuaFunction toText;
    /** The real globals of functions, reached through the metatable of an empty table. Null for scripts. */
    private final @Nullable LuaTable functionGlobals;

    /**
     * Creates a state for a node's scripts or its functions.
     *
     * @param math holds the node's random state, which outlives this object
     * @param currentRun supplies the running script, or null
     */
    LuaSandbox(
            NodeEnvironment env,
            CommandTable commands,
            NestedCalls nestedCalls,
            MathLibrary math,
            Supplier<@Nullable ScriptRun> currentRun,
            boolean forFunctions) {
        LuaTable globals = forFunctions ? new LuaTable() : lua.globals();
        LuaTable base = lua.baseFunctions();
        for (Object name = base.next(null); name != null; name = base.next(name)) {
            globals.set(name, base.get(name));
        }
        toText = (LuaFunction) Objects.requireNonNull(globals.get("tostring"));
        globals.set("_G", globals);
        globals.set("_VERSION", LuaString.of("Lua 5.1"));
        globals.set("coroutine", lua.coroutineFunctions());
        LuaTable strings = StringLibrary.open();
        globals.set("string", strings);
        globals.set("table", TableLibrary.open());
        globals.set("math", math.open());
        globals.set("cjson", JsonLibrary.open(env.config().profile().has(ScriptFeature.JSON_ARRAY_METATABLE)));
        globals.set("cmsgpack", MessagePackLibrary.open());
        globals.set("struct", StructLibrary.open());
        globals.set("bit", BitLibrary.open());
        ServerProfile profile = env.config().profile();
        VersionedGlobals.apply(env, globals);
        VersionedGlobals.setApi(
                profile, globals, new RedisLibrary(env, commands, nestedCalls, currentRun).open(forFunctions));
        if (!forFunctions) {
            JavaFunction handler = call -> call.returns(toErrorTable(call.get(1), null));
            globals.set("__redis__err__handler", handler);
            if (profile.has(ScriptFeature.SERVER_API)) {
                globals.set("__server__err__handler", handler);
            }
        }
        lua.pcallResults(this::pcallResults);
        LuaTable stringMetatable = new LuaTable(0, 1);
        stringMetatable.set(INDEX, strings);
        lua.stringMetatable(stringMetatable);
        rejectMissingFields(globals);
        protect(stringMetatable);
        protect(globals);
        functionGlobals = forFunctions ? globals : null;
        if (forFunctions) {
            lua.globals().metatable(new LuaTable(0, 1));
            setGlobals(globals);
        }
    }

    /** Makes reading a missing field of {@code table} raise an error. */
    static void rejectMissingFields(LuaTable table) {
        LuaTable metatable = new LuaTable(0, 1);
        metatable.set(INDEX, (JavaFunction) LuaSandbox::onMissingField);
        table.metatable(metatable);
    }

    /** Replaces the globals of functions until {@link #restoreGlobals} is called. */
    void setGlobals(LuaTable replacement) {
        LuaTable globals = lua.globals();
        LuaTable metatable = Objects.requireNonNull(globals.metatable());
        metatable.readOnly(false);
        metatable.set(INDEX, replacement);
        protect(globals);
    }

    void restoreGlobals() {
        setGlobals(Objects.requireNonNull(functionGlobals));
    }

    /**
     * Builds the results of a failed {@code pcall}. An error table with an {@code err} text is replaced by that text.
     */
    private @Nullable Object[] pcallResults(@Nullable Object error) {
        if (!(error instanceof LuaTable table)) {
            return new Object[] {false, error};
        }
        Object text = lua.index(table, ErrorTables.ERR);
        return text instanceof LuaString || text instanceof Double
                ? new Object[] {false, text}
                : new Object[] {false, error, text};
    }

    private static void onMissingField(LuaCall call) {
        if (call.count() != 2) {
            throw call.error("Wrong number of arguments to luaProtectedTableError");
        }
        Object name = call.get(2);
        if (!(name instanceof LuaString) && !(name instanceof Double)) {
            throw call.error("Second argument to luaProtectedTableError must be a string or number");
        }
        throw call.error("Script attempted to access nonexistent global variable '" + call.string(2) + "'");
    }

    /** Returns the result of {@code tostring}. */
    LuaString text(Object value) {
        return (LuaString) Objects.requireNonNull(lua.callWhilePaused(toText, value)[0]);
    }

    /** Makes a table, its metatable and its nested tables read-only. */
    static void protect(LuaTable table) {
        if (table.isReadOnly()) {
            return;
        }
        table.readOnly(true);
        if (table.metatable() != null) {
            protect(table.metatable());
        }
        for (int slot = 0; slot < table.slots(); slot++) {
            if (table.valueAt(slot) instanceof LuaTable inner) {
                protect(inner);
            }
        }
    }

    /**
     * Logs an unexpected interpreter error and returns the message for the client. Only the script fails, because the
     * interpreter holds no node data.
     */
    static String logInternalError(NodeLog log, String script, RuntimeException error) {
        String problem = log.prefix() + "Internal error in the Lua interpreter while running ";
        SafeLog.log(LOG, Level.WARNING, problem, script, "", error);
        return "Script stopped by an internal error. Check server logs.";
    }

    /** Converts an uncaught error to an error table with its source position. */
    LuaTable toErrorTable(@Nullable Object value, LuaError.@Nullable SourcePosition position) {
        LuaTable table;
        if (value instanceof LuaTable thrown && !thrown.isReadOnly()) {
            table = thrown;
        } else {
            Object text = lua.call(toText, value)[0];
            table = ErrorTables.of(text instanceof LuaString string ? Bytes.text(string.bytes()) : "");
        }
        if (position != null) {
            table.set(ErrorTables.SOURCE, position.source());
            table.set(ErrorTables.LINE, (double) position.line());
        }
        return table;
    }
}
