package io.clusterjar.spring;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;
import org.springframework.test.context.ContextCustomizer;

/**
 * Provides resource locks for classes that may share a context. A class that cleans up or heals faults needs exclusive
 * access.
 */
final class ContextLocks implements ResourceLocksProvider {
    @Override
    public Set<Lock> provideForClass(Class<?> testClass) {
        return locks(testClass);
    }

    @Override
    public Set<Lock> provideForNestedClass(List<Class<?>> enclosing, Class<?> testClass) {
        return locks(testClass);
    }

    private static Set<Lock> locks(Class<?> testClass) {
        ContextCustomizer declared;
        try {
            declared = new DeploymentContextCustomizerFactory().createContextCustomizer(testClass, List.of());
        } catch (RuntimeException _) {
            return Set.of(); // Spring reports it for this class; throwing here would end the run.
        }
        if (declared == null) {
            return Set.of();
        }
        boolean exclusive = CleanupSettings.of(testClass).isExclusive();
        return Set.of(new Lock(
                "clusterjar deployment of contexts " + declared.hashCode(),
                exclusive ? ResourceAccessMode.READ_WRITE : ResourceAccessMode.READ));
    }
}
