package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The certificate files that a user has configured for the nodes, from which {@link #read()} derives what clients need.
 *
 * @param server {@code tls-cert-file} and its key
 * @param client {@code tls-client-cert-file} and its key; empty names if not configured
 * @param caFile {@code tls-ca-cert-file}, or empty
 * @param caDirectory {@code tls-ca-cert-dir}, or empty
 */
public record UserCertificates(KeyFiles server, KeyFiles client, String caFile, String caDirectory) {
    /**
     * Reads the files. Clients trust the nodes' CAs, and present the certificate that the nodes use as clients, if
     * the nodes would accept it.
     *
     * @throws IllegalStateException if a file cannot be read
     */
    public KeyRing read() {
        try {
            List<X509Certificate> authorities = TlsContexts.trusted(caFile, caDirectory);
            Credentials node = Credentials.read(server).withIssuers(authorities);
            List<X509Certificate> trusted = new ArrayList<>(authorities);
            boolean isNodeTrusted = rejectionBy(this, true) == null;
            if (!isNodeTrusted) { // the configured CAs only sign client certificates
                trusted.add(node.chain().getLast());
            }
            KeyFiles files = outgoing();
            Credentials presented = Credentials.read(files).withIssuers(authorities);
            boolean isAccepted = rejectionBy(this, false) == null;
            return KeyRing.of(
                    trusted,
                    isAccepted ? presented : null,
                    pathIf(isNodeTrusted && caDirectory.isEmpty(), caFile),
                    Path.of(files.certificate()).toAbsolutePath(),
                    pathIf(files.password().isEmpty(), files.key()));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(
                    "Cannot read the certificates configured by tls-cert-file and tls-ca-cert-file: " + e.getMessage(),
                    e);
        }
    }

    /**
     * Returns why a real server with the CAs of {@code peer} rejects this one's certificate today, or null.
     *
     * @param isServer true if this server accepts the connection, false if it connects
     */
    public @Nullable String rejectionBy(UserCertificates peer, boolean isServer)
            throws IOException, GeneralSecurityException {
        String file = presented(isServer);
        Instant now = Instant.now();
        List<X509Certificate> chain = Credentials.load(file, () -> Pem.certificates(Path.of(file)));
        if (chain.size() == 1) { // OpenSSL adds the issuers from the owner's CAs
            chain = PeerVerification.path(chain, TlsContexts.trusted(caFile, caDirectory), now);
        }
        return PeerVerification.rejection(
                chain,
                TlsContexts.trusted(peer.caFile, peer.caDirectory),
                isServer ? PeerVerification.Purpose.SERVER : PeerVerification.Purpose.CLIENT,
                now);
    }

    /** Returns the certificate file that this server presents when it accepts a connection, or when it connects. */
    public String presented(boolean isServer) {
        return (isServer ? server : outgoing()).certificate();
    }

    /** Returns the files that a node presents when it connects to another node. */
    private KeyFiles outgoing() {
        return client.certificate().isEmpty() || client.key().isEmpty() ? server : client;
    }

    private static @Nullable Path pathIf(boolean isUsable, String file) {
        return isUsable ? Path.of(file).toAbsolutePath() : null;
    }
}
