package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds projects with other Spring Boot versions, and the JUnit, clients and Spring Data that those manage. */
@Tag("slow")
@Timeout(value = BootProject.TIMEOUT_MINUTES + 1, unit = TimeUnit.MINUTES)
class OtherBootVersionsTest {
    private static final String OLDEST = "3.5.5";
    private static final String TESTS = "src/test/java/io/clusterjar/anyboot";

    @TempDir
    Path directory;

    @Test
    void shouldPassWithTheOldestVersions() throws Exception {
        assertPasses(OLDEST, "3.52.0", "35", Tier.isLong() ? "" : "slow");
    }

    /** {@code spring-boot-testcontainers} 4.1.4 does not resolve. */
    @ParameterizedTest
    @CsvSource({"4.0.0, 4.1.0, 40", "4.1.3, 4.9.0, 41", "4.2.1, 4.9.0, 42"})
    @Tag("long")
    void shouldPassWithLaterVersions(String boot, String redisson, String redissonData) throws Exception {
        assertPasses(boot, redisson, redissonData, "long");
    }

    /** @param excludedTags selects the seeds and cases of {@link Tier} */
    private void assertPasses(String boot, String redisson, String redissonData, String excludedTags) throws Exception {
        BootProject project = BootProject.create("managed", directory);
        project.add(TESTS);
        project.add("src/test/resources");

        assertThat(project.test(
                        "-Dboot=" + boot,
                        "-Dredisson=" + redisson,
                        "-Dredisson.data=" + redissonData,
                        "-DexcludedGroups=long",
                        "-Dclusterjar.test.excludedTags=" + excludedTags))
                .contains("AutoConfiguredClientTest", "OwnClientTest")
                .containsPattern("Tests run: \\d{3}, Failures: 0, Errors: 0, Skipped: 0\\R");
        assertThat(directory.resolve("target/surefire-reports/TEST-io.clusterjar.anyboot.WholeApplicationTest.xml"))
                .content()
                .contains("LettuceInACluster");
    }

    @Test
    @Tag("long")
    void shouldPassWithJUnit4AndNoJupiter() throws Exception {
        assertThat(BootProject.create("junit4", directory).test("-Dboot=" + OLDEST))
                .contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0");
    }

    @ParameterizedTest
    @CsvSource({
        "3.4.7, 3.45.1, 34, 'requires Spring Boot 3.5.5 or later, but the class path has Spring Boot 3.4.7'",
        "3.5.5, 3.51.0, 35, 'requires Redisson 3.52 or later, but the class path has Redisson 3.51.0'"
    })
    @Tag("long")
    void shouldNameTheMinimumWhenAVersionIsTooOld(String boot, String redisson, String redissonData, String message)
            throws Exception {
        assertThat(BootProject.create("managed", directory)
                        .test(
                                "-Dboot=" + boot,
                                "-Dredisson=" + redisson,
                                "-Dredisson.data=" + redissonData,
                                "-Dmaven.test.failure.ignore"))
                .contains(message, "Tests run: 1, Failures: 0, Errors: 1, Skipped: 0");
    }

    @Test
    @Tag("long")
    void shouldNameTheMinimumWhenJupiterIsTooOld() throws Exception {
        BootProject project = BootProject.create("managed", directory);
        Path pom = directory.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replaceFirst("<dependencies>", """
                $0<dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>5.11.4</version>
                <type>pom</type><scope>import</scope></dependency>"""));

        assertThat(project.test(
                        "-Dboot=" + OLDEST, "-Dredisson=3.52.0", "-Dredisson.data=35", "-Dmaven.test.failure.ignore"))
                .contains(
                        "requires JUnit 5.12 or later, but the class path has JUnit 5.11.4",
                        "Tests run: 1, Failures: 0, Errors: 1, Skipped: 0");
    }
}
