package io.clusterjar.engine.scripting;

import io.clusterjar.engine.Engine;
import io.clusterjar.lua.Watch;
import io.clusterjar.lua.library.MathLibrary;
import io.clusterjar.protocol.Args;
import io.clusterjar.store.Libraries;
import io.clusterjar.store.LibraryHeader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's function registry. It compiles each library once, stores it in {@link Libraries} and indexes its functions.
 */
final class Functions {
    private final Engine engine;
    private final Libraries sources;
    private final MathLibrary math;
    private final Supplier<@Nullable Run> running;
    private final Watch watch;

    private @Nullable LibraryCompiler compiler;
    private final Map<String, FunctionLibrary> libraries = new LinkedHashMap<>();
    /** Keyed by lower-case name, because function names are case-insensitive. Never iterated. */
    private final Map<String, LibraryFunction> functions = new HashMap<>();

    private @Nullable LibraryFunction recent;
    private long generation;

    /**
     * Creates an empty registry.
     *
     * @param math holds the node's random state
     * @param running supplies the running script, or null
     * @param watch the interpreter hook for running functions
     */
    Functions(Engine engine, MathLibrary math, Supplier<@Nullable Run> running, Watch watch) {
        this.engine = engine;
        this.sources = engine.libraries();
        this.math = math;
        this.running = running;
        this.watch = watch;
        generation = sources.generation();
        sources.compiler(this::arrive);
    }

    private LibraryCompiler compiler() {
        LibraryCompiler made = compiler;
        if (made == null || running.get() != null) { // A paused function still occupies its Lua state.
            made = new LibraryCompiler(engine, new ScriptMachine(engine, math, running, true), watch);
            compiler = made;
        }
        return made;
    }


    /** Returns the function that an argument names, or null. */
    @Nullable
    LibraryFunction named(Args args, int word) {
        look();
        LibraryFunction last = recent;
        if (last == null || !args.is(word, last.key())) {
            last = functions.get(args.text(word).toLowerCase(Locale.ROOT));
            recent = last;
        }
        return last;
    }

    /** Returns the libraries in insertion order. */
    Collection<FunctionLibrary> libraries() {
        look();
        return Collections.unmodifiableCollection(libraries.values());
    }

    /** Rebuilds the index if the stored libraries have changed. */
    private void look() {
        if (generation == sources.generation()) {
            return;
        }
        libraries.clear();
        functions.clear();
        recent = null;
        for (Libraries.Library kept : sources.all()) {
            FunctionLibrary library = (FunctionLibrary) kept; // All libraries are compiled by this class.
            libraries.put(library.name(), library);
            addTo(functions, library);
        }
        generation = sources.generation();
    }

    private static void addTo(Map<String, LibraryFunction> functions, FunctionLibrary library) {
        for (LibraryFunction function : library.functions()) {
            functions.putIfAbsent(function.key(), function);
        }
    }


    /**
     * Compiles and stores a library, and returns its name.
     *
     * @param trusted true if it comes from the master or the AOF
     * @throws IllegalArgumentException with Redis' message if the library is rejected; nothing has changed
     */
    String load(byte[] source, boolean replaces, boolean trusted) {
        look();
        String name = LibraryHeader.of(source).name();
        if (!replaces && libraries.containsKey(name)) {
            throw new IllegalArgumentException("Library '" + name + "' already exists");
        }
        take(compile(source, functions, trusted));
        return name;
    }

    /**
     * Compiles a library from an RDB. The target is the live set of libraries, or a temporary one that may replace it.
     */
    private FunctionLibrary arrive(byte[] source, Libraries others) {
        Map<String, LibraryFunction> theirs = functions;
        if (others == sources) {
            look();
        } else {
            theirs = new HashMap<>();
            for (Libraries.Library other : others.all()) {
                addTo(theirs, (FunctionLibrary) other);
            }
        }
        return compile(source, theirs, true);
    }

    private FunctionLibrary compile(byte[] source, Map<String, LibraryFunction> others, boolean trusted) {
        FunctionLibrary library = compiler().compile(source, trusted);
        for (LibraryFunction function : library.functions()) {
            LibraryFunction other = others.get(function.key());
            if (other != null && !other.library().equals(library.name())) {
                throw exists(function);
            }
        }
        return library;
    }

    private static IllegalArgumentException exists(LibraryFunction function) {
        return new IllegalArgumentException("Function " + function.script().name() + " already exists");
    }

    /** Stores a compiled library that has no name conflicts. */
    private void take(FunctionLibrary library) {
        sources.put(library.name(), library);
    }

    /** Deletes a library. Returns true if it existed. */
    boolean delete(String name) {
        return sources.has(name) && sources.remove(name);
    }

    /** Deletes all libraries and discards their Lua state. */
    void flush() {
        sources.clear();
        compiler = null;
    }

    /** The policy of {@code FUNCTION RESTORE} for existing libraries. */
    enum Restoring {
        /** Deletes them. */
        FLUSH,
        /** Keeps them and fails on a name conflict. */
        APPEND,
        /** Replaces those with the same name. */
        REPLACE
    }

    /** The libraries of one {@code FUNCTION RESTORE}, which are installed atomically. */
    final class Arrival {
        private final Map<String, FunctionLibrary> coming = new LinkedHashMap<>();
        private final Map<String, LibraryFunction> comingFunctions = new LinkedHashMap<>();

        /**
         * Compiles a library.
         *
         * @throws IllegalArgumentException with Redis' message if it is rejected
         */
        void add(byte[] source) {
            String name = LibraryHeader.of(source).name();
            if (coming.containsKey(name)) {
                throw new IllegalArgumentException("Library '" + name + "' already exists");
            }
            FunctionLibrary library = compiler().compile(source, true);
            for (LibraryFunction function : library.functions()) {
                if (comingFunctions.containsKey(function.key())) {
                    throw exists(function);
                }
            }
            coming.put(name, library);
            library.functions().forEach(function -> comingFunctions.putIfAbsent(function.key(), function));
        }

        /**
         * Installs all libraries.
         *
         * @throws IllegalArgumentException with Redis' message on a name conflict
         */
        void end(Restoring how) {
            look();
            if (how == Restoring.FLUSH) {
                sources.clear();
            } else {
                check(how == Restoring.REPLACE);
            }
            List<FunctionLibrary> all = new ArrayList<>(coming.values());
            all.forEach(Functions.this::take);
        }

        private void check(boolean replaces) {
            for (String name : coming.keySet()) {
                if (!replaces && libraries.containsKey(name)) {
                    throw new IllegalArgumentException("Library " + name + " already exists");
                }
            }
            for (LibraryFunction function : comingFunctions.values()) {
                LibraryFunction other = functions.get(function.key());
                if (other != null && !coming.containsKey(other.library())) {
                    throw exists(function);
                }
            }
        }
    }
}
