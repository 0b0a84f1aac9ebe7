package io.clusterjar.agent.internal.rewrite;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.objectweb.asm.ClassVisitor;

/**
 * The table of everything that the agent rewrites. It is filled once, on one thread, and only read afterwards.
 *
 * <p>Methods are written as {@code java/lang/Thread.join(J)V}. A hook is a public static method of a public class, and
 * the overload that fits is chosen. It may declare {@code Object} in place of any reference type. A hook that a JDK
 * class calls may name only types of the boot loader. Every hook is also called on threads outside a simulation, where
 * it must preserve the original behaviour.
 */
public final class Rules {
    /** Creates a visitor for one class. */
    @FunctionalInterface
    public interface VisitorFactory {
        /** Returns a visitor that delegates to {@code next}, or {@code next} itself to leave the class alone. */
        ClassVisitor create(ClassVisitor next, ClassContext context);
    }

    record JdkVisitor(JdkScope scope, VisitorFactory factory, AtomicBoolean matched) {}

    final Map<String, List<Redirect>> redirectsByName = new LinkedHashMap<>();
    final Map<String, List<Patch>> patchesByOwner = new LinkedHashMap<>();
    final List<VisitorFactory> applicationVisitors = new ArrayList<>();
    final List<JdkVisitor> jdkVisitors = new ArrayList<>();
    private final Map<String, Hook> hooks = new HashMap<>();

    /**
     * Replaces the application's calls of a method with calls of a hook, which takes the receiver, if any, and the
     * arguments. This includes method references, reflection, and calls through a subclass that does not override the
     * method. A {@code super} call is replaced only if the method is final. For a constructor ({@code <init>}), the
     * hook returns the new object, and the {@code super(..)} calls of subclasses remain.
     */
    public Redirect redirect(String method, Class<?> hookClass, String hook) {
        Redirect redirect = new Redirect(Member.parse(method), overloads(hookClass, hook));
        redirectsByName
                .computeIfAbsent(redirect.target.name(), _ -> new ArrayList<>())
                .add(redirect);
        return redirect;
    }

    /**
     * Calls a void hook at the start of a JDK or library method. The hook takes the receiver and the arguments, or
     * only the first few of them. In a constructor, it does not take the receiver.
     */
    public Patch onEntry(String method, Class<?> hookClass, String hook) {
        return patch(method, Patch.Kind.ON_ENTRY, overloads(hookClass, hook), List.of());
    }

    /** Calls a void hook before each normal return. It takes the receiver, also in a constructor, and arguments. */
    public Patch onReturn(String method, Class<?> hookClass, String hook) {
        return patch(method, Patch.Kind.ON_RETURN, overloads(hookClass, hook), List.of());
    }

    /** Makes a void method return at once if a hook returns true. The parameters are as for {@link #onEntry}. */
    public Patch skipIf(String method, Class<?> hookClass, String condition) {
        if (!method.endsWith(")V")) {
            throw new IllegalArgumentException("method=" + method + " must be void; use replaceIf");
        }
        return patch(method, Patch.Kind.RETURN_IF, overloads(hookClass, condition), List.of());
    }

    /** Runs the hook {@code replacement} instead of a method's body if the hook {@code condition} returns true. */
    public Patch replaceIf(String method, Class<?> hookClass, String condition, String replacement) {
        return patch(method, Patch.Kind.RETURN_IF, overloads(hookClass, condition), overloads(hookClass, replacement));
    }

    /**
     * Adds a visitor for application and library classes. Visitors see a class in the order of registration, before
     * calls are redirected. They receive compressed frames and must emit their own. Maximum sizes are computed.
     */
    public void visitApplication(VisitorFactory factory) {
        applicationVisitors.add(factory);
    }

    /** Adds a visitor for particular classes of a library. It must change each class for which it is created. */
    public void visitLibrary(VisitorFactory factory) {
        applicationVisitors.add((next, context) -> {
            ClassVisitor visitor = factory.create(next, context);
            if (!visitor.equals(next) && !Rewriter.changes(factory, context)) {
                throw unsupportedLibrary("the code that a visitor changes in " + context.name());
            }
            return visitor;
        });
    }

