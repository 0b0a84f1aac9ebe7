package io.clusterjar.internal.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.runtime.os.FileDisk;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class ManagedProcessTest {
    /** On the first run, another server takes the port before this one starts. */
    private static final String LATE_START_SCRIPT = """
            #!/bin/sh
            if mkdir taken 2>/dev/null; then
                port=$(sed -n 's/^port //p' "$1" | tail -n 1)
                SERVER --port "$port" --save "" >/dev/null 2>&1 & echo $! >stranger
                sleep 1
            fi
            exec SERVER "$@"
            """;

    @Test
    void shouldRetryOnAnotherPortWhenAnotherServerTakesIt(@TempDir Path directory) throws IOException {
        Path program = directory.resolve("late-server");
        Files.writeString(
                program,
                LATE_START_SCRIPT.replace(
                        "SERVER", RealRedis.require(RealServer.REDIS_7_0).toString()));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Path home = Files.createDirectory(directory.resolve("home"));
        try (FileDisk disk = new FileDisk(home)) {
            ManagedProcess server = new ManagedProcess(new ProcessServers(program), new ServerConfig(), disk);
            server.start((clientPort, busPort) -> List.of());

            assertThat(server.call("INFO", "server")).asString().contains("config_file:" + home.resolve("redis.conf"));
            server.kill();
        } finally {
            long otherPid =
                    Long.parseLong(Files.readString(home.resolve("stranger")).strip());
            ProcessHandle.of(otherPid).ifPresent(ProcessHandle::destroyForcibly);
        }
    }
}
