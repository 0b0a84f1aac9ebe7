package io.clusterjar.agent.internal.rewrite;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about classes from their bytes, without loading them. Takes internal names. Thread-safe, except for
 * the views of {@link #recordingTo}.
 */
public final class Hierarchy {
    /** A derived value, and the classes from which it follows. */
    private record Fact(@Nullable Object value, List<String> inputs) {}

    private final Function<String, @Nullable ClassFile> files;
    private final Map<String, Optional<ClassInfo>> known;
    private final Map<Class<?>, Map<String, Fact>> facts;
    private final @Nullable Set<String> inputs;

    /** Creates a hierarchy over a function that returns null for a missing class. */
    public Hierarchy(Function<String, @Nullable ClassFile> files) {
        this.files = files;
        this.known = new ConcurrentHashMap<>();
        this.facts = new ConcurrentHashMap<>();
        this.inputs = null;
    }

    private Hierarchy(Hierarchy shared, Set<String> inputs) {
        this.files = shared.files;
        this.known = shared.known;
        this.facts = shared.facts;
        this.inputs = inputs;
    }

    /** Returns a view that adds to a set every class on which its answers depend, including the missing ones. */
    public Hierarchy recordingTo(Set<String> inputs) {
        return new Hierarchy(this, inputs);
    }

    private void use(String name) {
        if (inputs != null) {
            inputs.add(name);
        }
    }

    /** Returns the declarations of a class, or null for an array or a class without a class file. */
    public @Nullable ClassInfo find(@Nullable String name) {
        if (name == null || name.startsWith("[")) {
            return null;
        }
        use(name);
        Optional<ClassInfo> info = known.get(name);
        if (info == null) {
            info = Optional.ofNullable(files.apply(name)).map(ClassInfo::read);
            known.put(name, info);
        }
        return info.orElse(null);
    }

    /**
     * Returns the value of this type for a class, and derives it on first use.
     *
     * @param derive must ask only the hierarchy that it receives
     */
    public <T> @Nullable T fact(Class<T> type, String name, Function<Hierarchy, @Nullable T> derive) {
        Map<String, Fact> byName = facts.computeIfAbsent(type, _ -> new ConcurrentHashMap<>());
        Fact fact = byName.get(name);
        if (fact == null) {
            Set<String> used = new HashSet<>();
            fact = new Fact(derive.apply(recordingTo(used)), List.copyOf(used));
            byName.put(name, fact);
        }
        if (inputs != null) {
            inputs.addAll(fact.inputs());
        }
        return type.cast(fact.value());
    }

    /** Reads the file of a class again. */
    public @Nullable ClassFile read(String name) {
        use(name);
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
