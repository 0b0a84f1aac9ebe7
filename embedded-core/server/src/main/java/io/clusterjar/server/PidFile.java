package io.clusterjar.server;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The server's PID file. */
final class PidFile {
    private static final String DEFAULT_PATH = "/var/run/redis.pid";

    private final Path path;
    private final ServerLog log;

    private PidFile(Path path, ServerLog log) {
        this.path = path;
        this.log = log;
    }

    /** Writes the file that {@code pidfile} names. A daemon falls back to the default path. */
    static Optional<PidFile> write(ServerConfig config, Path directory, ServerLog log) {
        String name = config.text(ConfigKey.PIDFILE);
        if (name.isEmpty() && !Daemon.isCurrentProcess()) {
            return Optional.empty();
        }
        Path path = directory.resolve(name.isEmpty() ? DEFAULT_PATH : name);
        try {
            Files.writeString(path, ProcessHandle.current().pid() + "\n");
            return Optional.of(new PidFile(path, log));
        } catch (IOException e) {
            log.warning("Failed to write PID file: " + e);
            return Optional.empty();
        }
    }

    void remove() {
        log.notice("Removing the pid file.");
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            log.warning("Can't remove the pid file: " + e);
        }
    }
}
