package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.Tls;
import io.clusterjar.frameworks.ConnectionInfo;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.context.ApplicationContext;

/** Provides the SSL bundle of the connection details. */
final class SslBundleFactory {
    private SslBundleFactory() {}

    /** Returns a lookup of the application's own bundle, which does not exist yet and can be reloaded. */
    static Supplier<SslBundle> ofApplication(ApplicationContext context) {
        return () -> context.getBean(SslBundles.class).getBundle(KeptSslBundle.name(context.getEnvironment()));
    }

    /**
     * Returns null if the deployment does not use TLS. The bundle verifies host names, unless the certificate is from a
     * configuration file or {@code tls(certificate, key, ca)}.
     */
    static @Nullable SslBundle of(RedisDeployment deployment) {
        if (!deployment.usesTls()) {
            return null;
        }
        Tls tls = deployment.tls();
        PemSslStoreDetails keyStore = tls.hasClientCertificate()
                ? PemSslStoreDetails.forCertificate(
                                tls.clientCertificate().toUri().toString())
                        .withPrivateKey(tls.clientKey().toUri().toString())
                : null;
        PemSslStoreDetails trustStore =
                PemSslStoreDetails.forCertificate(tls.caCertificate().toUri().toString());
        SslBundle bundle = SslBundle.of(new PemSslStoreBundle(keyStore, trustStore));
        if (ConnectionInfo.certificateNamesHost(deployment)) {
            return bundle;
        }
        SslManagerBundle managers = SslManagerBundle.of(
                bundle.getManagers().getKeyManagerFactory(),
                ChainOnlyTrust.of(bundle.getManagers().getTrustManagerFactory()));
        return SslBundle.of(bundle.getStores(), bundle.getKey(), bundle.getOptions(), bundle.getProtocol(), managers);
    }
}
