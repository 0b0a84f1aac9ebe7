package io.clusterjar.engine.port.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationsTest {
    @ParameterizedTest
    @CsvSource({
        "PT0S, 0s",
        "PT0.0005S, 0.5ms",
        "PT0.25S, 250ms",
        "PT1.5S, 1.5s",
        "PT1M, 60s",
        "PT2M30S, 2m30s",
        "PT1H, 1h",
        "P30DT0.5S, 30d0.5s",
        "PT-0.001S, -1ms",
        "PT-9223372036854775808S, -9223372036854775808s"
    })
    void shouldFormatExactly(Duration duration, String text) {
        assertThat(Durations.format(duration)).isEqualTo(text);
    }
}
