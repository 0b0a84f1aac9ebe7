package io.clusterjar.engine.scripting;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import io.clusterjar.engine.Engine;
import io.clusterjar.lua.Lua;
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

/** A machine for scripts with what Redis lets them see, none of which they can change. */
final class ScriptMachine {
    private static final Logger LOG = LazyLogger.of(ScriptMachine.class);
    private static final LuaString INDEX = LuaString.of("__index");

    final Lua lua = new Lua();
    private final LuaFunction toText;
    /** What functions see through globals of their own, which are empty; null in a machine for scripts. */
    private final @Nullable LuaTable behind;

    /**
     * A machine for the scripts of one node, or for its functions.
     *
     * @param math has the node's chance, which outlives the machine
     * @param running the script that runs, or null
     */
    ScriptMachine(Engine engine, MathLibrary math, Supplier<@Nullable Run> running, boolean forFunctions) {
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
        globals.set("cjson", JsonLibrary.open());
        globals.set("cmsgpack", MessagePackLibrary.open());
        globals.set("struct", StructLibrary.open());
        globals.set("bit", BitLibrary.open());
        globals.set("redis", new RedisLibrary(engine, running).open(forFunctions));
        if (!forFunctions) {
            globals.set("__redis__err__handler", (JavaFunction) call -> call.returns(handled(call.get(1), null)));
        }
        lua.caught(this::caught);
        LuaTable ofStrings = new LuaTable(0, 1);
        ofStrings.set(INDEX, strings);
        lua.stringMetatable(ofStrings);
        knowsItsNames(globals);
        protect(ofStrings);
        protect(globals);
        behind = forFunctions ? globals : null;
        if (forFunctions) {
            lua.globals().metatable(new LuaTable(0, 1));
            show(globals);
        }
    }

    /** Lets whoever asks {@code table} for what is not there hear an error. */
    static void knowsItsNames(LuaTable table) {
        LuaTable metatable = new LuaTable(0, 1);
        metatable.set(INDEX, (JavaFunction) ScriptMachine::missing);
        table.metatable(metatable);
    }

    /** Lets functions see {@code others} instead of their globals until {@link #showGlobals}. */
    void show(LuaTable others) {
        LuaTable globals = lua.globals();
        LuaTable metatable = Objects.requireNonNull(globals.metatable());
        metatable.readOnly(false);
        metatable.set(INDEX, others);
        protect(globals);
    }

    /** Lets functions see their globals. */
    void showGlobals() {
        show(Objects.requireNonNull(behind));
    }

    /** {@code pcall} gives the text of an error that is a table with one; of another table it gives that, too. */
    private @Nullable Object[] caught(@Nullable Object error) {
        if (!(error instanceof LuaTable table)) {
            return new Object[] {false, error};
        }
        Object text = lua.index(table, RedisError.ERR);
        return text instanceof LuaString || text instanceof Double
                ? new Object[] {false, text}
                : new Object[] {false, error, text};
    }

    private static void missing(LuaCall call) {
        if (call.count() != 2) {
            throw call.error("Wrong number of arguments to luaProtectedTableError");
        }
        Object name = call.get(2);
        if (!(name instanceof LuaString) && !(name instanceof Double)) {
            throw call.error("Second argument to luaProtectedTableError must be a string or number");
        }
        throw call.error("Script attempted to access nonexistent global variable '" + call.string(2) + "'");
    }

    /** What {@code tostring} gives for a value. */
    LuaString text(Object value) {
        return (LuaString) Objects.requireNonNull(lua.callWhilePaused(toText, value)[0]);
    }

    /** Makes a table and all that belongs to it unchangeable. */
    static void protect(LuaTable table) {
        if (table.isReadOnly()) {
            return;
        }
        table.readOnly(true);
        if (table.metatable() != null) {
            protect(table.metatable());
        }
        for (int place = 0; place < table.places(); place++) {
            if (table.valueAt(place) instanceof LuaTable inner) {
                protect(inner);
            }
        }
    }

    /**
     * The machine has met an error that it does not know. That costs the script, and nobody else, for a machine holds
     * nothing of the node's data. It stands in the log; gives what the client is told.
     */
    static String failed(Engine engine, String script, RuntimeException error) {
        String problem = engine.log().prefix() + "Internal error in the Lua interpreter while running ";
        Warnings.log(LOG, Level.WARNING, problem, script, "", error);
        return "Script stopped by an internal error. Check server logs.";
    }

    /** What an error that ends a script becomes: a table that says where it happened. */
    LuaTable handled(@Nullable Object value, LuaError.@Nullable Place place) {
        LuaTable table;
        if (value instanceof LuaTable own && !own.isReadOnly()) {
            table = own;
        } else {
            Object text = lua.call(toText, value)[0];
            table = RedisError.of(text instanceof LuaString string ? Bytes.text(string.bytes()) : "");
        }
        if (place != null) {
            table.set(RedisError.SOURCE, place.source());
            table.set(RedisError.LINE, (double) place.line());
        }
        return table;
    }
}
