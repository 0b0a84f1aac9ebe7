package io.clusterjar.engine.scripting;

import io.clusterjar.lua.value.LuaString;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A function that a library has registered.
 *
 * @param sandbox the Lua state that it runs in
 * @param key the lower-case name, used for lookups
 * @param library the library's name
 */
record LibraryFunction(
        CompiledScript script,
        LuaSandbox sandbox,
        String key,
        String library,
        @Nullable LuaString description) {
    static LibraryFunction of(
            CompiledScript script, LuaSandbox sandbox, String library, @Nullable LuaString description) {
        return new LibraryFunction(script, sandbox, script.name().toLowerCase(Locale.ROOT), library, description);
    }
}
