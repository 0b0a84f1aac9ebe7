package io.clusterjar.internal.process;

/** Thrown when external servers do not meet a test's requirements, or may not be modified to meet them. */
public final class ExternalServerException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    public enum Reason {
        /** The servers' mode, topology or capabilities do not match. */
        UNFIT,
        /** A server is not empty. */
        KEYS,
        /** Parameters or users differ. */
        SETTINGS
    }

    ExternalServerException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
