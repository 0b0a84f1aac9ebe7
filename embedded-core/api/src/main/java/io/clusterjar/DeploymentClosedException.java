package io.clusterjar;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the deployment is closed, or is closed while a call waits for its nodes.
 *
 * @since 0.1.0
 */
public final class DeploymentClosedException extends ClusterjarException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @since 0.1.0
     */
    public DeploymentClosedException(@Nullable String message) {
        super(message);
    }
}
