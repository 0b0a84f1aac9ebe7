package io.clusterjar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What only a separate JVM shows: signals, and the server's exit. */
@Tag("slow")
class ProcessTest {
    private static final int SIGTERM_EXIT_CODE = 143;

    private final Path home;

    ProcessTest(@TempDir Path home) {
        this.home = home;
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
    void shouldSaveAndCleanUpWhenUpIsTerminated(@TempDir Path data) throws Exception {
        Process process = start("up", "--standalone", "--port", "0", "--directory", data.toString());
        try (BufferedReader out = process.inputReader(UTF_8)) {
            assertThat(out.lines().anyMatch(line -> line.contains("Ctrl-C"))).isTrue();
            Invocation.start(home, "exec", "node-1", "--", "SET", "cart:42", "book")
                    .succeeds();

            process.toHandle().destroy();

            assertThat(out.lines().toList())
                    .noneMatch(line -> line.contains("Exception") || line.contains("clusterjar: "));
            assertThat(process.waitFor()).isEqualTo(SIGTERM_EXIT_CODE);
        } finally {
            process.destroyForcibly();
        }
        assertThat(home).isEmptyDirectory();
        assertThat(data.resolve("node-1").resolve("dump.rdb")).isNotEmptyFile();
    }

    @Test
    void shouldPassAllArgumentsToTheServerWhenTheCommandIsServer() throws Exception {
        Process process = start("server", "--version", "--server-version", "valkey-9.1");
        try {
            assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                    .contains("Valkey server v=9.1");
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void shouldFindTheDeploymentWhenItsHostHasAnUnderscore(@TempDir Path etc) throws Exception {
        Path hosts = Files.writeString(etc.resolve("hosts"), "127.0.0.1 my_service localhost\n");
        ProcessBuilder up = tool("up", "--standalone", "--port", "0", "--api-host", "my_service");
        ProcessBuilder status = tool("status");
        List.of(up, status).forEach(tool -> tool.command().add(1, "-Djdk.net.hosts.file=" + hosts));
        Process process = up.start();
        try (BufferedReader out = process.inputReader(UTF_8)) {
            assertThat(out.lines().anyMatch(line -> line.contains("http://my_service:")))
                    .isTrue();

            assertThat(status.start().getInputStream()).asString(UTF_8).contains("node-1", "running");

            Invocation.start(home, "down").succeeds();
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere, LC_ALL does not select the encoding of arguments")
    void shouldRefuseAnArgumentWhenTheLocaleCannotDecodeIt() throws Exception {
        ProcessBuilder tool = tool("exec", "node-1", "GET");
        tool.command().addAll(0, List.of("sh", "-c", "exec \"$@\" \"$(printf 'caf\\303\\251')\"", "sh"));
        tool.environment().put("LC_ALL", "C");
        Process process = tool.start();

        assertThat(process.getInputStream()).asString(UTF_8).contains("select a UTF-8 locale");
        assertThat(process.waitFor()).isEqualTo(2);
    }

    private Process start(String... args) throws IOException {
        return tool(args).start();
    }

    private ProcessBuilder tool(String... args) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(args));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("CLUSTERJAR_"));
        builder.environment().put("CLUSTERJAR_HOME", home.toString());
        return builder;
    }
}
