package io.clusterjar.frameworks;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a project with the minimum library versions and the later ones in docs/reference/supported-versions.md. */
@Tag("slow")
@Timeout(value = SnippetProject.TIMEOUT_MINUTES + 1, unit = TimeUnit.MINUTES)
class LibraryVersionsTest {
    private static final String[] ONE_TEST_PER_CLASS = {
        "AssertionsTest.shouldCollectSoftAssertions",
        "ClientsTest.shouldFollowAClusterFailover",
        "JupiterTest.shouldFail",
        "LinkageTest.shouldCallOnlyMethodsThatTheOldLibrariesHave",
        "SimulationTest.shouldShrinkAFailure"
    };

    @TempDir
    Path directory;

    @Test
    void shouldWorkWithTheMinimumVersions() throws Exception {
        SnippetProject.named("library-versions").verify(directory, ONE_TEST_PER_CLASS);
    }

    /** A new project gets these versions. The build itself uses JUnit 5. */
    @Test
    void shouldWorkWithTheNewestVersions() throws Exception {
        SnippetProject.named(
                        "library-versions",
                        "-Djupiter.version=6.1.3",
                        "-Dplatform.version=6.1.3",
                        "-Djedis.version=8.0.2",
                        "-Dlettuce.version=7.9.0.RELEASE",
                        "-Dredisson.version=4.9.0")
                .verify(directory, ONE_TEST_PER_CLASS);
    }

    /** These versions take the code paths between those of the oldest and the current versions. */
    @Test
    @Tag("long")
    void shouldWorkWithVersionsInBetween() throws Exception {
        SnippetProject.named(
                        "library-versions",
                        "-Djupiter.version=5.11.4",
                        "-Dplatform.version=1.11.4",
                        "-Djedis.version=5.0.2",
                        "-Dlettuce.version=6.2.7.RELEASE",
                        "-Dredisson.version=3.52.0",
                        "-Dagrona.version=1.23.1",
                        "-Djctools.version=3.3.0")
                .verify(directory, ONE_TEST_PER_CLASS);
    }
}