    static IllegalStateException unsupportedLibrary(String missing) {
        return new IllegalStateException("This version of the library does not have " + missing
                + ". Use a version that clusterjar supports, or upgrade clusterjar");
    }

    /**
     * Adds a visitor for JDK classes, named as in {@link Redirect#alsoInJdk}. It may change only method bodies, and
     * must change at least one.
     */
    public void visitJdk(VisitorFactory factory, String... classes) {
        JdkScope scope = new JdkScope();
        scope.add(classes);
        jdkVisitors.add(new JdkVisitor(scope, factory, new AtomicBoolean()));
    }

    /** Returns a hook without overloads, for a visitor to emit. Call this during registration. */
    public Hook hook(Class<?> hookClass, String name) {
        List<Hook> overloads = overloads(hookClass, name);
        if (overloads.size() > 1) {
            throw new IllegalArgumentException("hook=" + hookClass.getName() + "." + name + " must not be overloaded");
        }
        return overloads.getFirst();
    }

    /** Returns every registered hook. */
    public Collection<Hook> hooks() {
        return hooks.values();
    }

    /** Returns the names and prefixes of the classes that may be JDK classes with a rule. */
    public Set<String> jdkPatterns() {
        Set<String> patterns = new TreeSet<>(patchesByOwner.keySet());
        redirectsByName.values().forEach(list -> list.forEach(redirect -> patterns.addAll(redirect.jdk.patterns())));
        jdkVisitors.forEach(visitor -> patterns.addAll(visitor.scope().patterns()));
        return patterns;
    }

    /** Returns true if a rule applies to this JDK class. */
    public boolean coversJdkClass(String name) {
        for (List<Redirect> redirects : redirectsByName.values()) {
            for (Redirect redirect : redirects) {
                if (redirect.jdk.contains(name)) {
                    return true;
                }
            }
        }
        return patchesByOwner.containsKey(name)
                || jdkVisitors.stream().anyMatch(visitor -> visitor.scope().contains(name));
    }

    /** Describes the methods and calls that the rules need, and that the JDK classes rewritten so far do not have. */
    public List<String> missingInJdk(Hierarchy jdk) {
        List<String> missing = new ArrayList<>();
        for (List<Patch> patches : patchesByOwner.values()) {
            for (Patch patch : patches) {
                boolean expected = patch.target.isInJdk() && (patch.required || jdk.find(patch.target.owner()) != null);
                if (expected && !patch.found) {
                    missing.add("the method " + patch.target);
                }
            }
        }
        for (List<Redirect> redirects : redirectsByName.values()) {
            for (Redirect redirect : redirects) {
                Member target = redirect.target;
                List<String> callers = redirect.jdk.patterns();
                if (target.isInJdk() && !jdk.hasMethod(target.owner(), target.signature())) {
                    missing.add("the method " + target);
                } else if (!redirect.foundInJdk && !callers.isEmpty()) {
                    missing.add("a call of " + target + " in " + String.join(", ", callers));
                }
            }
        }
        for (JdkVisitor visitor : jdkVisitors) {
            if (!visitor.matched().get()) {
                missing.add("the code that a visitor changes in "
                        + String.join(", ", visitor.scope().patterns()));
            }
        }
        return missing;
    }

    private Patch patch(String method, Patch.Kind kind, List<Hook> first, List<Hook> values) {
        Patch patch = new Patch(Member.parse(method), kind, first, values);
        patchesByOwner
                .computeIfAbsent(patch.target.owner(), _ -> new ArrayList<>())
                .add(patch);
        return patch;
    }

    private List<Hook> overloads(Class<?> hookClass, String name) {
        List<Hook> overloads = Hook.overloads(hookClass, name);
        overloads.forEach(hook -> hooks.put(hook.method().toString(), hook));
        return overloads;
    }
}
