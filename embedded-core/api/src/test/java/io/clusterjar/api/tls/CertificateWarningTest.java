package io.clusterjar.api.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.internal.settings.StartChecks;
import io.clusterjar.runtime.tls.KeyRing;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The warning about certificates with which real servers could not connect to each other. */
class CertificateWarningTest {
    private final KeyRing own = KeyRing.generate(List.of("127.0.0.1"));
    private final KeyRing other = KeyRing.generate(List.of("127.0.0.1"));
    private final Logger logger = Logger.getLogger(StartChecks.class.getName());
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @BeforeEach
    void captureWarnings() {
        logger.setFilter(entry -> {
            boolean isOfThisTest = entry.getMessage().contains(own.serverFile().toString());
            if (isOfThisTest) {
                warnings.add(entry.getMessage());
            }
            return !isOfThisTest;
        });
    }

    @AfterEach
    void cleanUp() {
        logger.setFilter(null);
        own.delete();
        other.delete();
    }

    private List<String> warningsAtStart(DeploymentBuilder<?> builder, KeyRing trusted) {
        warnings.clear();
        builder.tls()
                .config("tls-cert-file", own.serverFile().toString())
                .config("tls-key-file", own.serverKeyFile().toString())
                .config("tls-ca-cert-file", trusted.authorityFile().toString())
                .spec()
                .start()
                .close();
        return warnings;
    }

    @Test
    void shouldWarnOnceWhenPeersTrustAnUnrelatedCa() {
        for (DeploymentBuilder<?> builder : List.of(
                EmbeddedRedis.builder().replicas(2),
                EmbeddedCluster.builder().masters(3).replicas(0),
                EmbeddedSentinel.builder().replicas(0))) {
            assertThat(warningsAtStart(builder, other))
                    .singleElement()
                    .asString()
                    .contains("tls-ca-cert-file=" + other.authorityFile(), "certificate verify failed");
        }
    }

    @Test
    void shouldNotWarnWhenTheChainIsValid() {
        assertThat(warningsAtStart(EmbeddedRedis.builder().replicas(1), own)).isEmpty();
    }

    @Test
    void shouldNotWarnWhenTheNodeHasNoPeers() {
        assertThat(warningsAtStart(EmbeddedRedis.builder(), other)).isEmpty();
    }
}
