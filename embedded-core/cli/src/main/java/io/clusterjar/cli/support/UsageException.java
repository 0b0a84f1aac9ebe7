package io.clusterjar.cli.support;

/** Thrown if the command line is invalid. The message is printed without a stack trace, and the exit code is 2. */
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message names the offending option and value. */
    public UsageException(String message) {
        super(message);
    }
}
