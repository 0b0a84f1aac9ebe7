package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CipherSelectorTest {
    private final CipherSelector selector = new CipherSelector(new String[] {
        "TLS_AES_256_GCM_SHA384",
        "TLS_AES_128_GCM_SHA256",
        "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
        "TLS_DHE_RSA_WITH_AES_128_CBC_SHA256",
        "TLS_RSA_WITH_AES_128_CBC_SHA"
    });

    @ParameterizedTest
    @CsvSource({
        "ECDHE-ECDSA-AES256-GCM-SHA384, ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
        "ECDHE-RSA-CHACHA20-POLY1305:!aNULL, ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
        "AES128-SHA, RSA_WITH_AES_128_CBC_SHA",
        "DHE-RSA-AES128-SHA256 AES128-SHA, DHE_RSA_WITH_AES_128_CBC_SHA256 RSA_WITH_AES_128_CBC_SHA",
        "ECDHE+AESGCM, ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 ECDHE_RSA_WITH_AES_128_GCM_SHA256",
        "DEFAULT:!ECDHE:@STRENGTH, DHE_RSA_WITH_AES_128_CBC_SHA256 RSA_WITH_AES_128_CBC_SHA",
        "nix:TLS_RSA_WITH_AES_128_CBC_SHA, RSA_WITH_AES_128_CBC_SHA"
    })
    void shouldSelectMatchingCiphers(String cipherList, String found) {
        assertThat(selector.selectTls12(cipherList)).containsExactly(("TLS_" + found.replace(" ", " TLS_")).split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nix", "ECDHE-RSA-RC4-SHA", "DEFAULT:!ALL", "TLS_AES_256_GCM_SHA384"})
    void shouldRejectAListThatMatchesNoCipher(String cipherList) {
        assertThatThrownBy(() -> selector.selectTls12(cipherList))
                .hasMessage("Failed to configure ciphers: " + cipherList);
    }

    @Test
    void shouldSkipUnknownTls13SuitesUnlessNoneRemains() {
        assertThat(selector.selectTls13("TLS_AES_128_GCM_SHA256:TLS_AES_128_CCM_SHA256"))
                .containsExactly("TLS_AES_128_GCM_SHA256");
        assertThatThrownBy(() -> selector.selectTls13("TLS_AES_128_CCM_SHA256")).hasMessageContaining("ciphersuites");
    }

    @ParameterizedTest
    @ValueSource(strings = {"!NOSUCH", "-NOSUCH", "@SECLEVEL=3"})
    void shouldRefuseARestrictionThatItCannotApply(String restriction) {
        assertThatThrownBy(() -> selector.selectTls12("HIGH:" + restriction))
                .hasMessageEndingWith("cannot apply " + restriction);
    }

    @Tag("slow")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems have no OpenSSL")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "HIGH:!aNULL:!SHA1",
                "HIGH:!aNULL:!RSA",
                "EECDH+AESGCM",
                "EECDH+AESGCM:EDH+AESGCM:!aRSA",
                "!SHA:ALL",
                "DEFAULT:!MEDIUM",
                "ALL:-AES:AES256",
                "ALL:!kRSA:!DSS:!AES128:+ECDSA",
                "kEECDH:kEDH:!SHA256:!SHA384",
                "TLSv1.2:!CHACHA20",
                "HIGH:!SSLv3:!TLSv1",
                "ECDHE:!CBC:DH",
                "ALL:!DH:!3DES:!RC4:!MD5:!PSK:!EXP:!LOW:!eNULL:!CAMELLIA:!ARIA:!SEED",
                "ECDHE-RSA-AES128-CCM:ECDHE-RSA-AES128-GCM-SHA256:AES128-CCM"
            })
    void shouldSelectWhatOpenSslSelects(String cipherList) throws Exception {
        String[] supported = SSLContext.getDefault().getSupportedSSLParameters().getCipherSuites();
        Process openssl = new ProcessBuilder("openssl", "ciphers", "-stdname", cipherList).start();
        List<String> expected = openssl.inputReader()
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .filter(suite -> suite.contains("_WITH_") && List.of(supported).contains(suite))
                .toList();

        assertThat(openssl.waitFor()).isZero();
        assertThat(new CipherSelector(supported).selectTls12(cipherList)).containsExactlyInAnyOrderElementsOf(expected);
    }
}
