package io.clusterjar;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the {@link NodeEngine} does not support an operation. The message names an engine that does. The JUnit
 * extensions report the test as aborted instead of failed.
 *
 * @since 0.1.0
 */
public final class EngineLimitException extends ClusterjarException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @since 0.1.0
     */
    public EngineLimitException(@Nullable String message) {
        super(message);
    }
}
