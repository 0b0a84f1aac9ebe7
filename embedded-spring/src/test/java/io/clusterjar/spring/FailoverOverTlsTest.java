package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.context.SpringBootTest;

/** Runs the failover test over TLS, in an application that configures its own SSL bundle for production. */
@SpringBootTest(
        classes = SampleApplication.class,
        properties = {"spring.data.redis.ssl.bundle=production", "spring.data.redis.ssl.enabled=true"})
@EmbeddedRedisCluster(
        masters = 3,
        replicas = 1,
        tls = true,
        config = "tls-auth-clients=yes",
        clientDefaults = ClientDefaults.FAST_FAILOVER)
@Tag("slow")
class FailoverOverTlsTest extends FailoverTest {
    @Test
    void shouldHaveTheCertificatesAsABundle(@Autowired SslBundles bundles) {
        assertThat(bundles.getBundle("clusterjar").createSslContext()).isNotNull();
    }
}
