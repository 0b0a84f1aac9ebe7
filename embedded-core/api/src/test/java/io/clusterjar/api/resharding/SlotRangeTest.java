package io.clusterjar.api.resharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.SlotRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlotRangeTest {
    @Test
    void shouldParseItsStringForm() {
        SlotRange range = SlotRange.parse("5461-10922");

        assertThat(range).isEqualTo(new SlotRange(5461, 10922)).hasToString("5461-10922");
        assertThat(range.count()).isEqualTo(5462);
        assertThat(range.contains(5461) && range.contains(10922)).isTrue();
        assertThat(range.contains(5460) || range.contains(10923)).isFalse();
        assertThat(SlotRange.parse("7")).isEqualTo(new SlotRange(7, 7)).hasToString("7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "5-", "9-5", "0-16384", "a-b", "1-2-3"})
    void shouldRejectInvalidText(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SlotRange.parse(text))
                .withMessageMatching("(text=|first=).*");
    }
}
