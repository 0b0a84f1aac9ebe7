package io.clusterjar.agent.internal.install;

import io.clusterjar.agent.internal.cache.CacheDirectory;
import io.clusterjar.agent.internal.cache.ClassCache;
import io.clusterjar.agent.internal.rewrite.ClassFile;
import io.clusterjar.agent.internal.rewrite.Hierarchy;
import io.clusterjar.agent.internal.rewrite.Origin;
import io.clusterjar.agent.internal.rewrite.Rewriter;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the bodies of JDK methods. A trial on the JDK's class files comes first, so an unknown JDK is left
 * untouched. The affected classes are then loaded and retransformed together, and no later class load runs the
 * rewriter. The transformer stays registered, because another agent may retransform the same classes. A trial that
 * has succeeded is not repeated for the same agent and JDK.
 */
final class JdkPatcher implements ClassFileTransformer {
    private static final String AFFECTED_FILE = "jdk.affected";

    private final Instrumentation instrumentation;
    private final Rules rules;
    private final JdkClasses jdk = new JdkClasses();
    private final Hierarchy hierarchy = new Hierarchy(jdk::read);
    private final Rewriter rewriter;
    private final CacheDirectory directory;
    private final ClassCache cache;
    private final ClassCache.Section cached;
    private volatile Set<Class<?>> patched = Set.of();
    private volatile @Nullable Throwable failure;

    JdkPatcher(Instrumentation instrumentation, Rules rules, CacheDirectory directory) {
        this.instrumentation = instrumentation;
        this.rules = rules;
        this.directory = directory;
        this.cache = new ClassCache(directory);
        this.cached = cache.sectionOf("jrt:/");
        this.rewriter = new Rewriter(rules, hierarchy);
    }

    Rules rules() {
        return rules;
    }

    /** Returns the exception of a failed transformation, which the JVM itself ignores. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    void install() {
        List<String> names = directory.readLines(AFFECTED_FILE);
        if (names.isEmpty()) {
            names = trial();
            directory.writeLines(AFFECTED_FILE, names);
        }
        Set<Class<?>> affected = new LinkedHashSet<>();
        for (String name : names) {
            affected.add(load(name));
        }
        Bridge.define(rules.hooks());
        patched = affected;
        instrumentation.addTransformer(this, true);
        try {
            instrumentation.retransformClasses(affected.toArray(new Class<?>[0]));
        } catch (UnmodifiableClassException e) {
            throw new IllegalStateException("The JVM does not allow changes to its classes", e);
        }
        cache.save();
    }

    /** Returns the names of the classes that the rules change, and throws if the JDK lacks what a rule needs. */
    private List<String> trial() {
        Set<String> packages = new TreeSet<>();
        rules.jdkPatterns().forEach(pattern -> packages.addAll(jdk.packagesOf(pattern)));
        List<String> affected = new ArrayList<>();
        for (String packageName : packages) {
            for (String name : jdk.classesIn(packageName)) {
                if (rules.coversJdkClass(name)) {
                    ClassFile file = Objects.requireNonNull(jdk.read(name));
                    if (!Arrays.equals(rewriter.rewrite(file), file.bytes())) {
                        affected.add(name);
                    }
                }
            }
        }
        List<String> missing = rules.missingInJdk(hierarchy);
        if (!missing.isEmpty()) {
            throw new IllegalStateException("This JDK does not have " + String.join("; ", missing));
        }
        return affected;
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Cannot load the JDK class " + name, e);
        }
    }

    @Override
    public byte @Nullable [] transform(
            Module module,
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            ProtectionDomain domain,
            byte[] bytes) {
        if (redefined == null || !patched.contains(redefined)) {
            return null;
        }
        try {
            // Another agent may have changed the class. The JVM passes its methods in an order that varies.
            byte[] sorted = bytes.clone();
            Arrays.sort(sorted);
            long content = ClassCache.Entry.content(sorted);
            ClassCache.Entry entry = cached.get(redefined.getName());
            if (entry == null || entry.fingerprint() != content) {
                entry = ClassCache.Entry.of(rewriter.rewrite(new ClassFile(bytes, Origin.JDK)), List.of(), content);
                cached.put(redefined.getName(), entry);
            }
            return entry.bytes();
        } catch (RuntimeException | Error e) {
            failure = new IllegalStateException("Cannot rewrite " + name, e);
            return null;
        }
    }
}
