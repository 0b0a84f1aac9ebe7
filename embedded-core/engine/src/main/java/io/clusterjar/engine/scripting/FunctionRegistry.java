package io.clusterjar.engine.scripting;

import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.store.LibraryHeader;
import io.clusterjar.engine.store.SiteLibrary;
import io.clusterjar.lua.ScriptSupervisor;
import io.clusterjar.lua.library.MathLibrary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node's function registry. It compiles each library once and stores it in {@link FunctionLibraries}. */
final class FunctionRegistry {
    private final NodeEnvironment env;
    private final CommandTable commands;
    private final NestedCalls nestedCalls;
    private final FunctionLibraries sources;
    private final MathLibrary math;
    private final Supplier<@Nullable ScriptRun> currentRun;
    private final ScriptSupervisor hook;

    private @Nullable LibraryCompiler compiler;
    /** The result of the last lookup, valid while the libraries have this {@link #generation}. */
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
        LibraryFunction last = recent;
        if (last == null || generation != sources.generation() || !args.is(argIndex, last.key())) {
            last = find(sources, args.text(argIndex).toLowerCase(Locale.ROOT));
            recent = last;
            generation = sources.generation();
        }
        return last;
    }

    private static @Nullable LibraryFunction find(FunctionLibraries libraries, String key) {
        return libraries.ownerOf(key) instanceof FunctionLibrary owner
                ? owner.byKey().get(key)
                : null;
    }

    /** Returns the libraries in insertion order. All of them were compiled by this class. */
    List<FunctionLibrary> libraries() {
        return sources.all().stream().map(FunctionLibrary.class::cast).toList();
    }

    /**
     * Compiles and stores a library, and returns its name.
     *
     * @param trusted true if it comes from the master or the AOF
     * @throws IllegalArgumentException with Redis' message if the library is rejected; nothing has changed
     */
    String load(byte[] source, boolean replace, boolean trusted) {
        String name = LibraryHeader.of(source).name();
        if (SiteLibrary.matches(source)) {
            if (!trusted) {
                throw new IllegalArgumentException("Library '" + name + "' is reserved");
            }
            sources.put(source);
            return name;
        } else if (!replace && sources.contains(name)) {
            throw new IllegalArgumentException("Library '" + name + "' already exists");
        }
        store(compile(source, sources, trusted));
        return name;
    }

    /**
     * Compiles a library from an RDB. The target is the live set of libraries, or a temporary one that may replace it.
     */
    FunctionLibraries.Library compileFromSnapshot(byte[] source, FunctionLibraries target) {
        return compile(source, target, true);
    }

    private FunctionLibrary compile(byte[] source, FunctionLibraries others, boolean trusted) {
        FunctionLibrary library = compiler().compile(source, trusted);
        for (LibraryFunction function : library.functions()) {
            LibraryFunction other = find(others, function.key());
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
        sources.clearClientLibraries();
        compiler = null;
        recent = null;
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
            if (SiteLibrary.matches(source)) {
                return; // a real server that has taken over a site includes it in its dump
            }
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
            if (policy == RestorePolicy.FLUSH) {
                sources.clearClientLibraries();
            } else {
                checkConflicts(policy == RestorePolicy.REPLACE);
            }
            List<FunctionLibrary> all = new ArrayList<>(staged.values());
            all.forEach(FunctionRegistry.this::store);
        }

        private void checkConflicts(boolean replace) {
            for (String name : staged.keySet()) {
                if (!replace && sources.contains(name)) {
                    throw new IllegalArgumentException("Library " + name + " already exists");
                }
            }
            for (LibraryFunction function : stagedFunctions.values()) {
                LibraryFunction other = find(sources, function.key());
                if (other != null && !staged.containsKey(other.library())) {
                    throw alreadyExists(function);
                }
            }
        }
    }
}
