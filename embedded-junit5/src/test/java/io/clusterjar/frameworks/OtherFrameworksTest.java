package io.clusterjar.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Runs the snippets of docs/guides/other-frameworks.md. They are in separate Maven projects, so that the frameworks are
 * not dependencies of this build. Each method named {@code shouldFail} there must fail with a report.
 */
@Tag("slow")
@Tag("once")
@Timeout(value = SnippetProject.TIMEOUT_MINUTES + 1, unit = TimeUnit.MINUTES)
class OtherFrameworksTest {
    @TempDir
    Path directory;

    @Test
    void shouldRunTheSnippetsOfQuarkus() throws Exception {
        verify("quarkus", "QuarkusCartTest.shouldKeepTheCartWhenItsMasterDies", "QuarkusReportTest.shouldFail");
    }

    @Test
    void shouldRunTheSnippetsOfTheOtherFrameworks() throws Exception {
        verify(
                "others",
                "MicronautCartTest.shouldStoreTheCart",
                "MicronautReportTest.shouldFail",
                "VertxCartTest.shouldStoreTheCart",
                "GlideCartTest.shouldKeepTheCartWhenItsMasterDies",
                "JUnit4ReportTest.shouldStoreTheCart",
                "JUnit4ReportTest.shouldFail",
                "TestNgReportTest.shouldStoreTheCart",
                "TestNgReportTest.shouldFail");
    }

    private void verify(String project, String... tests) throws Exception {
        String output = SnippetProject.test(project, directory);

        Map<String, String> problems = problems();
        assertThat(problems).as(output).containsKeys(tests);
        problems.forEach((test, problem) -> {
            if (test.endsWith(".shouldFail")) {
                assertThat(problem)
                        .as(test)
                        .contains("on purpose", "Redis state at test failure:", "crash of node-1", "shouldFail.html");
            } else {
                assertThat(problem).as("%s in:%n%s", test, output).isEmpty();
            }
        });
    }

    /** Returns each test's failure, error or reason for being skipped. It is empty if the test passed. */
    private Map<String, String> problems() throws Exception {
        Map<String, String> problems = new TreeMap<>();
        File reports = directory.resolve("target/surefire-reports").toFile();
        for (File report : reports.listFiles((parent, name) -> name.matches("TEST-.*\\.xml"))) {
            NodeList tests = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report)
                    .getElementsByTagName("testcase");
            for (int i = 0; i < tests.getLength(); i++) {
                Element test = (Element) tests.item(i);
                String name = test.getAttribute("classname").replace("com.example.", "") + "."
                        + test.getAttribute("name").replaceFirst("\\(.*", "");
                problems.put(name, text(test, "failure") + text(test, "error") + text(test, "skipped"));
            }
        }
        return problems;
    }

    private static String text(Element test, String tag) {
        NodeList found = test.getElementsByTagName(tag);
        return found.getLength() == 0 ? "" : tag + ": " + found.item(0).getTextContent();
    }
}
