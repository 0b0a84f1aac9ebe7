package io.clusterjar.api.tls;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.runtime.tls.KeyRing;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The refusal of certificates with which real servers could not connect to each other. */
class CertificateRefusalTest {
    private final KeyRing own = KeyRing.generate(List.of("127.0.0.1"));
    private final KeyRing other = KeyRing.generate(List.of("127.0.0.1"));

    @AfterEach
    void cleanUp() {
        own.delete();
        other.delete();
    }

    private void start(DeploymentBuilder<?> builder, KeyRing trusted) {
        builder.tls(
                        own.serverFile().toString(),
                        own.serverKeyFile().toString(),
                        trusted.authorityFile().toString())
                .start()
                .close();
    }

    @Test
    void shouldRefuseWhenPeersTrustAnUnrelatedCa() {
        for (DeploymentBuilder<?> builder : List.of(
                EmbeddedRedis.builder().replicas(2),
                EmbeddedCluster.builder().masters(3).replicas(0),
                EmbeddedSentinel.builder().replicas(0))) {
            assertThatThrownBy(() -> start(builder, other))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll(
                            own.serverFile().toString(), other.authorityFile().toString(), "no root CA");
        }
    }

    @Test
    void shouldStartWhenTheChainIsValid() {
        assertThatNoException().isThrownBy(() -> start(EmbeddedRedis.builder().replicas(1), own));
    }

    @Test
    void shouldStartWhenTheNodeHasNoPeers() {
        assertThatNoException().isThrownBy(() -> start(EmbeddedRedis.builder(), other));
    }
}
