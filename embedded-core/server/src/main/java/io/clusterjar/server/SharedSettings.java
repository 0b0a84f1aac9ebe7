package io.clusterjar.server;

import io.clusterjar.engine.config.AnnouncedPort;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.RedisConfParser;
import io.clusterjar.engine.config.ServerConfig;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Warns of settings that must differ between the servers of one command line, whose options apply to every file. A
 * shared listening port or {@code cluster-config-file} needs no warning, because it fails the start.
 */
final class SharedSettings {
    /** A setting as {@code name=value}, and the host or directory within which it must be unique. */
    private record Use(String setting, List<?> scope) {}

    private final Map<Use, ServerConfig> firstUsers = new HashMap<>();
    private final PrintStream err;

    SharedSettings(PrintStream err) {
        this.err = err;
    }

    /** Compares a Redis node with the servers that were added before. */
    void addNode(ServerConfig config, Path directory) throws IOException {
        for (AnnouncedPort port : AnnouncedPort.values()) {
            if (port.isSetIn(config)) {
                List<String> host =
                        host(config, port.hostKeys().stream().map(config::text).toList());
                add(config, new Use(port.setting(config), host), port.effectIfShared());
            }
        }
        Path real = directory.toRealPath();
        addFile(config, ConfigKey.DBFILENAME, List.of(real));
        if (config.flag(ConfigKey.APPENDONLY)) {
            addFile(config, ConfigKey.APPENDFILENAME, List.of(real, config.text(ConfigKey.APPENDDIRNAME)));
        }
        addSocket(config, real);
    }

    /** Compares a sentinel with the servers that were added before. */
    void addSentinel(ServerConfig config, Path directory, List<RedisConfParser.Line> lines) throws IOException {
        String port = option(lines, "announce-port");
        if (!port.matches("0*")) {
            List<String> host = host(config, List.of(option(lines, "announce-ip")));
            add(config, new Use("announce-port=" + port, host), "the sentinels cannot agree on a failover");
        }
        String id = option(lines, "myid");
        if (!id.isEmpty()) {
            add(config, new Use("myid=" + id, List.of()), "the sentinels do not discover each other");
        }
        addSocket(config, directory.toRealPath());
    }

    private void addSocket(ServerConfig config, Path directory) {
        String name = config.text(ConfigKey.UNIXSOCKET);
        if (!name.isEmpty()) {
            addFile(config, ConfigKey.UNIXSOCKET, new File(name).isAbsolute() ? List.of() : List.of(directory));
        }
    }

    private void addFile(ServerConfig config, ConfigKey key, List<?> directory) {
        add(config, new Use(key.configName() + "=" + config.text(key), directory), "both use the same file");
    }

    private void add(ServerConfig config, Use use, String effect) {
        ServerConfig first = firstUsers.putIfAbsent(use, config);
        if (first != null) {
            err.println("Warning: " + use.setting() + " is shared by " + first.filePath() + " and " + config.filePath()
                    + ", so " + effect + ". Set a different value in each configuration file");
        }
    }

    private static List<String> host(ServerConfig config, List<String> announced) {
        return announced.stream().allMatch(String::isEmpty) ? List.of(config.text(ConfigKey.BIND)) : announced;
    }

    /** Returns the last value of a global Sentinel option, or an empty string. */
    private static String option(List<RedisConfParser.Line> lines, String name) {
        String value = "";
        for (RedisConfParser.Line line : lines) {
            List<String> arguments = line.arguments();
            if (arguments.size() == 2 && arguments.get(0).equalsIgnoreCase(name)) {
                value = arguments.get(1);
            }
        }
        return value;
    }
}
