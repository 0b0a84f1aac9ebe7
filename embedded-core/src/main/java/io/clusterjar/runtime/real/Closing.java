package io.clusterjar.runtime.real;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.agrona.CloseHelper;

/** Closes resources, and reports failures as {@link UncheckedIOException}s that name the resource. */
public final class Closing {
    private Closing() {}

    public static void close(AutoCloseable opened) {
        CloseHelper.close(
                failure -> {
                    throw new UncheckedIOException(
                            "Cannot close " + opened + ": " + failure.getMessage(), new IOException(failure));
                },
                opened);
    }
}
