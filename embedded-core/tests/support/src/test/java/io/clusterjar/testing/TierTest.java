package io.clusterjar.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TierTest {
    @ParameterizedTest
    @CsvSource({"'slow,long', quick", "slow, quick", "long, slow", "'', all"})
    void shouldSelectTheTierWhenTagsAreExcluded(String excludedTags, String tier) {
        assertThat(Tier.selectFor(excludedTags, "quick", "slow", "all")).isEqualTo(tier);
    }

    @Tag("slow")
    @Test
    void shouldSelectAllRepetitionsWhenSlowTestsRun() {
        assertThat(Tier.select("quick", "all")).isEqualTo("all");
    }

    @Tag("long")
    @Test
    void shouldSelectTheLastValueWhenLongTestsRun() {
        assertThat(Tier.select("quick", "slow", "all")).isEqualTo("all");
    }
}
