package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.anyboot.Application.Client;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.core.StringRedisTemplate;

/** An application that keeps its own SSL bundle. */
@Tag("slow")
class SslBundleTest {
    private static final String KEEP = "clusterjar.keep-ssl-bundle";
    private static final String CA = "spring.ssl.bundle.pem.shop.truststore.certificate";
    private static final String CORRECT_CA = "${spring.ssl.bundle.pem.clusterjar.truststore.certificate}";

    @EmbeddedRedisStandalone(tls = true)
    static class Encrypted {}

    @EmbeddedRedisStandalone(tls = true, config = "tls-auth-clients=yes")
    static class Mutual {}

    private static Application shop(Client client, Class<?> redis, Object ca) {
        return new Application(client, redis).redis("ssl.bundle", "shop").property(CA, ca);
    }

    /** Writes a key, and returns the name of the bundle that the application sees. */
    private static String write(Application application) {
        try (var context = application.run()) {
            context.getBean(StringRedisTemplate.class).opsForValue().set("cart:42", "book");
            return context.getEnvironment().getProperty(Application.PREFIX + "ssl.bundle");
        }
    }

    @Test
    void shouldTestTheCertificatesOfTheApplicationOnlyWhenItKeepsItsBundle() {
        try (EmbeddedRedis other = EmbeddedRedis.builder().tls().start()) {
            URI wrongCa = other.tls().caCertificate().toUri();
            assertThat(write(shop(Client.LETTUCE, Encrypted.class, wrongCa))).isEqualTo("clusterjar");
            for (Client client : Client.values()) {
                assertThat(write(shop(client, Encrypted.class, CORRECT_CA).property(KEEP, true)))
                        .isEqualTo("shop");
                assertThatThrownBy(() ->
                                write(shop(client, Encrypted.class, wrongCa).property(KEEP, true)))
                        .hasStackTraceContaining("PKIX");
            }
        }
        assertThatThrownBy(() ->
                        write(shop(Client.LETTUCE, Mutual.class, CORRECT_CA).property(KEEP, true)))
                .hasMessageContaining("Unable to connect");
    }

    @Test
    void shouldRefuseThePropertyWhenNoBundleWouldBeTested() {
        Map.of(
                        "a deployment with TLS", shop(Client.LETTUCE, Application.Standalone.class, CORRECT_CA),
                        "the name of a bundle", new Application(Client.LETTUCE, Encrypted.class),
                        "a client with TLS",
                                shop(Client.LETTUCE, Encrypted.class, CORRECT_CA)
                                        .redis("ssl.enabled", false))
                .forEach((requirement, application) -> assertThatThrownBy(application.property(KEEP, true)::run)
                        .hasMessageContaining(KEEP + "=true requires " + requirement));
    }
}
