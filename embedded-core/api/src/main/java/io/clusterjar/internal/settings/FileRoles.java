package io.clusterjar.internal.settings;

import java.util.ArrayList;
import java.util.List;

/** Assigns the nodes' configuration files to masters and replicas. */
final class FileRoles {
    private FileRoles() {}

    /**
     * Returns the files of the masters, followed by those of each kind of replica. A file with {@code replicaof} is
     * that of a replica, and the first file without it is the master's. All other files apply to every node.
     */
    static List<List<ConfigFile>> split(List<ConfigFile> files) {
        List<ConfigFile> own = new ArrayList<>();
        files.stream().filter(file -> !isOfReplica(file)).findFirst().ifPresent(own::add);
        files.stream().filter(FileRoles::isOfReplica).forEach(own::add);
        if (own.size() < 2) {
            return List.of(files);
        }
        return own.stream()
                .map(first -> files.stream()
                        .filter(file -> file.equals(first) || !own.contains(file))
                        .toList())
                .toList();
    }

    private static boolean isOfReplica(ConfigFile file) {
        return file.directives().stream()
                .anyMatch(
                        line -> (line.name().equals("replicaof") || line.name().equals("slaveof"))
                                && !line.argument(0).equalsIgnoreCase("no"));
    }
}
