package io.clusterjar.junit5;

import io.clusterjar.junit5.Declarations.Declared;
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
    Optional<Declared> declared(ExtensionContext context) {
        return Declarations.in(context);
    }

    /** Also true if nothing is declared, so that this extension reports the error. */
    @Override
    boolean counts(ExtensionContext context) {
        return Registrations.counting(context).isEmpty();
    }
}
