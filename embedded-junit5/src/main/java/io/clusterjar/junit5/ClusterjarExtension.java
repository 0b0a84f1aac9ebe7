package io.clusterjar.junit5;

import io.clusterjar.junit5.DeploymentAnnotations.Declaration;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The JUnit extension for {@link RedisCluster}, {@link RedisStandalone} and {@link RedisSentinel}. These annotations
 * register it automatically.
 *
 * @since 0.1.0
 */
public final class ClusterjarExtension extends DeploymentExtension {
    /** Creates the extension. Called by JUnit. */
    public ClusterjarExtension() {}

    @Override
    Optional<Declaration> declared(ExtensionContext context) {
        return DeploymentAnnotations.find(context);
    }

    /** Also true if nothing is declared, so that this extension reports the error. */
    @Override
    boolean resolvesParameters(ExtensionContext context) {
        return Registrations.resolvers(context).isEmpty();
    }
}
