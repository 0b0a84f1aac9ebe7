package io.clusterjar.junit5;

import io.clusterjar.junit5.DeploymentAnnotations.Declaration;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstancePreDestroyCallback;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * The extension that the deployment annotations register. Unlike {@link ClusterjarExtension}, it implements only
 * interfaces that JUnit 5.8 has.
 */
final class AnnotationExtension extends DeploymentExtension
        implements BeforeTestExecutionCallback,
                AfterTestExecutionCallback,
                TestInstancePreDestroyCallback,
                TestWatcher {
    @Override
    Optional<Declaration> declared(ExtensionContext context) {
        return DeploymentAnnotations.find(context);
    }

    @Override
    boolean resolvesParameters(ExtensionContext context) {
        return Registrations.resolvesAnnotated(this, context);
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) {
        SpringCheck.beforeTest(context);
    }

    /** Runs before {@code @DirtiesContext} can close the Spring context. */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        SpringCheck.afterTest(context);
    }

    /** Also called for a disabled test. */
    @Override
    public void preDestroyTestInstance(ExtensionContext context) {
        ConstructorScope.discard(context);
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        ConstructorScope.discard(context);
    }

    @Override
    public void testAborted(ExtensionContext context, Throwable cause) {
        ConstructorScope.discard(context);
    }
}
