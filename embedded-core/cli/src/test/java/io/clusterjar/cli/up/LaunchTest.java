package io.clusterjar.cli.up;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.cli.support.UsageException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LaunchTest {
    private final Path bin;
    private final Map<String, String> environment =
            new HashMap<>(Probe.builder(List.of()).environment());

    LaunchTest(@TempDir Path directory) throws IOException {
        bin = Files.createDirectory(directory.resolve("my tools"));
    }

    @Test
    void shouldPassArgumentsUnchangedWhenAShellWouldInterpretThem() throws Exception {
        List<String> words =
                List.of("", "a b", "{\"a\": 1}", "\"q\"", "c:\\a b\\", "\\\"", "*", "%PATH%", "$HOME", "a&b");

        assertReceives(Probe.command("arguments"), words);
    }

    @Test
    @EnabledOnOs(value = OS.WINDOWS, disabledReason = "needs cmd.exe")
    void shouldPassArgumentsUnchangedWhenTheProgramIsABatchFile() throws Exception {
        List<String> probe = Probe.command("arguments");
        Files.writeString(
                bin.resolve("build.cmd"),
                "@\"" + probe.get(0) + "\" " + String.join(" ", probe.subList(1, probe.size())) + " %*\r\n");
        environment.keySet().removeIf("PATH"::equalsIgnoreCase);
        environment.put("Path", bin.toString());

        assertReceives(List.of("build"), List.of("verify", "-Dtest=A,B", "a b", "a&b", "a|b", "(c)", "*"));
    }

    @Test
    void shouldFindTheBatchFileWhenWindowsAlsoHasAShellScript() throws IOException {
        Files.createFile(bin.resolve("mvn"));
        Path batch = Files.createFile(bin.resolve("mvn.cmd"));
        Launch launch = new Launch(Map.of("Path", "missing;\"" + bin + "\"", "PATHEXT", ".EXE;.CMD"), true);

        for (String name : List.of("mvn", "mvn.cmd", bin.resolve("mvn").toString())) {
            assertThat(launch.builder(List.of(name, "verify", "a&b")).command())
                    .endsWith("/c", "\"\"" + batch + "\" verify \"a&b\"\"");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%PATH%", "a\"b", "a\nb"})
    void shouldRefuseAnArgumentWhenABatchFileWouldInterpretIt(String argument) throws IOException {
        Files.createFile(bin.resolve("mvn.cmd"));
        Launch launch = new Launch(Map.of("PATH", bin.toString()), true);

        assertThatThrownBy(() -> launch.builder(List.of("mvn", argument)))
                .isInstanceOf(UsageException.class)
                .hasMessageContainingAll(argument, "mvn.cmd", "use an environment variable");
    }

    @Test
    void shouldFindTheProgramWhenItIsOnThePath() {
        Path directory = Path.of(System.getProperty("java.home"), "bin");

        ProcessBuilder builder = Launch.of(Map.of("PATH", directory.toString())).builder(List.of("java"));

        assertThat(Path.of(builder.command().get(0))).hasParentRaw(directory);
    }

    @Test
    void shouldKillTheProcessWhenItOutlastsTheGracePeriod() throws IOException {
        try (ChildProcess child = ChildProcess.start(Probe.builder(Probe.command("stubborn")));
                BufferedReader out = child.process().inputReader(UTF_8)) {
            assertThat(out.readLine()).isEqualTo("waiting");

            child.end(Duration.ZERO, Duration.ZERO);

            assertThat(child.process().isAlive()).isFalse();
            assertThat(child.exitCode()).isNotZero();
        }
    }

    /** The descendant remains a zombie where process 1 reaps no orphans. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void shouldNotWaitForTheGracePeriodWhenAnOrphanHasExited() throws IOException {
        Duration grace = Duration.ofSeconds(30);
        String script = "PATH=$PATH:/bin:/usr/bin; tail -f /dev/null & echo waiting; exec cat";
        ProcessBuilder parent = new ProcessBuilder("sh", "-c", script);
        try (ChildProcess child = ChildProcess.start(parent);
                BufferedReader out = child.process().inputReader(UTF_8)) {
            assertThat(out.readLine()).isEqualTo("waiting");
            long startNs = System.nanoTime();

            child.end(Duration.ZERO, grace);

            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isLessThan(grace);
        }
    }

    @Test
    void shouldNotTerminateTheProcessWhenItExitsDuringTheWait() throws IOException {
        // The process is still starting when the wait begins.
        try (ChildProcess child = ChildProcess.start(Probe.builder(Probe.command("arguments")))) {
            child.end(Duration.ofMinutes(1), Duration.ZERO);

            assertThat(child.exitCode()).isZero();
        }
    }

    private void assertReceives(List<String> program, List<String> arguments) throws Exception {
        List<String> command = new ArrayList<>(program);
        command.addAll(arguments);
        Process process = Launch.of(environment).builder(command).start();
        try (BufferedReader out = process.inputReader(UTF_8)) {
            assertThat(out.lines().toList())
                    .isEqualTo(arguments.stream().map(it -> "<" + it + ">").toList());
        }
        assertThat(process.waitFor()).isZero();
    }
}
