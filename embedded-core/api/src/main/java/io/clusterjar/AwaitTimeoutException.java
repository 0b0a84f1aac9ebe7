package io.clusterjar;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a wait times out. The message names the condition and summarises the nodes and faults.
 *
 * @since 0.1.0
 */
public final class AwaitTimeoutException extends ClusterjarException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @since 0.1.0
     */
    public AwaitTimeoutException(@Nullable String message) {
        super(message);
    }

    /**
     * Creates an exception with a message and an optional cause.
     *
     * @since 0.1.0
     */
    public AwaitTimeoutException(@Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
