package io.clusterjar.junit5;

import io.clusterjar.junit5.DeploymentAnnotations.Declaration;
import io.clusterjar.junit5.internal.JupiterVersion;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The JUnit extension for {@link RedisCluster}, {@link RedisStandalone} and {@link RedisSentinel}. These annotations
 * register it automatically.
 *
 * @since 0.1.0
 */
public final class ClusterjarExtension extends DeploymentExtension
        implements BeforeTestExecutionCallback, AfterTestExecutionCallback {
    /** Creates the extension. Called by JUnit. */
    public ClusterjarExtension() {
        JupiterVersion.requireSupported();
    }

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
}
