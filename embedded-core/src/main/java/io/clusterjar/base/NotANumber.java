package io.clusterjar.base;

/**
 * Thrown when input is not a number in the expected format. A singleton without a stack trace, so it is cheap to throw.
 */
public final class NotANumber extends RuntimeException {
    private static final long serialVersionUID = 1L;
    public static final NotANumber INSTANCE = new NotANumber();

    private NotANumber() {
        super("not a number", null, false, false);
    }
}
