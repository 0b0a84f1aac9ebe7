package io.clusterjar.agent.internal.rewrite;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers questions about classes from their bytes, without loading them. Takes internal names. Thread-safe. */
public final class Hierarchy {
    private final Function<String, @Nullable ClassFile> files;
    private final Map<String, Optional<ClassInfo>> known = new ConcurrentHashMap<>();
    private final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();

    /** Creates a hierarchy over a function that returns null for a missing class. */
    public Hierarchy(Function<String, @Nullable ClassFile> files) {
        this.files = files;
    }

    /** Returns the declarations of a class, or null for an array or a class without a class file. */
    public @Nullable ClassInfo find(@Nullable String name) {
        if (name == null || name.startsWith("[")) {
            return null;
        }
        Optional<ClassInfo> info = known.get(name);
        if (info == null) {
            info = Optional.ofNullable(files.apply(name)).map(ClassInfo::read);
            known.put(name, info);
        }
        return info.orElse(null);
    }

    /** Returns the one object of this type that caches facts about these classes, creating it on first use. */
    public <T> T attachment(Class<T> type, Function<Hierarchy, T> factory) {
        return type.cast(attachments.computeIfAbsent(type, _ -> factory.apply(this)));
    }

    /** Reads the file of a class again. */
    public @Nullable ClassFile read(String name) {
        return files.apply(name);
    }

    /** Returns true if a class is, extends or implements another. */
    public boolean isSubtype(@Nullable String name, String ancestor) {
        if (ancestor.equals(name) || ancestor.equals("java/lang/Object")) {
            return true;
        }
        ClassInfo info = find(name);
        if (info == null) {
            return false;
        }
        for (String implemented : info.interfaces()) {
            if (isSubtype(implemented, ancestor)) {
                return true;
            }
        }
        return isSubtype(info.superName(), ancestor);
    }

    /** Returns the class or nearest superclass that declares a method such as {@code hashCode()I}, or null. */
    public @Nullable ClassInfo declarerOfMethod(@Nullable String owner, String signature) {
        ClassInfo info = find(owner);
        while (info != null && !info.methods().containsKey(signature)) {
            info = find(info.superName());
        }
        return info;
    }

    /** Returns true if a class or interface declares or inherits a method such as {@code hashCode()I}. */
    boolean hasMethod(@Nullable String owner, String signature) {
        ClassInfo info = find(owner);
        return info != null
                && (info.methods().containsKey(signature)
                        || hasMethod(info.superName(), signature)
                        || info.interfaces().stream().anyMatch(parent -> hasMethod(parent, signature)));
    }

    /** Returns the class or interface that declares a field, in the JVM's order of resolution, or null. */
    public @Nullable ClassInfo declarerOfField(@Nullable String owner, String field) {
        ClassInfo info = find(owner);
        if (info == null || info.fields().containsKey(field)) {
            return info;
        }
        for (String implemented : info.interfaces()) {
            ClassInfo declarer = declarerOfField(implemented, field);
            if (declarer != null) {
                return declarer;
            }
        }
        return declarerOfField(info.superName(), field);
    }
}
