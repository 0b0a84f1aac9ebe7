package io.clusterjar.runtime.real;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.agrona.CloseHelper;

/** Closes what the runtime has opened; a failure says what could not be closed. */
public final class Closing {
    private Closing() {}

    /** Closes it; throws {@link UncheckedIOException} when that fails. */
    public static void close(AutoCloseable opened) {
        CloseHelper.close(
                failure -> {
                    throw new UncheckedIOException(
                            "Cannot close " + opened + ": " + failure.getMessage(), new IOException(failure));
                },
                opened);
    }
}
