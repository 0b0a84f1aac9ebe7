package io.clusterjar;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.TlsSettings.KeyFiles;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.runtime.tls.LazyKeyRing;
import io.clusterjar.runtime.tls.UserCertificates;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * What clients need to connect to a deployment that was built with {@link DeploymentBuilder#tls()}: a ready context for
 * those in this JVM, and files for all others.
 *
 * <pre>{@code
 * DefaultJedisClientConfig.builder().ssl(true).sslSocketFactory(cluster.tls().sslContext().getSocketFactory())
 * redis-cli --tls --cacert ... --cert ... --key ... -p ...
 * }</pre>
 *
 * <p>By default the certificates are generated for this deployment, and their files are deleted when it is closed. With
 * {@code tls-cert-file}, the methods return the user's own: the CA of {@code tls-ca-cert-file}, and the certificate of
 * {@code tls-client-cert-file} or else {@code tls-cert-file}. These files are read at the first call. Thread-safe.
 *
 * @since 0.1.0
 */
public final class Tls {
    /** The parameters that name the user's own certificates. */
    static final List<ConfigKey> CERTIFICATE_KEYS = List.of(
            ConfigKey.TLS_CERT_FILE,
            ConfigKey.TLS_KEY_FILE,
            ConfigKey.TLS_KEY_FILE_PASS,
            ConfigKey.TLS_CLIENT_CERT_FILE,
            ConfigKey.TLS_CLIENT_KEY_FILE,
            ConfigKey.TLS_CLIENT_KEY_FILE_PASS,
            ConfigKey.TLS_CA_CERT_FILE,
            ConfigKey.TLS_CA_CERT_DIR);

    private final @Nullable UserCertificates userCertificates;
    private final LazyKeyRing ring;
    private volatile @Nullable SSLContext context;

    Tls(KeyRing ring) {
        this.ring = new LazyKeyRing(ring);
        userCertificates = null;
    }

    /** Uses the certificates that {@code config} names. */
    Tls(ServerConfig config) {
        userCertificates = certificatesOf(config);
        ring = new LazyKeyRing(userCertificates);
    }

    static UserCertificates certificatesOf(ServerConfig config) {
        return new UserCertificates(
                new KeyFiles(
                        config.text(ConfigKey.TLS_CERT_FILE),
                        config.text(ConfigKey.TLS_KEY_FILE),
                        config.text(ConfigKey.TLS_KEY_FILE_PASS)),
                new KeyFiles(
                        config.text(ConfigKey.TLS_CLIENT_CERT_FILE),
                        config.text(ConfigKey.TLS_CLIENT_KEY_FILE),
                        config.text(ConfigKey.TLS_CLIENT_KEY_FILE_PASS)),
                config.text(ConfigKey.TLS_CA_CERT_FILE),
                config.text(ConfigKey.TLS_CA_CERT_DIR));
    }

    private KeyRing clientRing() {
        if (!hasClientCertificate()) {
            throw new ClusterjarException("There is no certificate that the nodes accept from clients. Set "
                    + "tls-client-cert-file to a client certificate signed by tls-ca-cert-file");
        }
        return ring.get();
    }

    /**
     * Returns true if the certificates were generated, and false if they are those of {@code tls-cert-file}.
     *
     * @since 0.1.0
     */
    public boolean isGenerated() {
        return userCertificates == null;
    }

    /**
     * Returns false if the user's own certificates include none that the nodes accept from a client. Then
     * {@link #clientCertificate()} and {@link #clientKey()} throw, {@link #keyStore()} is empty, and
     * {@link #sslContext()} presents no certificate.
     *
     * @since 0.1.0
     */
    public boolean hasClientCertificate() {
        return ring.get().hasClient();
    }

    /** Trusts the nodes, and shows them a certificate that they trust. The same one each time, so sessions go on. */
    public SSLContext sslContext() {
        SSLContext made = context;
        if (made == null) {
            made = ring.get().clientContext();
            context = made;
        }
        return made;
    }

    /** The certificate that vouches for all others, as PEM: {@code --cacert} of {@code redis-cli}. */
    public Path caCertificate() {
        return ring.get().authorityFile();
    }

    /** A certificate for clients, as PEM: {@code --cert} of {@code redis-cli}. */
    public Path clientCertificate() {
        return clientRing().clientFile();
    }

    /** Its private key as unencrypted PEM (PKCS #8, if generated): {@code --key} of {@code redis-cli}. */
    public Path clientKey() {
        return clientRing().clientKeyFile();
    }

    /** {@link #caCertificate()} in a key store of the type PKCS12. */
    public Path trustStore() {
        return ring.get().trustStore();
    }

    /** {@link #clientCertificate()} and its key in a key store of the type PKCS12. */
    public Path keyStore() {
        return ring.get().keyStore();
    }

    /** The password of both stores. */
    public String storePassword() {
        return KeyRing.STORE_PASSWORD;
    }

    void delete() {
        ring.delete();
    }

    @Override
    public String toString() {
        return userCertificates == null
                ? "certificates beside " + caCertificate()
                : userCertificates.server().toString();
    }
}
