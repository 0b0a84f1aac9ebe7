package io.clusterjar;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.internal.settings.CertificateCopies;
import io.clusterjar.internal.settings.Certificates;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.runtime.tls.LazyKeyRing;
import io.clusterjar.runtime.tls.UserCertificates;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The client certificates of a deployment built with {@link DeploymentBuilder#tls()}, as an {@link SSLContext}, PEM
 * files and key stores.
 *
 * <pre>{@code
 * DefaultJedisClientConfig.builder().ssl(true).sslSocketFactory(cluster.tls().sslContext().getSocketFactory())
 * redis-cli --tls --cacert ... --cert ... --key ... -p ...
 * }</pre>
 *
 * <p>By default the certificates are generated for this deployment, and their files are deleted when it is closed. With
 * {@code tls-cert-file}, the methods return the user's own: the CA of {@code tls-ca-cert-file}, and the certificate of
 * {@code tls-client-cert-file} or else {@code tls-cert-file}. These files are read at the first call. This class is
 * thread-safe.
 *
 * @since 0.1.0
 */
public final class Tls {
    private final @Nullable UserCertificates userCertificates;
    private final @Nullable CertificateCopies copies;
    private final LazyKeyRing ring;
    private volatile @Nullable SSLContext context;

    Tls(KeyRing ring) {
        this.ring = new LazyKeyRing(ring);
        userCertificates = null;
        copies = null;
    }

    /** Uses the certificates that {@code config} names. */
    Tls(ServerConfig config, CertificateCopies copies) {
        this.copies = copies;
        ServerConfig resolved = config.copy();
        copies.resolve(resolved);
        userCertificates = Certificates.of(resolved);
        ring = new LazyKeyRing(userCertificates);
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

    /**
     * Returns a context that trusts the nodes and presents the client certificate. The context is cached, so TLS
     * sessions can be resumed.
     */
    public SSLContext sslContext() {
        SSLContext cached = context;
        if (cached == null) {
            cached = ring.get().clientContext();
            context = cached;
        }
        return cached;
    }

    /** Returns the PEM file of the CA certificate, for {@code redis-cli --cacert}. */
    public Path caCertificate() {
        return ring.get().authorityFile();
    }

    /** Returns the PEM file of the client certificate, for {@code redis-cli --cert}. */
    public Path clientCertificate() {
        return clientRing().clientFile();
    }

    /**
     * Returns the client's private key as an unencrypted PEM file (PKCS #8, if generated), for {@code redis-cli --key}.
     */
    public Path clientKey() {
        return clientRing().clientKeyFile();
    }

    /** Returns a PKCS12 trust store that contains {@link #caCertificate()}. */
    public Path trustStore() {
        return ring.get().trustStore();
    }

    /** Returns a PKCS12 key store that contains {@link #clientCertificate()} and its key. */
    public Path keyStore() {
        return ring.get().keyStore();
    }

    /** Returns the password of the trust store and the key store. */
    public String storePassword() {
        return KeyRing.STORE_PASSWORD;
    }

    void delete() {
        ring.delete();
        if (copies != null) {
            copies.delete();
        }
    }

    @Override
    public String toString() {
        return userCertificates == null
                ? "generated certificates, CA file " + caCertificate()
                : userCertificates.server().toString();
    }
}
