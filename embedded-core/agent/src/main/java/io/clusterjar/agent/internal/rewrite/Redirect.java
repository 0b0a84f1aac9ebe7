package io.clusterjar.agent.internal.rewrite;

import java.util.List;
import org.objectweb.asm.Type;

/** A rule that replaces the calls of one method with calls of a hook. See {@link Rules#redirect}. */
public final class Redirect {
    final Member target;
    final JdkScope jdk = new JdkScope();
    final List<Hook> overloads;
    boolean application = true;
    volatile boolean foundInJdk;

    Redirect(Member target, List<Hook> overloads) {
        this.target = target;
        this.overloads = overloads;
    }

    /**
     * Redirects the calls in these JDK classes too. An internal name includes its nested classes, {@code *} at the end
     * makes it a prefix, and {@code !} at the start excludes it.
     */
    public Redirect alsoInJdk(String... classes) {
        jdk.add(classes);
        return this;
    }

    /** Redirects the calls in these JDK classes, and not those in the application. */
    public Redirect onlyInJdk(String... classes) {
        application = false;
        return alsoInJdk(classes);
    }

    Type result() {
        return target.isConstructor() ? Type.getObjectType(target.owner()) : Type.getReturnType(target.descriptor());
    }

    Hook hook(boolean withReceiver) {
        List<Type> operands = target.operands(withReceiver);
        for (Hook hook : overloads) {
            if (hook.arity() == operands.size() && hook.acceptsFirstOf(operands) && hook.returns(result())) {
                return hook;
            }
        }
        throw new IllegalStateException("No overload of " + overloads.getFirst().method() + " can replace " + target);
    }
}
