package io.clusterjar.runtime.os;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.agrona.CloseHelper;

/** Closes resources, and reports failures as {@link UncheckedIOException}s that name the resource. */
public final class Closeables {
    private Closeables() {}

    public static void close(AutoCloseable resource) {
        CloseHelper.close(
                failure -> {
                    throw new UncheckedIOException(
                            "Cannot close " + resource + ": " + failure.getMessage(), new IOException(failure));
                },
                resource);
    }
}
