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
}
