package io.clusterjar.engine.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The function libraries of a node. Like keys, they are saved, loaded and replicated, and a full resynchronisation
 * replaces them. {@code FLUSHALL} keeps them. The scripting engine compiles each source into a {@link Library} before
 * it is stored, and detects changes through {@link #generation}.
 */
public final class FunctionLibraries {
    /** The overhead that Redis accounts per library and per function. */
    private static final int LIBRARY_BYTES = 112;

    private static final int FUNCTION_BYTES = 56;

    /** A stored library, including any compiled state. */
    public interface Library {
        byte[] source();

        int functionCount();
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
    }

    private final Map<String, Library> libraries = new LinkedHashMap<>();
    /** Null if sources are stored without compiling them. */
    private @Nullable Compiler compiler;

    private long generation;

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
        String name = LibraryHeader.of(source).name();
        put(name, compiler == null ? new UncompiledLibrary(source) : compiler.compile(source, this));
    }

    /** Adds a compiled library, replacing any of the same name. */
    public void put(String name, Library library) {
        libraries.put(name, library);
        generation++;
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
        libraries.putAll(other.libraries);
    }

    /** Removes a library. Returns true if it existed. */
    public boolean remove(String name) {
        generation++;
        return libraries.remove(name) != null;
    }

    public void clear() {
        libraries.clear();
        generation++;
    }

    /** Returns all libraries in insertion order. */
    public Collection<Library> all() {
        return Collections.unmodifiableCollection(libraries.values());
    }

    /** Returns all sources in insertion order. */
    public List<byte[]> sources() {
        List<byte[]> sources = new ArrayList<>();
        for (Library library : libraries.values()) {
            sources.add(library.source());
        }
        return sources;
    }

    public int count() {
        return libraries.size();
    }

    public int functionCount() {
        return libraries.values().stream().mapToInt(Library::functionCount).sum();
    }

    /** Returns the memory use as Redis accounts it. */
    public long sizeBytes() {
        long bytes = (long) functionCount() * FUNCTION_BYTES;
        for (Library library : libraries.values()) {
            bytes += library.source().length + LIBRARY_BYTES;
        }
        return bytes;
    }

    /** Returns a counter that changes with every modification. */
    public long generation() {
        return generation;
    }
}
