package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds projects with other Spring Boot versions, and the JUnit, clients and Spring Data that those manage. */
@Tag("slow")
@Timeout(value = BootProject.TIMEOUT_MINUTES + 1, unit = TimeUnit.MINUTES)
class OtherBootVersionsTest {
    private static final String TESTS = "src/test/java/io/clusterjar/anyboot";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"2.7.18, 3.21.0, 27", "4.2.1, 4.9.0, 41"})
    void shouldPassWithManagedVersions(String boot, String redisson, String redissonData) throws Exception {
        BootProject project = BootProject.create("managed", directory);
        project.add(TESTS);
        project.add("src/test/resources");
        List<String> arguments = new ArrayList<>(List.of(
                "-Dboot=" + boot,
                "-Dredisson=" + redisson,
                "-Dredisson.data=" + redissonData,
                "-DexcludedGroups=long"));
        if (boot.startsWith("2.")) {
            Files.delete(directory.resolve(TESTS).resolve("InjectedCombination.java"));
        }
        if (boot.startsWith("2.") || boot.startsWith("3.0.")) {
            Files.delete(directory.resolve(TESTS).resolve("ServiceConnectionTest.java"));
        } else {
            arguments.add("-Pservice-connection");
        }

        assertThat(project.test(arguments.toArray(String[]::new)))
                .contains("WholeApplicationTest$LettuceInACluster", "AutoConfiguredClientTest", "OwnClientTest")
                .containsPattern("Tests run: \\d{2,3}, Failures: 0, Errors: 0, Skipped: [0-2]\\R");
    }

    @ParameterizedTest
    @CsvSource({
        "3.0.13, 3.24.3, 30",
        "3.1.12, 3.24.3, 31",
        "3.3.13, 3.37.0, 33",
        "3.4.7, 3.45.1, 34",
        "3.5.16, 3.52.0, 35",
        "4.0.0, 4.1.0, 40",
        "4.1.1, 4.7.0, 41"
    })
    @Tag("long")
    void shouldPassWithTheVersionsInBetween(String boot, String redisson, String redissonData) throws Exception {
        shouldPassWithManagedVersions(boot, redisson, redissonData);
    }

    /** This version has the current property names, but Lettuce 6 and no {@code read-from} property. */
    @Test
    void shouldRepairATestFromItsReportWithSpringBoot33() throws Exception {
        BootProject project = BootProject.create("managed", directory);
        project.add(TESTS);
        project.add("src/test/resources");

        assertThat(project.test(
                        "-Dboot=3.3.13",
                        "-Dredisson=3.37.0",
                        "-Dredisson.data=33",
                        "-Pservice-connection",
                        "-Dtest=RepairFromReportTest"))
                .containsPattern("Tests run: \\d{2}, Failures: 0, Errors: 0, Skipped: 0\\R");
    }

    @Test
    @Tag("long")
    void shouldPassWithJUnit4AndNoJupiter() throws Exception {
        assertThat(BootProject.create("junit4", directory).test("-Dboot=2.7.18"))
                .contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.6.15", "2.3.12.RELEASE"})
    @Tag("long")
    void shouldNameTheMinimumWhenSpringBootIsTooOld(String boot) throws Exception {
        assertThat(BootProject.create("junit4", directory).test("-Dboot=" + boot, "-Dmaven.test.failure.ignore"))
                .contains("requires Spring Boot 2.7 or later, but found Spring Boot " + boot)
                .contains("Tests run: 3, Failures: 0, Errors: 2, Skipped: 0");
    }
}
