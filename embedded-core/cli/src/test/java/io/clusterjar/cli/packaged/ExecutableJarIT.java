package io.clusterjar.cli.packaged;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** clusterjar.jar works when it is copied alone to an empty directory. */
class ExecutableJarIT {
    @TempDir
    Path directory;

    @TempDir
    Path home;

    @BeforeEach
    void copyJar() throws IOException {
        Files.copy(Programs.JAR, directory.resolve("clusterjar.jar"));
    }

    @Test
    void shouldReportLostWritesWhenItRunsTheSplitBrainDemo() throws Exception {
        assertThat(Programs.run(clusterjar("demo", "split-brain"), home))
                .contains("acknowledged writes lost")
                .doesNotContain("WARNING", "Exception");
    }

    @Tag("slow")
    @Test
    void shouldContainTheModules() throws Exception {
        assertThat(Programs.run(clusterjar("simulate", "--modules", "all", "--seeds", "1"), home))
                .contains("PASSED");
    }

    @Tag("slow")
    @Test
    void shouldServeTheConsoleAndObeyCommandsWhenItIsUp() throws Exception {
        Path log = home.resolve("up.log");
        Process up = clusterjar("up", "--console", "--no-open", "--json", "--port", "0")
                .redirectError(log.toFile())
                .start();
        try (BufferedReader out = up.inputReader(StandardCharsets.UTF_8)) {
            String line = out.readLine();
            assertThat(line).as(Files.readString(log)).isNotNull();
            JsonNode ready = new ObjectMapper().readTree(line);

            URI console = URI.create(ready.get("consoleUrl").asString());
            try (InputStream page = console.toURL().openStream()) {
                assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("<script type=\"module\"");
            }
            Programs.run(clusterjar("crash", "node-2"), home);
            assertThat(Programs.run(clusterjar("status"), home)).containsPattern("node-2 .*down");
        } finally {
            up.destroy();
            up.waitFor();
        }
    }

    @Tag("slow")
    @Test
    void shouldRunAnEdgeMachineUntilItIsTerminated() throws Exception {
        Process edge = clusterjar("edge", "--directory", "data")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader out = edge.inputReader(StandardCharsets.UTF_8)) {
            assertThat(out.lines().filter(line -> line.contains("Ctrl-C")).findFirst())
                    .hasValueSatisfying(line -> assertThat(line).startsWith("Local clients connect to 127.0.0.1:"));
            edge.toHandle().destroy();

            // On Windows, destroy() kills the process without running its shutdown hooks.
            assertThat(String.join("\n", out.lines().toList()))
                    .contains(OS.WINDOWS.isCurrentOs() ? "" : "is shutting down")
                    .doesNotContain("Exception", "clusterjar: ");
        } finally {
            edge.destroyForcibly().waitFor();
        }
        assertThat(directory.resolve("data")).isDirectoryRecursivelyContaining("glob:**.aof");
    }

    private ProcessBuilder clusterjar(String... arguments) {
        List<String> command = new ArrayList<>(List.of(Programs.JAVA, "-jar", "clusterjar.jar"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("CLUSTERJAR_"));
        builder.environment().put("CLUSTERJAR_HOME", home.toString());
        return builder;
    }
}
