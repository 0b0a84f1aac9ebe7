package io.clusterjar.engine.scripting;

import io.clusterjar.lua.value.LuaString;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A function that a library has registered.
 *
 * @param machine the Lua state that it runs in
 * @param key the lower-case name, used for lookups
 * @param library the library's name
 */
record LibraryFunction(
        Script script,
        ScriptMachine machine,
        String key,
        String library,
        @Nullable LuaString description) {
    static LibraryFunction of(Script script, ScriptMachine machine, String library, @Nullable LuaString description) {
        return new LibraryFunction(script, machine, script.name().toLowerCase(Locale.ROOT), library, description);
    }
}
