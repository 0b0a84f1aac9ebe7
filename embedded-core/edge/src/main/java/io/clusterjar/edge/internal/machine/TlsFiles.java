package io.clusterjar.edge.internal.machine;

import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.runtime.tls.LoadedCertificates;
import io.clusterjar.runtime.tls.TlsContexts;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** PEM files for one end of a TLS connection. A client without a certificate has only the CA. */
public record TlsFiles(@Nullable Path certificate, @Nullable Path key, Path ca) {
    /** Returns the files that {@code clusterjar edge certificates} writes for a machine. */
    public static TlsFiles in(Path directory) {
        return new TlsFiles(
                directory.resolve("machine.crt"), directory.resolve("machine.key"), directory.resolve("ca.crt"));
    }

    /**
     * Reads the files for a client. Like Redis, the client verifies the server's chain, but not its host name.
     *
     * @throws IllegalArgumentException if a file is missing or invalid
     */
    public SocketConnection.Tls forClient() {
        return new SocketConnection.Tls(TlsContexts.forClient(outgoing()), false);
    }

    /**
     * Reads the certificates.
     *
     * @throws IllegalArgumentException if a file is missing or invalid
     */
    public LoadedCertificates certificates() {
        return TlsContexts.certificatesOf(outgoing());
    }

    TlsSettings.Outgoing outgoing() {
        return new TlsSettings.Outgoing(
                new TlsSettings.KeyFiles(Objects.toString(certificate, ""), Objects.toString(key, ""), ""),
                ca.toString(),
                "");
    }
}
