package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** An application context whose Redis has the user's own certificates, and requires one from clients. */
@SpringBootTest(classes = SampleApplication.class)
@EmbeddedRedisStandalone(tls = true, config = "tls-auth-clients=yes", customizer = UserCertificatesTest.Own.class)
@DirtiesContext
@Tag("slow")
class UserCertificatesTest {
    /** Only a source of PEM files. */
    private static final EmbeddedRedis ISSUER = EmbeddedRedis.builder().tls().start();

    static class Own implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.tls( // a certificate that names no host
                    ISSUER.tls().clientCertificate().toString(),
                    ISSUER.tls().clientKey().toString(),
                    ISSUER.tls().caCertificate().toString());
        }
    }

    @AfterAll
    static void deleteCertificates() {
        ISSUER.close();
    }

    @Test
    void shouldConnectWhenTheCertificatesAreTheUsersOwn(
            @Autowired StringRedisTemplate redis, @Autowired EmbeddedRedis deployment) {
        redis.opsForValue().set("k", "book");

        assertThat(deployment.client().get("k")).isEqualTo("book");
        assertThat(deployment.tls().caCertificate()).isEqualTo(ISSUER.tls().caCertificate());
    }
}
