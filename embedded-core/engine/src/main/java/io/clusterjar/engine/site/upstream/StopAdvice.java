package io.clusterjar.engine.site.upstream;

import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.LaterCommands;
import io.clusterjar.engine.config.KnownModule;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.FailedCommand;
import io.clusterjar.engine.profile.LaterRelease;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The remedy for an edge replica that has stopped before a command of its master. */
final class StopAdvice {

    private StopAdvice() {}

    static String of(FailedCommand failed, ServerConfig config, MasterIdentity master) {
        if (failed.lacksMemory()) {
            return "Restart it with a larger heap (-Xmx)";
        } else if (failed.name().equals("select")) {
            return "Restart it with the master's value of the parameter databases";
        }
        LaterRelease later =
                LaterCommands.releaseOf(config.profile(), failed.name()).orElse(null);
        List<String> settings = new ArrayList<>();
        ServerProfile version = version(failed.name(), config.profile(), master.profile());
        if (version != null && (later == null || has(version, failed.name()))) {
            settings.add("version(ServerVersion." + version.name() + "), clusterjar.edge.version=" + version.id()
                    + " or --server-version " + version.id());
        }
        KnownModule module = KnownModule.ofCommand(failed.name());
        if (module != null && later == null && !config.modules().isRequested(module.id())) {
            settings.add("modules(RedisModule." + module.name() + "), clusterjar.edge.modules=" + module.id()
                    + " or --modules " + module.id());
        }
        if (!settings.isEmpty()) {
            return "Restart it with " + String.join(", and with ", settings);
        } else if (later != null) {
            return "It needs " + later + ", which clusterjar does not emulate. Stop using it on the master, and delete"
                    + " the keys of new types there";
        }
        return "The log has the error. Restart it with the master's version and modules, if it lacks them";
    }

    /** Prefers the master's version, which also has its options and its later commands. */
    private static @Nullable ServerProfile version(String command, ServerProfile own, @Nullable ServerProfile master) {
        if (master != null && (master.isValkey() != own.isValkey() || master.compareTo(own) > 0)) {
            return master;
        } else if (has(own, command)) {
            return null;
        }
        return Stream.of(ServerProfile.values())
                .sorted(Comparator.comparing(other -> other.isValkey() != own.isValkey()))
                .filter(other -> has(other, command))
                .findFirst()
                .orElse(null);
    }

    private static boolean has(ServerProfile profile, String command) {
        return CommandCatalogue.of(profile).specs().stream()
                .anyMatch(spec -> spec.name().equals(command));
    }
}
