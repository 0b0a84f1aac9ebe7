package io.clusterjar.agent.internal.loader;

import io.clusterjar.agent.internal.cache.ClassCache;
import io.clusterjar.agent.internal.rewrite.Hierarchy;
import io.clusterjar.agent.internal.rewrite.Origin;
import io.clusterjar.agent.internal.rewrite.Rewriter;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The rewritten classes of a test's class path, shared by the loaders of a pool. Thread-safe. */
final class ClassPath {
    /** A rewritten class. */
    record Definition(byte[] bytes, ClassFiles.Root root) {}

    private final ClassLoader source;
    private final Rules rules;
    private final ClassCache cache;
    private final ClassFiles files;
    private final Hierarchy hierarchy;
    private final Map<String, Definition> definitions = new ConcurrentHashMap<>();

    ClassPath(ClassLoader source, Rules rules, List<String> applicationPackages, ClassCache cache) {
        this.source = source;
        this.rules = rules;
        this.cache = cache;
        this.files = new ClassFiles(source, applicationPackages);
        this.hierarchy = new Hierarchy(files::read);
    }

    ClassLoader source() {
        return source;
    }

    Hierarchy hierarchy() {
        return hierarchy;
    }

    /** Returns true if the class with this internal name is in a library. */
    boolean isLibrary(String name) {
        ClassFiles.Entry file = files.find(name);
        return file != null && file.origin == Origin.LIBRARY;
    }

    /** Returns true if {@link #find} has returned the class with this internal name. */
    boolean hasFound(String name) {
        return definitions.containsKey(name);
    }

    /** Returns the rewritten class with this internal name, or null if the test's class loader must load it. */
    @Nullable
    Definition find(String name) {
        Definition definition = definitions.get(name);
        if (definition != null || name.startsWith("java/")) {
            return definition;
        }
        ClassFiles.Entry file = null;
        try {
            file = files.find(name);
            if (file == null || file.origin == Origin.JDK || file.origin == Origin.SHARED) {
                return null;
            }
            definition = new Definition(rewritten(name, file.root), file.root);
        } catch (RuntimeException e) {
            throw new LinkageError("clusterjar-agent cannot rewrite " + (file == null ? name : file.url) + ": " + e, e);
        }
        definitions.put(name, definition);
        return definition;
    }

    private byte[] rewritten(String name, ClassFiles.Root root) {
        ClassCache.Section section = cache.sectionOf(root.location());
        ClassCache.Entry cached = section.get(name);
        if (cached != null && cached.fingerprint() == files.fingerprint(cached.inputNames())) {
            return cached.bytes();
        }
        Set<String> used = new HashSet<>();
        Hierarchy recording = hierarchy.recordingTo(used);
        byte[] bytes = new Rewriter(rules, recording).rewrite(Objects.requireNonNull(recording.read(name)));
        List<String> inputs = List.copyOf(used);
        section.put(name, ClassCache.Entry.of(bytes, inputs, files.fingerprint(inputs)));
        return bytes;
    }
}
