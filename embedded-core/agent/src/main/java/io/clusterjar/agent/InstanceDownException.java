package io.clusterjar.agent;

/**
 * Thrown by a call into an instance that is not running, or that is killed during the call. In the second case, the
 * task may have taken effect partly or completely.
 *
 * @since 0.1.0
 */
public final class InstanceDownException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. */
    public InstanceDownException(String message) {
        super(message);
    }
}
