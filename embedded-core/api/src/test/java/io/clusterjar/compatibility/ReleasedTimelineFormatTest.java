package io.clusterjar.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Version 1 of the timeline's JSON Lines may gain kinds and fields. It never loses or retypes one. */
class ReleasedTimelineFormatTest {
    @Test
    void shouldWriteEveryReleasedFieldWhenEveryKindOfLineOccurs() {
        assertThat(TimelineFields.current())
                .contains("recording version 1")
                .containsAll(Baseline.lines("timeline-fields.txt"));
    }
}
