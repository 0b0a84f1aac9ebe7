package io.clusterjar.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code OldLibrariesTest} in embedded-junit5 checks the messages with the jars of old versions. */
class RedisLibraryTest {
    @ParameterizedTest
    @CsvSource({
        "JEDIS, 5.2.0, true",
        "JEDIS, 6.0.0-beta2, false",
        "JEDIS, 10.0.0, false",
        "JEDIS, main-SNAPSHOT, false",
        "LETTUCE, 6.5.5.RELEASE, true",
        "LETTUCE, 6.6.0.RELEASE, false",
        "LETTUCE, 7.0.0.RELEASE, false",
        "REDISSON, 3.9.1, true",
        "REDISSON, 3.51-SNAPSHOT, true",
        "REDISSON, 3.52.0, false",
        "REDISSON, 3, false"
    })
    void shouldCompareAVersionWithTheMinimum(RedisLibrary library, String version, boolean isTooOld) {
        assertThat(library.isTooOld(version)).isEqualTo(isTooOld);
    }
}
