package io.clusterjar.junit5;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;

/** Provides resource locks that serialise tests which share a deployment or a fixed port. */
final class DeploymentLocks implements ResourceLocksProvider {
    /**
     * A key that tests only read, so it blocks none. Without a key, an unsupported JUnit would fail in its discovery,
     * before the extension can name the minimum version.
     */
    static final String SHARED = "clusterjar";

    @Override
    public Set<Lock> provideForClass(Class<?> testClass) {
        return locks(testClass, "class " + testClass.getName());
    }

    @Override
    public Set<Lock> provideForNestedClass(List<Class<?>> enclosing, Class<?> testClass) {
        return locks(testClass, "class " + testClass.getName());
    }

    @Override
    public Set<Lock> provideForMethod(List<Class<?>> enclosing, Class<?> testClass, Method testMethod) {
        return locks(testMethod, "");
    }

    private static Set<Lock> locks(AnnotatedElement element, String owner) {
        try {
            return collectLocks(element, owner);
        } catch (ExtensionConfigurationException _) {
            return Set.of(); // The extension reports it for this class; throwing here would end the run.
        }
    }

    private static Set<Lock> collectLocks(AnnotatedElement element, String owner) {
        Set<Lock> locks = new LinkedHashSet<>();
        DeploymentAnnotations.findOn(element).ifPresent(request -> {
            if (!owner.isEmpty() && request.isPerRun()) {
                locks.add(new Lock("clusterjar deployment " + request.declared().hashCode()));
            } else if (!owner.isEmpty() && request.lifecycle() != DeploymentLifecycle.PER_METHOD) {
                locks.add(new Lock("clusterjar deployment of " + owner));
            }
            for (String port : request.portNames()) {
                locks.add(new Lock("clusterjar " + port));
            }
        });
        return locks;
    }
}
