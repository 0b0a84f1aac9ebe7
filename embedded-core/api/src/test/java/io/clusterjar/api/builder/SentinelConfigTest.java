package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.EmbeddedSentinel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SentinelConfigTest {
    @ParameterizedTest
    @CsvSource({
        "down-after-milliseconds, 5s, down-after-milliseconds=5s is not a number of 1 or more",
        "Parallel-Syncs, 0, parallel-syncs=0 is not a number of 1 or more",
        "announce-port, 70000, announce-port=70000 is not a number from 0 to 65535",
        "resolve-hostnames, true, resolve-hostnames=true is not yes or no",
        "port, 26379, port=26379: use sentinelPort(..)",
        "quorum, 2, quorum=2: use quorum(..)",
        "loglevel, loud, 'loglevel=loud: argument(s) must be one of the following: debug, verbose, notice, warning, nothing'",
        "nosuch, 1, Unknown parameter nosuch"
    })
    void shouldRejectAnInvalidOptionImmediately(String name, String value, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedSentinel.builder().sentinelConfig(name, value))
                .withMessage(message);
    }
}
