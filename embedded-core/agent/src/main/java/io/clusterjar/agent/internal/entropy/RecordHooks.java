package io.clusterjar.agent.internal.entropy;

import static java.lang.invoke.MethodType.methodType;

import io.clusterjar.agent.internal.rewrite.Rules;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.Nullable;

/**
 * Assigns identity hashes to the components of a record. From JDK 26, a record's {@code hashCode} is generated code
 * that calls no patched class.
 */
public final class RecordHooks {
    private static final MethodHandle WITH_HASH = findWithHash();

    private RecordHooks() {}

    static void register(Rules rules) {
        rules.onEntry(
                "java/lang/runtime/ObjectMethods.bootstrap(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;"
                        + "Ljava/lang/invoke/TypeDescriptor;Ljava/lang/Class;Ljava/lang/String;"
                        + "[Ljava/lang/invoke/MethodHandle;)Ljava/lang/Object;",
                RecordHooks.class,
                "beforeLink");
    }

    /** Replaces the getters from which the JDK builds {@code hashCode}. This keeps the order of the assignments. */
    public static void beforeLink(
            Object lookup, String method, Object type, Object recordClass, Object names, MethodHandle[] getters) {
        if (!method.equals("hashCode")) {
            return;
        }
        for (int i = 0; i < getters.length; i++) {
            if (!getters[i].type().returnType().isPrimitive()) {
                // WITH_HASH.asType(..) would cache the component's class, and so retain its loader.
                MethodHandle untyped = getters[i].asType(getters[i].type().changeReturnType(Object.class));
                getters[i] = MethodHandles.filterReturnValue(untyped, WITH_HASH).asType(getters[i].type());
            }
        }
    }

    static @Nullable Object withHash(@Nullable Object component) {
        OrderHooks.beforeHash(component);
        return component;
    }

    private static MethodHandle findWithHash() {
        try {
            return MethodHandles.lookup()
                    .findStatic(RecordHooks.class, "withHash", methodType(Object.class, Object.class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot access RecordHooks.withHash", e);
        }
    }
}
