package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelineFileNameTest {
    @ParameterizedTest
    @CsvSource({"<init>, _init_", "is it lost?, is it lost_", "shouldKeepWrites, shouldKeepWrites"})
    void shouldReplaceCharactersThatWindowsForbidsInFileNames(String method, String expected) {
        assertThat(new TimelineFiles.CallSite("OrderTest", method).method()).isEqualTo(expected);
    }
}
