package io.clusterjar.frameworks;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a project with the minimum library versions and the newest ones in docs/reference/supported-versions.md. */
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
    @Tag("long")
    void shouldWorkWithTheNewestVersions() throws Exception {
        SnippetProject.named(
                        "library-versions",
                        "-Djupiter.version=6.1.3",
                        "-Dplatform.version=6.1.3",
                        "-Djedis.version=8.0.2",
                        "-Dlettuce.version=7.9.0.RELEASE",
                        "-Dredisson.version=4.9.0",
                        "-Dassertj.version=3.27.7",
                        "-Dagrona.version=2.7.2",
                        "-Djctools.version=4.0.7")
                .verify(directory, ONE_TEST_PER_CLASS);
    }
}
