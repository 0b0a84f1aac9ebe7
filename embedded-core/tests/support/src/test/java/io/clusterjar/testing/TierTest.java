package io.clusterjar.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TierTest {
    @ParameterizedTest
    @CsvSource({"'slow,long', true", "slow, true", "long, false", "'', false"})
    void shouldBeQuickOnlyWhenSlowTestsAreExcluded(String excludedTags, boolean quick) {
        assertThat(Tier.isQuick(excludedTags)).isEqualTo(quick);
    }

    @Tag("slow")
    @Test
    void shouldSelectAllRepetitionsWhenSlowTestsRun() {
        assertThat(Tier.select("quick", "all")).isEqualTo("all");
    }
}
