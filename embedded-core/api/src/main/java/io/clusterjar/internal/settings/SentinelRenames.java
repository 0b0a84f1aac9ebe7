package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.CommandRename;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The rules that choose between a {@code sentinel rename-command} and the nodes' own name of the command. */
final class SentinelRenames {
    /** The deployment could not start if the sentinels had a wrong name for one of these. */
    private static final Set<String> NEEDED_TO_START = Set.of("AUTH", "PING", "INFO", "SUBSCRIBE", "PUBLISH");

    private static final Set<String> NEEDED_LATER = Set.of("MULTI", "EXEC", "SLAVEOF", "CONFIG", "CLIENT", "SCRIPT");

    private final ServerFiles nodeFiles;
    private final ConfigDraft options;
    private final ServerConfig nodes;

    SentinelRenames(ServerFiles nodeFiles, ConfigDraft options, ServerConfig nodes) {
        this.nodeFiles = nodeFiles;
        this.options = options;
        this.nodes = nodes;
    }

    /** Returns true if the sentinels send {@code name} for the command, as their file demands. */
    boolean applies(String command, String name) {
        String onNodes = CommandRename.nameOf(command, nodes.commandRenames());
        return onNodes.isEmpty()
                || onNodes.equalsIgnoreCase(name)
                || (filesDetermine(command) && !NEEDED_TO_START.contains(command.toUpperCase(Locale.ROOT)));
    }

    private boolean filesDetermine(String command) {
        return nodeFiles.hasDirectives()
                && options.resolveWithoutModules(nodes.profile()).commandRenames().stream()
                        .noneMatch(rename -> rename.from().equalsIgnoreCase(command));
    }

    /**
     * Describes the names that the deployment supplies or corrects.
     *
     * @param lines a master's {@code sentinel rename-command} lines, by command in upper case
     */
    List<String> unchecked(Map<String, Directive> lines) {
        List<String> found = new ArrayList<>();
        for (Directive rename : nodeFiles.named("rename-command")) {
            String command = rename.argument(0).toUpperCase(Locale.ROOT);
            String onNodes = CommandRename.nameOf(command, nodes.commandRenames());
            if ((NEEDED_TO_START.contains(command) || NEEDED_LATER.contains(command))
                    && !lines.containsKey(command)
                    && !onNodes.isEmpty()
                    && !onNodes.equalsIgnoreCase(command)
                    && filesDetermine(command)) {
                found.add(UncheckedSettings.missing(rename.masked(), "sentinel rename-command for " + command));
            }
        }
        lines.forEach((command, line) -> {
            if (filesDetermine(command) && !applies(command, line.argument(3))) {
                found.add(line.masked() + ": the nodes have another name for " + command
                        + ", which the deployment uses instead. Use the same name in both files");
            }
        });
        return found;
    }
}
