package io.clusterjar.engine.module;

import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.config.KnownModule;
import io.clusterjar.engine.config.ModuleSettings;
import io.clusterjar.engine.config.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The modules of a configuration, and the metadata of their commands. */
public final class ModuleSet {
    private final List<ServerModule> modules;

    private ModuleSet(List<ServerModule> modules) {
        this.modules = modules;
    }

    /**
     * Returns the modules that {@code config} requests. The first call finds them on the class path and checks their
     * parameters; the configuration and its copies remember the result.
     *
     * @throws IllegalArgumentException if a module is missing or a parameter is invalid
     */
    public static ModuleSet of(ServerConfig config) {
        if (!config.hasModules()) {
            return new ModuleSet(List.of());
        }
        ModuleSettings settings = config.modules();
        if (!settings.isResolved()) {
            settings.resolve(settings.ids().stream()
                    .map(id -> require(id, settings.ids()))
                    .toList());
        }
        return new ModuleSet(
                settings.resolved().stream().map(ServerModule.class::cast).toList());
    }

    private static ServerModule require(String id, List<String> requested) {
        ServerModule module = find(id);
        if (module != null) {
            return module;
        }
        KnownModule known = KnownModule.ofId(id);
        if (known == null) {
            throw new IllegalArgumentException("module=" + id + " is unknown");
        }
        List<KnownModule> missing = Stream.of(KnownModule.values())
                .filter(other -> requested.contains(other.id()) && find(other.id()) == null)
                .toList();
        if (missing.size() > 2) {
            throw new IllegalArgumentException("The modules "
                    + missing.stream().map(KnownModule::id).toList()
                    + " are not on the class path; add the dependency io.clusterjar:clusterjar-modules");
        }
        throw new IllegalArgumentException("The "
                + missing.stream().map(KnownModule::title).collect(Collectors.joining(" and "))
                + (missing.size() == 1
                        ? " module is not on the class path; add the dependency "
                        : " modules are not on the class path; add the dependencies ")
                + missing.stream()
                        .map(other -> "io.clusterjar:" + other.artifact())
                        .collect(Collectors.joining(" and ")));
    }

    /** Returns the module with this ID, or null if it is not on the class path. */
    public static @Nullable ServerModule find(String id) {
        for (ServerModule module : ServiceLoader.load(ServerModule.class, ServerModule.class.getClassLoader())) {
            if (module.id().equals(id)) {
                return module;
            }
        }
        return null;
    }

    public List<ServerModule> modules() {
        return modules;
    }

    /** Returns the ACL categories that the modules add, in the order of their bits. */
    public List<String> aclCategories() {
        return modules.stream()
                .flatMap(module -> module.aclCategories().stream())
                .distinct()
                .toList();
    }

    /** Reads the command files of one of the modules. */
    public CommandCatalogue catalogue(ServerModule module) {
        List<byte[]> files = new ArrayList<>();
        for (String name : module.commandFiles()) {
            try (InputStream in = module.getClass().getResourceAsStream(name)) {
                if (in == null) {
                    throw new IllegalStateException("resource=" + name + " of module=" + module.id() + " is missing");
                }
                files.add(in.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return CommandCatalogue.ofModule(module.name(), files, aclCategories());
    }

    /** Returns the commands of all modules. */
    public List<CommandSpec> specs() {
        return modules.stream()
                .flatMap(module -> catalogue(module).specs().stream())
                .toList();
    }
}
