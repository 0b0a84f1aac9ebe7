package io.clusterjar.frameworks;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the snippets of docs/guides/tests/other-frameworks.md. They are in separate Maven projects, so that the frameworks are
 * not dependencies of this build.
 */
@Tag("slow")
@Timeout(value = SnippetProject.TIMEOUT_MINUTES + 1, unit = TimeUnit.MINUTES)
class OtherFrameworksTest {
    @TempDir
    Path directory;

    @Test
    @Tag("long")
    void shouldRunTheSnippetsOfQuarkus() throws Exception {
        SnippetProject.named("quarkus")
                .verify(
                        directory,
                        "QuarkusCartTest.shouldKeepTheCartWhenItsMasterDies",
                        "QuarkusReportTest.shouldFail");
    }

    @Test
    @Tag("long")
    void shouldRunTheSnippetsOfTheOtherFrameworks() throws Exception {
        SnippetProject.named("others")
                .verify(
                        directory,
                        "MicronautCartTest.shouldStoreTheCart",
                        "MicronautReportTest.shouldFail",
                        "VertxCartTest.shouldStoreTheCart",
                        "GlideCartTest.shouldKeepTheCartWhenItsMasterDies",
                        "GlideCartTest.shouldKeepTheCartWhenItsMasterIsIsolated",
                        "JUnit4ReportTest.shouldStoreTheCart",
                        "JUnit4ReportTest.shouldFail",
                        "TestNgReportTest.shouldStoreTheCart",
                        "TestNgReportTest.shouldFail");
    }

    @Test
    @Tag("long")
    void shouldRunTheSnippetOfSpock() throws Exception {
        SnippetProject.named("spock")
                .verify(directory, "CartSpec.starts with an empty cart [item: pen, #1]", "ReportSpec.shouldFail");
    }

    @Test
    void shouldCompileForJava8() throws Exception {
        verifyRelease(8);
    }

    @Test
    @Tag("long")
    void shouldCompileForJava11() throws Exception {
        verifyRelease(11);
    }

    private void verifyRelease(int release) throws Exception {
        SnippetProject.named("java8", "-Dmaven.compiler.release=" + release)
                .verify(
                        directory,
                        "BuilderTest.shouldUseTheBuilders",
                        "BuilderTest.shouldUseTheAnnotations",
                        "RuleTest.shouldUseTheRule");
    }
}
