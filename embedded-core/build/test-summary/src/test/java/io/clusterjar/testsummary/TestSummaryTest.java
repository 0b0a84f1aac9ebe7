package io.clusterjar.testsummary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestSummaryTest {
    private static final Instant BUILD_START = Instant.parse("2026-01-01T12:00:00Z");

    @TempDir
    Path root;

    @Test
    void shouldCountMissingProgramsWhenSeveralModulesSkipTests() throws IOException {
        report("core", BUILD_START, "redis-server 7.2 is not installed", "lua5.1 is not installed");
        report("core/server", BUILD_START, "redis-server 7.2 is not installed", "this machine has no ::1");

        assertThat(TestSummary.summary(root, BUILD_START, ""))
                .containsExactly(
                        "Skipped 3 comparisons with real programs (not installed: lua5.1, redis-server 7.2)."
                                + " To enable them, run .ci/install-programs",
                        "Tests: 2 passed, 0 failed, 4 skipped");
    }

    @Test
    void shouldNameEachPartThatRefusesThisJdk() throws IOException {
        report("edge", BUILD_START, "Untested JDK: The store needs JDK 25", "Untested JDK: The store needs JDK 25");
        write("agent", BUILD_START, """
                <testsuite name="A" tests="2" skipped="2">
                <skipped message="Untested JDK: The agent needs JDK 27"/>
                <skipped message="Untested JDK: The agent needs JDK 27"/>""");

        assertThat(TestSummary.summary(root, BUILD_START, ""))
                .containsExactly(
                        "Skipped 2 tests on this JDK: The agent needs JDK 27",
                        "Skipped 2 tests on this JDK: The store needs JDK 25",
                        "Tests: 1 passed, 0 failed, 4 skipped");
    }

    @Test
    void shouldCountErrorsAsFailuresAndIgnoreTheOutputOfTests() throws IOException {
        report("core", BUILD_START);
        write("server", BUILD_START, """
                <testsuite name="A" tests="10" errors="1" skipped="4" failures="2">
                <system-out><![CDATA[<testsuite tests="50" failures="50">]]></system-out>""");

        assertThat(TestSummary.summary(root, BUILD_START, "")).containsExactly("Tests: 4 passed, 3 failed, 4 skipped");
    }

    @Test
    void shouldPrintNothingWhenOnlyAnEarlierBuildSkippedTests() throws IOException {
        report("core", BUILD_START.minusSeconds(1), "lua5.1 is not installed");

        assertThat(TestSummary.summary(root, BUILD_START, "slow,long")).isEmpty();
    }

    @Test
    void shouldNameTheNextTierWhenTagsAreExcluded() throws IOException {
        report("core/modules/json", BUILD_START);

        assertThat(TestSummary.summary(root, BUILD_START, "slow,long"))
                .first()
                .asString()
                .contains("the slow tests", "add -Pslow");
        assertThat(TestSummary.summary(root, BUILD_START, "long"))
                .first()
                .asString()
                .contains("the longest tests");
        assertThat(TestSummary.summary(root, BUILD_START, "")).containsExactly("Tests: 1 passed, 0 failed, 0 skipped");
    }

    private void report(String module, Instant written, String... reasons) throws IOException {
        StringBuilder xml = new StringBuilder(
                "<testsuite tests=\"" + (reasons.length + 1) + "\" skipped=\"" + reasons.length + "\">\n");
        for (String reason : reasons) {
            xml.append("<testcase><skipped type=\"org.opentest4j.TestAbortedException\"><![CDATA[")
                    .append("org.opentest4j.TestAbortedException: Assumption failed: ")
                    .append(reason)
                    .append("\n]]></skipped></testcase>\n");
        }
        write(module, written, xml.toString());
    }

    private void write(String module, Instant written, String xml) throws IOException {
        Path directory = Files.createDirectories(root.resolve(module).resolve("target/surefire-reports"));
        Files.setLastModifiedTime(Files.writeString(directory.resolve("TEST-A.xml"), xml), FileTime.from(written));
    }
}
