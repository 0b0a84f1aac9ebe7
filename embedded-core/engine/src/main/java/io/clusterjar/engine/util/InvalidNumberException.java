package io.clusterjar.engine.util;

/**
 * Thrown when input is not a number in the expected format. A singleton without a stack trace, so it is cheap to throw.
 */
public final class InvalidNumberException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    public static final InvalidNumberException INSTANCE = new InvalidNumberException();

    private InvalidNumberException() {
        super("not a number", null, false, false);
    }
}
