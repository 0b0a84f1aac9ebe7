package io.clusterjar;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a deployment or node cannot start, for example because a port is in use, a file is corrupt or locked, or
 * the nodes did not connect in time. A deployment that fails to start leaves nothing running.
 *
 * @since 0.1.0
 */
public final class StartFailedException extends ClusterjarException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message and an optional cause.
     *
     * @since 0.1.0
     */
    public StartFailedException(@Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
