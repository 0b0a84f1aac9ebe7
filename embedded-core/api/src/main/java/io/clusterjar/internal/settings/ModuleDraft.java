package io.clusterjar.internal.settings;

import io.clusterjar.RedisModule;
import io.clusterjar.engine.config.KnownModule;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.module.ModuleSet;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The modules that a builder requests, and their parameters. The parameters are checked last, because a later call or
 * a configuration file can load their module. Not thread-safe.
 */
final class ModuleDraft {
    private static final String LOAD_MODULE = "loadmodule";

    private final Set<KnownModule> modules = EnumSet.noneOf(KnownModule.class);
    private final List<String> paths = new ArrayList<>();
    private final Map<String, String> parameters = new LinkedHashMap<>();

    /** Returns true for {@code loadmodule} and for the parameters of the known modules. */
    static boolean handles(String name) {
        return KnownModule.ofParameter(name) != null || name.equalsIgnoreCase(LOAD_MODULE);
    }

    void add(RedisModule module) {
        modules.addAll(KnownModule.select("modules", module.name()));
    }

    /** Adds a setting that this class {@link #handles}. */
    void add(String name, String value) {
        if (name.equalsIgnoreCase(LOAD_MODULE)) {
            new ServerConfig().set(name, value); // rejects an unknown module
            paths.add(value);
        } else {
            parameters.put(name.toLowerCase(Locale.ROOT), value);
        }
    }

    boolean selectsAny() {
        return !modules.isEmpty();
    }

    boolean sets(String parameter) {
        return parameters.containsKey(parameter);
    }

    void request(ServerConfig config) {
        modules.forEach(module -> config.modules().request(module.id()));
        paths.forEach(path -> config.set(LOAD_MODULE, path));
    }

    /** Sets the parameters, after all modules have been requested. */
    void applyParameters(ServerConfig config) {
        ModuleSet.of(config);
        parameters.forEach((name, value) -> {
            KnownModule owner = KnownModule.ofParameter(name);
            if (owner != null && !config.modules().isRequested(owner.id())) {
                throw new IllegalArgumentException(name + " is a parameter of the " + owner.title()
                        + " module, which is not loaded. " + owner.advice());
            }
            config.set(name, value);
        });
    }
}
