package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.CommandRename;
import io.clusterjar.engine.config.ServerConfig;
import java.util.List;

/**
 * The rules that choose between the sentinels' file and the nodes' own name of a command.
 *
 * @param hasNodeFiles true if a configuration file of the nodes is loaded
 * @param explicit the renames of the builder
 */
record SentinelRenames(boolean hasNodeFiles, List<CommandRename> explicit, ServerConfig nodes) {
    /** Returns true if the sentinels send {@code name} for the command, as their file demands. */
    boolean applies(String command, String name) {
        String onNodes = CommandRename.nameOf(command, nodes.commandRenames());
        return onNodes.isEmpty() || onNodes.equalsIgnoreCase(name) || filesDetermine(command);
    }

    /** Returns true if the nodes have the name that their files give to the command. */
    boolean filesDetermine(String command) {
        return hasNodeFiles
                && explicit.stream().noneMatch(rename -> rename.from().equalsIgnoreCase(command));
    }
}
