package io.clusterjar.cli.packaged;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OptionalProgram;
import io.clusterjar.testing.Repository;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests that are written for Node.js against clusterjar.jar: the console in Chromium, and the sample. */
@Tag("slow")
class NodeTestsIT {
    /** The browser tests start the tool many times, each time too briefly to gain from the optimising compiler. */
    private static final String SHORT_LIVED_TOOL = """
            ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", "../cli/target/clusterjar.jar"]""";

    @TempDir
    Path home;

    @Test
    @Timeout(900)
    void shouldPassTheBrowserTestsWhenChromiumDrivesTheConsole() throws Exception {
        Path control = Repository.ROOT.resolve("embedded-core/control");
        String classPath =
                control.resolve("target/test-classes") + File.pathSeparator + System.getProperty("java.class.path");

        String report = npmTest(
                control,
                Map.of(
                        "CLUSTERJAR_COMMAND",
                        SHORT_LIVED_TOOL,
                        "CLUSTERJAR_BROWSER",
                        OptionalProgram.BROWSER.require().toString(),
                        "CLUSTERJAR_TEST_CLASSPATH",
                        classPath));

        assertThat(report).containsPattern("pass [1-9]").contains("fail 0", "skipped 0");
    }

    @Test
    void shouldReproduceItsIncidentsWhenTheNodeSampleRuns() throws Exception {
        Path jar = Repository.ROOT.resolve("embedded-core/cli/target/clusterjar.jar");

        assertThat(npmTest(Repository.ROOT.resolve("samples/node"), Map.of("CLUSTERJAR_JAR", jar.toString())))
                .contains("pass 3", "fail 0");
    }

    private String npmTest(Path project, Map<String, String> environment) throws Exception {
        OptionalProgram.NODE.require();
        String npm = OptionalProgram.NPM.require().toString();
        if (!Files.exists(project.resolve("node_modules"))) {
            Programs.run(new ProcessBuilder(npm, "ci", "--no-audit", "--no-fund").directory(project.toFile()), home);
        }
        ProcessBuilder test = new ProcessBuilder(npm, "test").directory(project.toFile());
        test.environment().putAll(environment);
        test.environment().put("CLUSTERJAR_HOME", home.toString());
        // The scripts start "java". It must be the JDK of this build.
        test.environment()
                .merge(
                        "PATH",
                        Path.of(Programs.JAVA).getParent().toString(),
                        (old, jdk) -> jdk + File.pathSeparator + old);
        return Programs.run(test, home);
    }
}
