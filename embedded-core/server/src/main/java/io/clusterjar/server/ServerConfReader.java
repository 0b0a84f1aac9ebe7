package io.clusterjar.server;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.FatalConfigException;
import io.clusterjar.engine.config.IncludePattern;
import io.clusterjar.engine.config.IncludeStack;
import io.clusterjar.engine.config.InvalidConfigException;
import io.clusterjar.engine.config.RedisConfParser;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.runtime.os.ConfigFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;

/** Reads a server's configuration files and command line with {@link RedisConfParser}, from the host file system. */
final class ServerConfReader {
    private final ServerConfig config;
    private final ServerDirectory directory;
    private final RedisConfParser parser;

    /** Also accepts {@code sentinel} directives if {@code forSentinel} is true. */
    ServerConfReader(ServerConfig config, Path directory, boolean forSentinel) {
        this.config = config;
        this.directory = new ServerDirectory(directory);
        parser = new RedisConfParser(config, new FileSystem(), forSentinel);
    }

    /** Returns the working directory after applying {@code dir}. */
    Path directory() {
        return directory.path();
    }

    List<RedisConfParser.Line> renameLines() {
        return parser.renameLines();
    }

    List<RedisConfParser.Line> sentinelLines() {
        return parser.sentinelLines();
    }

    /**
     * Applies a file and the files that it includes.
     *
     * @throws IllegalArgumentException if the file cannot be read
     * @throws FatalConfigException if a line is invalid
     */
    void read(Path file) {
        parser.read(open(file));
    }

    /**
     * Applies directives, such as those of the command line.
     *
     * @throws FatalConfigException if a line is invalid
     */
    void read(ConfigSource source) {
        parser.read(source);
    }

    /**
     * Validates the complete configuration.
     *
     * @throws FatalConfigException if directives conflict or the log file cannot be opened
     */
    void validate() {
        if (config.flag(ConfigKey.CLUSTER_ENABLED)
                && !config.text(ConfigKey.REPLICAOF).isEmpty()) {
            throw new FatalConfigException("replicaof directive not allowed in cluster mode");
        }
        String log = config.text(ConfigKey.LOGFILE);
        if (!log.isEmpty()) {
            checkLog(directory().resolve(log));
        }
    }

    /** Checks the log file early, because a later failure could not be logged. */
    private static void checkLog(Path log) {
        try {
            Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                    .close();
        } catch (IOException e) {
            throw new FatalConfigException("Can't open the log file: " + ConfigFiles.reason(e));
        }
    }

    private static IncludeStack.File open(Path file) {
        try {
            return ConfigFiles.read(file);
        } catch (UncheckedIOException e) {
            throw new IllegalArgumentException("Can't open config file '" + file + "': " + Disk.reason(e), e);
        }
    }

    private final class FileSystem implements RedisConfParser.Host, IncludePattern.Tree<Path> {
        @Override
        public void include(String pattern, Consumer<IncludeStack.File> reader) {
            for (Path file : IncludePattern.expand(this, directory(), pattern.replace(File.separatorChar, '/'))) {
                reader.accept(open(IncludePattern.isPattern(pattern) ? file : file.normalize()));
            }
        }

        @Override
        public String changeDirectory(String path) {
            try {
                directory.changeTo(Path.of(directory.checkDirectory(path)));
            } catch (InvalidConfigException e) {
                throw new IllegalArgumentException("Can't chdir to '" + path + "': " + e.reason(), e);
            }
            return directory().toString();
        }

        @Override
        public String versionOption() {
            return "--server-version";
        }

        @Override
        public Path resolve(Path folder, String name) {
            return folder.resolve(name);
        }

        @Override
        public List<String> list(Path folder) {
            String[] names = folder.toFile().list();
            return names == null ? List.of() : List.of(names);
        }

        @Override
        public boolean isFile(Path file) {
            return Files.exists(file) && !Files.isDirectory(file);
        }
    }
}
