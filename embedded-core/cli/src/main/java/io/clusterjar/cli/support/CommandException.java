package io.clusterjar.cli.support;

/** Thrown if a command fails. The message is printed without a stack trace, and the exit code is 1. */
public class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message states what failed and what to do. */
    public CommandException(String message) {
        super(message);
    }

    /** Creates an exception with a cause, which is not printed. */
    public CommandException(String message, Throwable cause) {
        super(message, cause);
    }
}
