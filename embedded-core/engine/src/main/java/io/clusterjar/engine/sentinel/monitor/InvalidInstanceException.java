package io.clusterjar.engine.sentinel.monitor;

/** Thrown when an instance cannot be monitored. The message is Redis' error text. */
public final class InvalidInstanceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidInstanceException(String message) {
        super(message, null, false, false);
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
