package io.clusterjar.runtime.os;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemSentinelEnvironmentTest {
    private final SystemSentinelEnvironment environment = new SystemSentinelEnvironment(true);

    /** Otherwise a sentinel would treat one server as several. */
    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1", "0:0:0:0:0:0:0:1, ::1", "FD00::0:5, fd00::5", "fe80::1%eth0, fe80::1%eth0"})
    void shouldNormaliseAddresses(String host, String text) {
        assertThat(environment.resolve(host)).isEqualTo(text);
    }

    @Test
    void shouldTreatAnInvalidPathAsNotExecutable() {
        assertThat(environment.isExecutable("/opt/a\0")).isFalse();
    }
}
