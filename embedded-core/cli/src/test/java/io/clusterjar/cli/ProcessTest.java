package io.clusterjar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What only a separate JVM shows: signals, and the server's exit. */
@Tag("once")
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

    private Process start(String... args) throws IOException {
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
        return builder.start();
    }
}
