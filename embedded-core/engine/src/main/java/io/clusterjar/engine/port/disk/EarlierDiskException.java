package io.clusterjar.engine.port.disk;

import java.io.IOException;
import java.io.UncheckedIOException;

/** The cause of a node's deliberate exit after a disk error that it has already handled and logged. */
public final class EarlierDiskException extends IOException {
    private static final long serialVersionUID = 1L;

    private EarlierDiskException(String message) {
        super(message);
    }

    /** Returns the exception that ends the node. */
    public static UncheckedIOException exit(String message) {
        return new UncheckedIOException(message, new EarlierDiskException(message));
    }

    /** Returns true for a result of {@link #exit}. */
    public static boolean isExit(Throwable failure) {
        return failure.getCause() instanceof EarlierDiskException;
    }
}
