package io.clusterjar.engine.scripting;

import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.store.LibraryHeader;
import io.clusterjar.lua.ScriptSupervisor;
import io.clusterjar.lua.library.MathLibrary;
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
 * A node's function registry. It compiles each library once, stores it in {@link FunctionLibraries} and indexes its
 * functions.
 */
final class FunctionRegistry {
    private final NodeEnvironment env;
    private final CommandTable commands;
    private final NestedCalls nestedCalls;
    private final FunctionLibraries sources;
    private final MathLibrary math;
    private final Supplier<@Nullable ScriptRun> currentRun;
    private final ScriptSupervisor hook;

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
     * @param currentRun supplies the running script, or null
     * @param hook the interpreter hook for running functions
     */
    FunctionRegistry(
            NodeEnvironment env,
            Dataset dataset,
            CommandTable commands,
            NestedCalls nestedCalls,
            MathLibrary math,
            Supplier<@Nullable ScriptRun> currentRun,
            ScriptSupervisor hook) {
        this.env = env;
        this.commands = commands;
        this.nestedCalls = nestedCalls;
        this.sources = dataset.libraries();
        this.math = math;
        this.currentRun = currentRun;
        this.hook = hook;
        generation = sources.generation();
    }

    private LibraryCompiler compiler() {
        LibraryCompiler current = compiler;
        if (current == null || currentRun.get() != null) { // A paused function still occupies its Lua state.
            current =
                    new LibraryCompiler(env, new LuaSandbox(env, commands, nestedCalls, math, currentRun, true), hook);
            compiler = current;
        }
        return current;
    }

    /** Returns the function that an argument names, or null. */
    @Nullable
    LibraryFunction find(Args args, int argIndex) {
        refresh();
        LibraryFunction last = recent;
        if (last == null || !args.is(argIndex, last.key())) {
            last = functions.get(args.text(argIndex).toLowerCase(Locale.ROOT));
            recent = last;
        }
        return last;
    }

    /** Returns the libraries in insertion order. */
    Collection<FunctionLibrary> libraries() {
        refresh();
        return Collections.unmodifiableCollection(libraries.values());
    }

    /** Rebuilds the index if the stored libraries have changed. */
    private void refresh() {
        if (generation == sources.generation()) {
            return;
        }
        libraries.clear();
        functions.clear();
        recent = null;
        for (FunctionLibraries.Library stored : sources.all()) {
            FunctionLibrary library = (FunctionLibrary) stored; // All libraries are compiled by this class.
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
    String load(byte[] source, boolean replace, boolean trusted) {
        refresh();
        String name = LibraryHeader.of(source).name();
        if (!replace && libraries.containsKey(name)) {
            throw new IllegalArgumentException("Library '" + name + "' already exists");
        }
        store(compile(source, functions, trusted));
        return name;
    }

    /**
     * Compiles a library from an RDB. The target is the live set of libraries, or a temporary one that may replace it.
     */
    FunctionLibraries.Library compileFromSnapshot(byte[] source, FunctionLibraries target) {
        Map<String, LibraryFunction> index = functions;
        if (target == sources) {
            refresh();
        } else {
            index = new HashMap<>();
            for (FunctionLibraries.Library other : target.all()) {
                addTo(index, (FunctionLibrary) other);
            }
        }
        return compile(source, index, true);
    }

    private FunctionLibrary compile(byte[] source, Map<String, LibraryFunction> others, boolean trusted) {
        FunctionLibrary library = compiler().compile(source, trusted);
        for (LibraryFunction function : library.functions()) {
            LibraryFunction other = others.get(function.key());
            if (other != null && !other.library().equals(library.name())) {
                throw alreadyExists(function);
            }
        }
        return library;
    }

    private static IllegalArgumentException alreadyExists(LibraryFunction function) {
        return new IllegalArgumentException("Function " + function.script().name() + " already exists");
    }

    /** Stores a compiled library that has no name conflicts. */
    private void store(FunctionLibrary library) {
        sources.put(library.name(), library);
    }

    /** Deletes a library. Returns true if it existed. */
    boolean delete(String name) {
        return sources.contains(name) && sources.remove(name);
    }

    /** Deletes all libraries and discards their Lua state. */
    void flush() {
        sources.clear();
        compiler = null;
    }

    /** The policy of {@code FUNCTION RESTORE} for existing libraries. */
    enum RestorePolicy {
        /** Deletes them. */
        FLUSH,
        /** Keeps them and fails on a name conflict. */
        APPEND,
        /** Replaces those with the same name. */
        REPLACE
    }

    /** The libraries of one {@code FUNCTION RESTORE}, which are installed atomically. */
    final class RestoreBatch {
        private final Map<String, FunctionLibrary> staged = new LinkedHashMap<>();
        private final Map<String, LibraryFunction> stagedFunctions = new LinkedHashMap<>();

        /**
         * Compiles a library.
         *
         * @throws IllegalArgumentException with Redis' message if it is rejected
         */
        void add(byte[] source) {
            String name = LibraryHeader.of(source).name();
            if (staged.containsKey(name)) {
                throw new IllegalArgumentException("Library '" + name + "' already exists");
            }
            FunctionLibrary library = compiler().compile(source, true);
            for (LibraryFunction function : library.functions()) {
                if (stagedFunctions.containsKey(function.key())) {
                    throw alreadyExists(function);
                }
            }
            staged.put(name, library);
            library.functions().forEach(function -> stagedFunctions.putIfAbsent(function.key(), function));
        }

        /**
         * Installs all libraries.
         *
         * @throws IllegalArgumentException with Redis' message on a name conflict
         */
        void commit(RestorePolicy policy) {
            refresh();
            if (policy == RestorePolicy.FLUSH) {
                sources.clear();
            } else {
                checkConflicts(policy == RestorePolicy.REPLACE);
            }
            List<FunctionLibrary> all = new ArrayList<>(staged.values());
            all.forEach(FunctionRegistry.this::store);
        }

        private void checkConflicts(boolean replace) {
            for (String name : staged.keySet()) {
                if (!replace && libraries.containsKey(name)) {
                    throw new IllegalArgumentException("Library " + name + " already exists");
                }
            }
            for (LibraryFunction function : stagedFunctions.values()) {
                LibraryFunction other = functions.get(function.key());
                if (other != null && !staged.containsKey(other.library())) {
                    throw alreadyExists(function);
                }
            }
        }
    }
}
