package io.clusterjar.compatibility;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Version 1 of the timeline's JSON Lines may gain kinds and fields. It never loses or retypes one. */
class TimelineFormatTest {
    @Test
    void shouldWriteExactlyTheRecordedFieldsWhenEveryKindOfLineOccurs() throws IOException {
        TimelineFields.current().assertMatches(Baseline.file("timeline-fields.txt"));
    }
}
