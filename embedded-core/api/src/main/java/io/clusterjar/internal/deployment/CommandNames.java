package io.clusterjar.internal.deployment;

import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.config.Modules;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.Spelling;
import io.clusterjar.internal.launch.NodeDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Validates the command names of a request pattern, so that a typo fails instead of never matching. */
public final class CommandNames {
    /** Sent by current clients when they connect, although only hosted Redis has it. */
    private static final String MAINTENANCE_NOTIFICATIONS = "client|maint_notifications";

    private CommandNames() {}

    /**
     * Rejects unknown lower-case names. The commands of all versions and of modules are accepted, because clients may
     * send them and tests may stub them.
     */
    public static void check(Set<String> names, Deployment deployment) {
        if (names.isEmpty()) {
            return;
        }
        Set<String> known = knownCommands(deployment);
        if (known.isEmpty() || known.containsAll(names)) {
            return;
        }
        addCommandsOfOtherVersions(known);
        for (String name : names) {
            if (name.indexOf('.') >= 0 || known.contains(name) || Modules.ofCommand(name) != null) {
                continue;
            }
            String suggestion = Spelling.nearest(name, known);
            throw new IllegalArgumentException("command=" + VersionHints.display(name) + " is not a known command"
                    + (suggestion == null ? "" : "; did you mean " + VersionHints.display(suggestion) + "?"));
        }
    }

    private static void addCommandsOfOtherVersions(Set<String> known) {
        known.add(MAINTENANCE_NOTIFICATIONS);
        Set<String> baseline = new HashSet<>();
        CommandCatalogue.REDIS_7_2.specs().forEach(spec -> baseline.add(spec.name()));
        for (ServerProfile profile : ServerProfile.values()) {
            CommandCatalogue.of(profile).dataNodeSpecs().stream()
                    .map(CommandSpec::name)
                    .filter(name -> !baseline.contains(name))
                    .forEach(known::add);
        }
    }

    /** Returns the commands of the running servers, or an empty set if none is running. */
    private static Set<String> knownCommands(Deployment deployment) {
        List<List<CommandSpec>> tables = new ArrayList<>();
        deployment.launcher().query(() -> {
            Set<NodeDefinition.Kind> seenTypes = new HashSet<>();
            for (Server server : deployment.servers()) {
                if (server.isRunning()
                        && !server.isProxy()
                        && seenTypes.add(server.managedNode().kind())) {
                    tables.add(server.managedNode().commandServer().commands());
                }
            }
            return tables;
        });
        Set<String> known = new TreeSet<>();
        tables.forEach(table -> table.stream().map(CommandSpec::name).forEach(known::add));
        return known;
    }
}
