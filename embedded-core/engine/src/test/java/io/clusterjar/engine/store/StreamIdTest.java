package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.util.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamIdTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0-0",
                "9-10",
                "1766738400000-99",
                "999999999999999999-1000000000000000000",
                "9223372036854775807-9223372036854775807",
                "9223372036854775808-1",
                "1-18446744073709551615"
            })
    void shouldWriteUnsignedDigitsWhenConvertedToBytes(String text) {
        String[] parts = text.split("-", 2);
        StreamId id = new StreamId(Long.parseUnsignedLong(parts[0]), Long.parseUnsignedLong(parts[1]));

        assertThat(Bytes.text(id.text())).isEqualTo(text);
    }
}
