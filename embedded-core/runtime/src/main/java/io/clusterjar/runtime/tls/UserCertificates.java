package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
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
    static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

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
            boolean isNodeTrusted = node.isTrustedBy(authorities);
            if (!isNodeTrusted) { // the configured CAs only sign client certificates
                trusted.add(node.chain().getLast());
            }
            KeyFiles files = outgoing();
            Credentials presented = Credentials.read(files).withIssuers(authorities);
            boolean isAccepted = presented.isTrustedBy(authorities) && allows(presented.chain(), CLIENT_AUTH);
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
     * Returns why a peer with these CAs rejects a certificate, or null if its issuer and its purpose are acceptable.
     *
     * @param isServer true if the certificate's owner accepts the connection, false if it connects
     */
    public static @Nullable String rejection(String certificate, boolean isServer, String caFile, String caDirectory)
            throws IOException, GeneralSecurityException {
        List<X509Certificate> chain = Credentials.load(certificate, () -> Pem.certificates(Path.of(certificate)));
        if (!Credentials.isTrusted(chain, TlsContexts.trusted(caFile, caDirectory))) {
            return "none of these CAs has issued it";
        }
        return allows(chain, isServer ? SERVER_AUTH : CLIENT_AUTH)
                ? null
                : "its extended key usage lacks " + (isServer ? "serverAuth" : "clientAuth");
    }

    /** Returns the files that a node presents when it connects to another node. */
    KeyFiles outgoing() {
        return client.certificate().isEmpty() || client.key().isEmpty() ? server : client;
    }

    private static boolean allows(List<X509Certificate> chain, String usage) throws GeneralSecurityException {
        List<String> usages = chain.getFirst().getExtendedKeyUsage();
        return usages == null || usages.contains(usage);
    }

    private static @Nullable Path pathIf(boolean isUsable, String file) {
        return isUsable ? Path.of(file).toAbsolutePath() : null;
    }
}
