package io.clusterjar.engine.util;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IpLiteralsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"::", "::1", "1::", "1::2", "1:2:3:4:5:6:7:8", "1:2:3:4:5:6:7::", "::ffff:1.2.3.4", "1.2.3.4"})
    void shouldAcceptAnAddressWhenItIsWellFormed(String text) {
        assertThat(IpLiterals.isLiteral(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {":1::2", "1::2:", ":", ":::", "1::2::3", "1:2:3:4:5:6:7", "1:2:3:4::5:6:7:8", "1.2.3.4::"})
    void shouldRejectAnAddressWhenItIsMalformed(String text) {
        assertThat(IpLiterals.isLiteral(text)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.9.8.7", "LocalHost", "::1", "0:0:0:0:0:0:0:1", "::1%lo", "::ffff:7f00:1"})
    void shouldRecogniseLoopbackInEachSpelling(String host) {
        assertThat(IpLiterals.isLoopback(host)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.example.com", "128.0.0.1", "0.0.0.0", "::", "::2", "::*", "fe80::1%lo", ""})
    void shouldNotTakeOtherHostsForLoopback(String host) {
        assertThat(IpLiterals.isLoopback(host)).isFalse();
    }
}
