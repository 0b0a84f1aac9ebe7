package io.clusterjar.agent.internal.boot;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Access to the JDK's private members. Packages are opened to the module of a private class loader, because opening
 * them to the agent would open them to every class on the class path.
 */
public final class JdkAccess {
    private static final MethodHandles.Lookup ISOLATED =
            (MethodHandles.Lookup) new IsolatedLoader().newSource().get();

    private JdkAccess() {}

    /** Returns a lookup with private access to a JDK class. */
    public static MethodHandles.Lookup lookupIn(Class<?> type) {
        Map<String, Set<Module>> opens =
                Map.of(type.getPackageName(), Set.of(ISOLATED.lookupClass().getModule()));
        Agent.instrumentation().redefineModule(type.getModule(), Set.of(), Map.of(), opens, Set.of(), Map.of());
        try {
            return MethodHandles.privateLookupIn(type, ISOLATED);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Cannot access " + type.getName(), e);
        }
    }

    /** The only class of the private class loader. */
    public static final class LookupSource implements Supplier<MethodHandles.Lookup> {
        @Override
        public MethodHandles.Lookup get() {
            return MethodHandles.lookup();
        }
    }

    private static final class IsolatedLoader extends ClassLoader {
        IsolatedLoader() {
            super("clusterjar-jdk-access", JdkAccess.class.getClassLoader());
        }

        Supplier<?> newSource() {
            try (InputStream in = JdkAccess.class.getResourceAsStream("JdkAccess$LookupSource.class")) {
                byte[] bytes = Objects.requireNonNull(in).readAllBytes();
                return (Supplier<?>) defineClass(null, bytes, 0, bytes.length)
                        .getConstructor()
                        .newInstance();
            } catch (IOException | ReflectiveOperationException e) {
                throw new IllegalStateException("Cannot load " + LookupSource.class.getName(), e);
            }
        }
    }
}
