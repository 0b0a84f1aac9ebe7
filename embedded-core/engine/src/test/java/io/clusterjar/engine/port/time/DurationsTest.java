package io.clusterjar.engine.port.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @CsvSource({
        "0s, PT0S",
        "200us, PT0.0002S",
        "0.000001ms, PT0.000000001S",
        "250ms, PT0.25S",
        "' 15 s ', PT15S",
        "1.5s, PT1.5S",
        "5m, PT5M",
        "2m30s, PT2M30S",
        "1m5ms, PT1M0.005S",
        "30d0.5s, P30DT0.5S",
        "999999999d, P999999999D",
        "3000000001ms, PT3000000.001S",
        "pt1.5s, PT1.5S",
        "-1.5s, PT-1.5S",
        "-PT2H, PT-2H"
    })
    void shouldParseTextAndItsFormattedForm(String text, Duration duration) {
        assertThat(Durations.parseSigned("offset", text)).isEqualTo(duration);
        assertThat(Durations.parseSigned("offset", Durations.format(duration))).isEqualTo(duration);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "5", "s", "1.s", "1s2m", "1s1s", "--1s", "1w", "1e3s", "0.0001us", "soon"})
    void shouldNameTheSettingAndShowExamplesWhenTextIsNoDuration(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Durations.parseSigned("delay", text))
                .withMessage("delay=\"" + text + "\" is not a duration such as 200us, 250ms, 15s, 2m30s, 2h or 30d");
    }

    @ParameterizedTest
    @CsvSource({
        "-1ms, must not be negative",
        "PT-1S, must not be negative",
        "999999999d1us, exceeds the limit of 999999999d",
        "-PT-9223372036854775808S, exceeds the limit of 999999999d"
    })
    void shouldRejectDurationWhenOutOfRange(String text, String problem) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Durations.parse("delay", text))
                .withMessage("delay=\"" + text + "\" " + problem);
    }

    @Test
    void shouldShortenTextAndHideControlCharactersWhenRejecting() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Durations.parse(null, "\033" + "9".repeat(100_000)))
                .withMessageStartingWith("\"?" + "9".repeat(63) + "...\" is not");
    }
}
