package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpringVersionsTest {
    @ParameterizedTest
    @CsvSource({
        "3.5.4, 6.2.9, 3.5.2, Spring Boot 3.5.5, Spring Boot 3.5.4",
        "3.4.13, 6.2.15, 3.4.13, Spring Boot 3.5.5, Spring Boot 3.4.13",
        "2.3.12.RELEASE, 5.2.15.RELEASE, 2.3.9.RELEASE, Spring Boot 3.5.5, Spring Boot 2.3.12.RELEASE",
        "3.5.5, 6.2.10, 3.4.13, Spring Data Redis 3.5, Spring Data Redis 3.4.13",
        ", 6.1.21, , Spring Framework 6.2, Spring Framework 6.1.21"
    })
    void shouldNameOneMinimumWhenAVersionIsTooOld(
            String boot, String framework, String dataRedis, String minimum, String found) {
        assertThatIllegalStateException()
                .isThrownBy(new SpringVersions(boot, framework, dataRedis)::requireSupported)
                .withMessage(
                        "clusterjar-spring requires %s or later, but the class path has %s; upgrade it",
                        minimum, found);
    }

    @ParameterizedTest
    @CsvSource({"3.5.5, 6.2.0, 3.5.0", "3.5.16, 6.2.19, 3.10.0", "4.0.0-M1, 7.0.0-SNAPSHOT, 10.0.0", ", , "})
    void shouldAcceptTheMinimumAndLaterOrUnknownVersions(String boot, String framework, String dataRedis) {
        assertThatCode(new SpringVersions(boot, framework, dataRedis)::requireSupported)
                .doesNotThrowAnyException();
    }

    @Test
    void shouldFindEachVersionOnTheClassPath() {
        assertThat(SpringVersions.onClassPath()).hasNoNullFieldsOrProperties();
    }

    @Test
    void shouldIgnoreTheVersionWhenTheManifestBelongsToAnotherProject() {
        assertThat(SpringVersions.inManifest(Test.class.getName(), "spring-core"))
                .isNull();
    }
}
