package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.Tls;
import io.clusterjar.frameworks.ConnectionInfo;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.SslOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;

/**
 * The certificates of a deployment, for a connection factory that did not get them from an SSL bundle. The nested
 * classes are separate, because both clients are optional. Their {@code adjust} methods return a client configuration
 * with the deployment's TLS settings, or null if the given one already has them.
 */
record ClientTls(KeyManagerFactory keys, TrustManagerFactory trust, SSLContext context) {
    static ClientTls of(RedisDeployment deployment) {
        Tls tls = deployment.tls();
        char[] password = tls.storePassword().toCharArray();
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(tls.hasClientCertificate() ? load(tls.keyStore(), password) : null, password);
            TrustManagerFactory strict = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            strict.init(load(tls.trustStore(), password));
            TrustManagerFactory trust =
                    ConnectionInfo.certificateNamesHost(deployment) ? strict : ChainOnlyTrust.of(strict);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return new ClientTls(keys, trust, context);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("Cannot load the certificates of " + deployment.name(), e);
        }
    }

    private static KeyStore load(Path file, char[] password) throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(file.toFile(), password);
    }

    static final class Lettuce {
        private Lettuce() {}

        static @Nullable Object adjust(Object configuration, RedisDeployment deployment, boolean hasBundle) {
            LettuceClientConfiguration client = (LettuceClientConfiguration) configuration;
            if (!deployment.usesTls()) {
                return client.isUseSsl() ? Proxies.overriding(client, Map.of("isUseSsl", false)) : null;
            }
            ClientOptions options = client.getClientOptions().orElseGet(ClientOptions::create);
            // A customizer that sets its own options discards the bundle.
            if (hasBundle && options.getSslOptions() != ClientOptions.DEFAULT_SSL_OPTIONS) {
                return null;
            }
            ClientTls tls = of(deployment);
            SslOptions ssl = SslOptions.builder()
                    .keyManager(tls.keys())
                    .trustManager(tls.trust())
                    .build();
            ClientOptions secured = options.mutate().sslOptions(ssl).build();
            return Proxies.overriding(client, Map.of("isUseSsl", true, "getClientOptions", Optional.of(secured)));
        }
    }

    static final class Jedis {
        private Jedis() {}

        static @Nullable Object adjust(Object configuration, RedisDeployment deployment, boolean hasBundle) {
            JedisClientConfiguration client = (JedisClientConfiguration) configuration;
            if (!deployment.usesTls()) {
                return client.isUseSsl() ? Proxies.overriding(client, Map.of("isUseSsl", false)) : null;
            }
            if (hasBundle) {
                return null;
            }
            Object sockets = Optional.of(of(deployment).context().getSocketFactory());
            return Proxies.overriding(client, Map.of("isUseSsl", true, "getSslSocketFactory", sockets));
        }
    }
}
