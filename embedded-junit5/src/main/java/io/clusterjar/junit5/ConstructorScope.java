package io.clusterjar.junit5;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The resources of a test whose instance is being constructed. Before 5.12, JUnit resolves constructor parameters in
 * the context of the class. This scope holds them until the same thread starts the test, which then owns them. Each
 * thread has its own scope.
 */
@SuppressWarnings("deprecation") // JUnit before 5.13 closes nothing else
final class ConstructorScope implements ResourceScope, ExtensionContext.Store.CloseableResource {
    private final Map<String, Object> resources = new LinkedHashMap<>();

    static ConstructorScope of(ExtensionContext testClass) {
        return DeploymentStore.getOrCompute(testClass, key(), ConstructorScope.class, ConstructorScope::new);
    }

    /** Moves the resources to the store of a test. Returns true if there were any. */
    static boolean handOver(ExtensionContext test) {
        ConstructorScope scope =
                DeploymentStore.find(test, key(), ConstructorScope.class).orElse(null);
        if (scope == null || scope.resources.isEmpty()) {
            return false;
        }
        scope.resources.forEach(
                (name, resource) -> ResourceScope.of(test).getOrCompute(name, Object.class, () -> resource));
        scope.resources.clear();
        return true;
    }

    /** Closes the resources of a test that did not start, because it was disabled or its constructor failed. */
    static void discard(ExtensionContext test) {
        DeploymentStore.find(test, key(), ConstructorScope.class).ifPresent(ConstructorScope::close);
    }

    /** Not qualified by a context, so that a nested class finds the scope of its enclosing class. */
    private static String key() {
        return "constructor on thread " + Thread.currentThread().getId();
    }

    @Override
    public <T> T getOrCompute(String name, Class<T> type, Supplier<T> factory) {
        return type.cast(resources.computeIfAbsent(name, _ -> factory.get()));
    }

    @Override
    public void close() {
        List<Object> newestFirst = new ArrayList<>(resources.values());
        Collections.reverse(newestFirst);
        resources.clear();
        SimulatedParameters.close(new ArrayList<>(
                newestFirst.stream().map(AutoCloseable.class::cast).toList()));
    }
}
