package io.clusterjar.junit5;

import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The named resources of a test or class, such as its clients. JUnit closes them when the test or class ends. */
record ResourceScope(ExtensionContext context) {
    <T> T getOrCompute(String name, Class<T> type, Supplier<T> factory) {
        return DeploymentStore.getOrCompute(context, DeploymentStore.key(name, context), type, factory);
    }
}
