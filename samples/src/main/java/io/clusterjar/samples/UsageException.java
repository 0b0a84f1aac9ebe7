package io.clusterjar.samples;

/** Thrown if the command line is invalid, or a sample cannot start. {@link Main} prints its message. */
final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UsageException(String message) {
        super(message);
    }
}
