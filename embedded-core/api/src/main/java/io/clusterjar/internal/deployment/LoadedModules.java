package io.clusterjar.internal.deployment;

import io.clusterjar.RedisModule;
import io.clusterjar.engine.config.KnownModule;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.module.ModuleSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The modules of a deployment, which are the same on all of its Redis nodes and never change. */
public final class LoadedModules {
    private final ServerConfig config;

    public LoadedModules(Deployment deployment) {
        config = deployment.launcher().nodes().getFirst().definition().config();
    }

    public List<RedisModule> constants() {
        return Stream.of(KnownModule.values())
                .filter(module -> has(module.id()))
                .map(module -> RedisModule.valueOf(module.name()))
                .toList();
    }

    /** Returns true if the module with this ID is loaded. */
    boolean has(String id) {
        return config.hasModules() && config.modules().ids().stream().anyMatch(id::equalsIgnoreCase);
    }

    public boolean hasCommand(String name) {
        return ModuleSet.of(config).specs().stream()
                .anyMatch(spec -> spec.name().equalsIgnoreCase(name));
    }

    /** Returns the reason why the nodes lack a command of a known module, or empty for any other command. */
    public Optional<String> explainMissing(String command) {
        KnownModule module = KnownModule.ofCommand(command);
        if (module == null || hasCommand(command)) {
            return Optional.empty();
        }
        String name = VersionHints.display(command);
        return Optional.of(
                has(module.id())
                        ? name + " is not among the implemented commands of the " + module.title() + " module"
                        : notLoaded(name, module));
    }

    static String notLoaded(String subject, KnownModule module) {
        return subject + " belongs to the " + module.title() + " module, which is not loaded. " + module.advice();
    }

    public boolean hasParameter(String name) {
        return config.hasModules() && config.modules().find(name) != null;
    }
}
