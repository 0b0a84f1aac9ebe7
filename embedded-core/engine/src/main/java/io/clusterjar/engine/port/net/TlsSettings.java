package io.clusterjar.engine.port.net;

import org.jspecify.annotations.Nullable;

/**
 * A node's {@code tls-*} parameters. Paths refer to the real file system, and an empty string means unset.
 *
 * @param server the certificate for accepted connections
 * @param client the certificate for outgoing connections; defaults to {@code server}
 * @param outgoing true if {@code tls-cluster} or {@code tls-replication} is enabled
 * @param caFile {@code tls-ca-cert-file}
 * @param caDirectory {@code tls-ca-cert-dir}
 * @param clientAuth {@code tls-auth-clients}
 * @param protocols for example {@code TLSv1.2 TLSv1.3}
 * @param ciphers OpenSSL cipher list for TLS 1.2
 * @param cipherSuites cipher suites for TLS 1.3
 * @param preferServerCiphers {@code tls-prefer-server-ciphers}
 * @param sessions the session cache settings
 * @param separateOutgoing replaces {@code client} and the CAs for outgoing connections, or null
 * @param verifiesHost true if the certificate of a server must name the host that is connected to
 */
public record TlsSettings(
        KeyFiles server,
        KeyFiles client,
        boolean outgoing,
        String caFile,
        String caDirectory,
        ClientAuth clientAuth,
        String protocols,
        String ciphers,
        String cipherSuites,
        boolean preferServerCiphers,
        SessionCache sessions,
        @Nullable Outgoing separateOutgoing,
        boolean verifiesHost) {
    /** Returns the settings of a client, which accepts no connections. */
    public static TlsSettings ofClient(Outgoing files) {
        KeyFiles none = new KeyFiles("", "", "");
        SessionCache sessions = new SessionCache(1, 0);
        return new TlsSettings(
                none, none, true, "", "", ClientAuth.NONE, "", "", "", false, sessions, files, files.verifiesHost());
    }

    /** The values of {@code tls-auth-clients}. The ordinals match the configuration values. */
    public enum ClientAuth {
        /** No client certificate is requested. */
        NONE,
        /** A trusted client certificate is required. */
        REQUIRED,
        /** A client certificate is optional, but must be trusted if present. */
        OPTIONAL
    }

    /**
     * A certificate and its private key.
     *
     * @param certificate path of the certificate chain
     * @param key path of the private key
     * @param password passphrase of the key
     */
    public record KeyFiles(String certificate, String key, String password) {
        /** Omits the password. */
        @Override
        public String toString() {
            return certificate + " with " + key;
        }
    }

    /**
     * The certificates of outgoing connections, where they differ from those of accepted ones. Redis has no such
     * setting: it trusts the same CAs in both directions, and always needs a server certificate.
     *
     * @param client the certificate to present; its paths are empty for none
     * @param verifiesHost true if the server's certificate must name the host that is connected to
     */
    public record Outgoing(KeyFiles client, String caFile, String caDirectory, boolean verifiesHost) {
        /** Creates settings that verify only the server's chain, as Redis does. */
        public Outgoing(KeyFiles client, String caFile, String caDirectory) {
            this(client, caFile, caDirectory, false);
        }
    }

    /**
     * The TLS session cache settings.
     *
     * @param size maximum number of sessions, or 0 for no limit
     * @param timeoutS session lifetime in seconds
     */
    public record SessionCache(int size, int timeoutS) {}
}
