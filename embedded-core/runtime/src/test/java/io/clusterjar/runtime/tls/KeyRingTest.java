package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyRingTest {
    private static final char[] PASSWORD = KeyRing.STORE_PASSWORD.toCharArray();

    /** The JDK's 10,000 iterations, as a DER integer. */
    private static final String DEFAULT_ITERATIONS = "02 02 27 10";

    private final KeyRing ring = KeyRing.generate(List.of("127.0.0.1"));

    @AfterEach
    void delete() {
        ring.delete();
    }

    @Test
    void shouldWriteStoresThatOpenWithoutASlowKeyDerivation() throws Exception {
        for (Path file : List.of(ring.trustStore(), ring.keyStore())) {
            assertThat(HexFormat.ofDelimiter(" ").formatHex(Files.readAllBytes(file)))
                    .doesNotContain(DEFAULT_ITERATIONS);
        }
    }

    @Test
    void shouldWriteOnlyItsOwnEntriesAndRequireThePassword() throws Exception {
        KeyStore trusted = KeyStore.getInstance(ring.trustStore().toFile(), PASSWORD);
        KeyStore keys = KeyStore.getInstance(ring.keyStore().toFile(), PASSWORD);

        assertThat(Collections.list(trusted.aliases())).containsExactly("ca");
        assertThat(Collections.list(keys.aliases())).containsExactly("client");
        assertThat(keys.getKey("client", PASSWORD)).isNotNull();
        assertThat(keys.getCertificateChain("client")).endsWith(trusted.getCertificate("ca"));
        assertThatIOException()
                .isThrownBy(() -> KeyStore.getInstance(ring.keyStore().toFile(), "wrong".toCharArray()));
    }
}
