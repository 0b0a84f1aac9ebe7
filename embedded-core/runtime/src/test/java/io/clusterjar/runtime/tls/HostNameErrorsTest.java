package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostNameErrorsTest {
    private final CertificateAuthority authority = new CertificateAuthority("central CA");

    @ParameterizedTest
    @CsvSource({
        "redis_central, redis_central, ''",
        "*.shop.test, redis_1.shop.test, ''",
        "redis_other, redis_central, 'is for redis_other, not for redis_central'"
    })
    void shouldCheckANameWithAnUnderscoreAsOpenSslDoes(String certified, String host, String error) throws Exception {
        SSLContext context = contextFor(certified);
        SSLEngine server = context.createSSLEngine();
        server.setUseClientMode(false);
        SSLEngine client = context.createSSLEngine(host, 6379);
        client.setUseClientMode(true);
        SSLParameters parameters = client.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        client.setSSLParameters(parameters);

        if (error.isEmpty()) {
            shakeHands(client, server);
            assertThat(client.getSession().getPeerCertificates()).isNotEmpty();
        } else {
            assertThatThrownBy(() -> shakeHands(client, server)).hasMessageContaining(error);
        }
    }

    private SSLContext contextFor(String name) throws Exception {
        var issued = authority.issue("central", List.of(name));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("ca", authority.certificate());
        store.setKeyEntry("server", issued.key(), new char[0], issued.chain().toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, new char[0]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                keys.getKeyManagers(),
                new TrustManager[] {new HostNameErrors((X509ExtendedTrustManager) trust.getTrustManagers()[0])},
                null);
        return context;
    }

    private static void shakeHands(SSLEngine client, SSLEngine server) throws Exception {
        ByteBuffer toServer = ByteBuffer.allocate(1 << 16);
        ByteBuffer toClient = ByteBuffer.allocate(1 << 16);
        for (int round = 0; round < 20; round++) {
            step(client, toClient, toServer);
            step(server, toServer, toClient);
        }
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws Exception {
        engine.wrap(ByteBuffer.allocate(0), out);
        engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
        in.compact();
        for (Runnable task; (task = engine.getDelegatedTask()) != null; ) {
            task.run();
        }
    }
}
