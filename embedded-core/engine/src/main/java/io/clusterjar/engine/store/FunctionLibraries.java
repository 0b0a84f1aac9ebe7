package io.clusterjar.engine.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The function libraries of a node. Like keys, they are saved, loaded and replicated, and a full resynchronisation
 * replaces them. {@code FLUSHALL} keeps them. The scripting engine compiles each source into a {@link Library} before
 * it is stored, and detects changes through {@link #generation}. The cost of adding or removing a library does not
 * depend on the number of other libraries.
 */
public final class FunctionLibraries {
    /** The overhead that Redis accounts per library and per function. */
    private static final int LIBRARY_BYTES = 112;

    private static final int FUNCTION_BYTES = 56;

    /** A stored library, including any compiled state. */
    public interface Library {
        byte[] source();

        /** Returns the number of functions, including those whose names differ only in case. */
        int functionCount();

        /** Returns the lower-case names of the functions. */
        Collection<String> functionKeys();
    }

    /** Compiles library sources. */
    public interface Compiler {
        /**
         * Compiles a library that will be added to {@code others}, replacing any of the same name.
         *
         * @throws IllegalArgumentException with Redis' error message if the library is invalid
         */
        Library compile(byte[] source, FunctionLibraries others);
    }

    /** An uncompiled library, used while no compiler is set. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    private record UncompiledLibrary(byte[] source) implements Library {
        @Override
        public int functionCount() {
            return 0;
        }

        @Override
        public Collection<String> functionKeys() {
            return List.of();
        }
    }

    private final Map<String, Library> libraries = new LinkedHashMap<>();
    /** The name of each function's library, by lower-case function name. Never iterated. */
    private final Map<String, String> owners = new HashMap<>();
    /** Null if sources are stored without compiling them. */
    private @Nullable Compiler compiler;

    /** The {@link SiteLibrary}, which only snapshots include. */
    private byte @Nullable [] siteLibrary;

    private long generation;
    private int functionCount;
    private long sizeBytes;

    /** Sets the compiler for all sources that are added from now on. */
    public void setCompiler(Compiler newCompiler) {
        compiler = newCompiler;
    }

    /**
     * Compiles and adds a library, replacing any of the same name.
     *
     * @throws IllegalArgumentException if the first line is not of the form {@code #!lua name=mylib}, or compilation
     *     fails
     */
    public void put(byte[] source) {
        if (SiteLibrary.matches(source)) {
            siteLibrary = source;
            return;
        }
        String name = LibraryHeader.of(source).name();
        put(name, compiler == null ? new UncompiledLibrary(source) : compiler.compile(source, this));
    }

    /** Adds a compiled library, replacing any of the same name. */
    public void put(String name, Library library) {
        forget(name, libraries.put(name, library));
        for (String key : library.functionKeys()) {
            owners.put(key, name);
        }
        functionCount += library.functionCount();
        sizeBytes += sizeBytes(library);
    }

    /** Updates the index and the totals after a library, if any, was replaced or removed. */
    private void forget(String name, @Nullable Library old) {
        generation++;
        if (old != null) {
            for (String key : old.functionKeys()) {
                owners.remove(key, name); // FUNCTION RESTORE may already have moved it to another library
            }
            functionCount -= old.functionCount();
            sizeBytes -= sizeBytes(old);
        }
    }

    /** Returns the library that has a function of this lower-case name, or null. */
    public @Nullable Library ownerOf(String functionKey) {
        String name = owners.get(functionKey);
        return name == null ? null : libraries.get(name);
    }

    public boolean contains(String name) {
        return libraries.containsKey(name);
    }

    /** Returns an empty instance with the same compiler. */
    public FunctionLibraries emptyCopy() {
        FunctionLibraries other = new FunctionLibraries();
        other.compiler = compiler;
        return other;
    }

    /** Replaces all libraries with those of {@code other}. */
    public void replaceWith(FunctionLibraries other) {
        clear();
        other.libraries.forEach(this::put);
        siteLibrary = other.siteLibrary;
    }

    /** Removes a library. Returns true if it existed. */
    public boolean remove(String name) {
        Library old = libraries.remove(name);
        forget(name, old);
        return old != null;
    }

    public void clear() {
        clearClientLibraries();
        siteLibrary = null;
    }

    /** Removes all libraries but the {@link SiteLibrary}. */
    public void clearClientLibraries() {
        libraries.clear();
        owners.clear();
        functionCount = 0;
        sizeBytes = 0;
        generation++;
    }

    /** Returns all libraries in insertion order. */
    public Collection<Library> all() {
        return Collections.unmodifiableCollection(libraries.values());
    }

    public byte @Nullable [] siteLibrary() {
        return siteLibrary;
    }

    /** Returns the sources that a snapshot of this node stores. */
    public List<byte[]> sources() {
        List<byte[]> sources = clientSources();
        if (siteLibrary != null) {
            sources.add(siteLibrary);
        }
        return sources;
    }

    /** Returns the sources that clients have loaded, in insertion order. */
    public List<byte[]> clientSources() {
        List<byte[]> sources = new ArrayList<>();
        for (Library library : libraries.values()) {
            sources.add(library.source());
        }
        return sources;
    }

    public int count() {
        return libraries.size();
    }

    public List<String> names() {
        return List.copyOf(libraries.keySet());
    }

    public int functionCount() {
        return functionCount;
    }

    /** Returns the memory use as Redis accounts it. */
    public long sizeBytes() {
        return sizeBytes;
    }

    private static long sizeBytes(Library library) {
        return (long) library.functionCount() * FUNCTION_BYTES + library.source().length + LIBRARY_BYTES;
    }

    /** Returns a counter that changes with every modification. */
    public long generation() {
        return generation;
    }
}
