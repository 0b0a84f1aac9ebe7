package io.clusterjar.lua.value;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A library function that is created on its first call. Linking a lambda takes about half a millisecond; the libraries
 * have more than a hundred, and a script uses few.
 */
public final class LazyFunction implements JavaFunction {
    private final Function<String, JavaFunction> library;
    private final String name;
    private @Nullable JavaFunction delegate;

    private LazyFunction(Function<String, JavaFunction> library, String name) {
        this.library = library;
        this.name = name;
    }

    /**
     * Adds functions to a library table in the given order.
     *
     * @param library creates the function for a name
     * @param names space-separated function names
     */
    public static void add(LuaTable table, Function<String, JavaFunction> library, String names) {
        for (String name : names.split(" ")) {
            table.set(name, new LazyFunction(library, name));
        }
    }

    @Override
    public void call(LuaCall call) {
        JavaFunction function = delegate;
        if (function == null) {
            function = library.apply(name);
            delegate = function;
        }
        function.call(call);
    }
}
