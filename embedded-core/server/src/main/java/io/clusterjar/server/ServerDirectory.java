package io.clusterjar.server;

import io.clusterjar.engine.config.InvalidConfigException;
import io.clusterjar.engine.config.WorkingDirectory;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * The working directory of a server. A JVM cannot change its own, and several servers may share a JVM, so each server
 * resolves relative paths itself. Changed on the server's thread and read by any thread.
 */
final class ServerDirectory implements WorkingDirectory {
    private volatile Path path;

    ServerDirectory(Path path) {
        this.path = path;
    }

    Path path() {
        return path;
    }

    /** Changes to a directory that {@link #checkDirectory} returned. */
    void changeTo(Path directory) {
        path = directory;
    }

    @Override
    public String resolve(String name) {
        return path.resolve(name).toString();
    }

    @Override
    public String checkDirectory(String name) {
        Path target;
        try {
            target = path.resolve(name).normalize();
        } catch (InvalidPathException e) {
            throw new InvalidConfigException(e.getReason());
        }
        if (name.isEmpty() || !Files.exists(target)) {
            throw new InvalidConfigException("No such file or directory");
        }
        if (!Files.isDirectory(target)) {
            throw new InvalidConfigException("Not a directory");
        }
        if (!Files.isExecutable(target)) {
            throw new InvalidConfigException("Permission denied");
        }
        return target.toString();
    }
}
