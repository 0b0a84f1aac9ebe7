package io.clusterjar.edge.internal.machine;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** PEM files for one end of a TLS connection. A client without a certificate has only the CA. */
public record TlsFiles(@Nullable Path certificate, @Nullable Path key, Path ca) {
    /** Returns the files that {@code clusterjar edge certificates} writes for a machine. */
    public static TlsFiles in(Path directory) {
        if (directory.toString().isBlank()) {
            throw new IllegalArgumentException("directory is empty. Name the directory of the certificates");
        }
        return new TlsFiles(
                directory.resolve("machine.crt"), directory.resolve("machine.key"), directory.resolve("ca.crt"));
    }
}
