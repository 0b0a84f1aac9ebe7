package io.clusterjar;

/**
 * Thrown when a wait times out. The message names the condition and summarises the nodes and faults.
 *
 * @since 0.1.0
 */
public final class AwaitTimeoutException extends ClusterjarException {
    private static final long serialVersionUID = 1L;

    AwaitTimeoutException(String message) {
        super(message);
    }

    AwaitTimeoutException(String message, Throwable cause) {
        super(message, cause);
    }
}
