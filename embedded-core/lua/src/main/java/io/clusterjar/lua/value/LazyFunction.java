package io.clusterjar.lua.value;

import org.jspecify.annotations.Nullable;

/** A library function that is created on its first call. The libraries have over a hundred, and a script uses few. */
public final class LazyFunction implements JavaFunction {
    /** Creates the functions of a library. */
    public interface Library {
        JavaFunction function(String name);
    }

    private final Library library;
    private final String name;
    private @Nullable JavaFunction delegate;

    public LazyFunction(Library library, String name) {
        this.library = library;
        this.name = name;
    }

    /**
     * Adds functions to a library table in the given order.
     *
     * @param names space-separated function names
     */
    public static void add(LuaTable table, Library library, String names) {
        for (String name : names.split(" ")) {
            table.set(name, new LazyFunction(library, name));
        }
    }

    @Override
    public void call(LuaCall call) {
        JavaFunction function = delegate;
        if (function == null) {
            function = library.function(name);
            delegate = function;
        }
        function.call(call);
    }
}
