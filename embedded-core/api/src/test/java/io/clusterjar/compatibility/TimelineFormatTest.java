package io.clusterjar.compatibility;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Version 1 of the timeline's JSON Lines may gain kinds and fields. It never loses or retypes one. */
class TimelineFormatTest {
    private static final Path FIELDS = Path.of("src/test/resources/io/clusterjar/compatibility/timeline-fields.txt");

    @Test
    void shouldWriteExactlyTheRecordedFieldsWhenEveryKindOfLineOccurs() throws IOException {
        TimelineFields.current().assertMatches(FIELDS);
    }
}
