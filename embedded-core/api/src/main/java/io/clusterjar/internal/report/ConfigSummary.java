package io.clusterjar.internal.report;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ModuleParameter;
import io.clusterjar.engine.config.ModuleSettings;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ServerProfile;

/** Describes how a configuration differs from the default. */
public final class ConfigSummary {
    private ConfigSummary() {}

    /** Returns the version, the modules and the parameters, each after a space. Secrets are masked. */
    public static String of(ServerConfig config) {
        StringBuilder out = new StringBuilder();
        ServerProfile profile = config.profile();
        if (profile != ServerProfile.REDIS_7_2) {
            out.append(" version=").append(profile.id());
        }
        if (config.hasModules()) {
            ModuleSettings modules = config.modules();
            out.append(" modules=").append(String.join(",", modules.ids()));
            for (ModuleParameter parameter : modules.parameters()) {
                if (!modules.text(parameter).equals(parameter.defaultValue())) {
                    out.append(' ').append(parameter.name()).append('=').append(modules.text(parameter));
                }
            }
        }
        ServerConfig defaults = new ServerConfig(profile);
        for (ConfigKey key : ConfigKey.values()) {
            String value = config.text(key);
            if (!value.equals(defaults.text(key)) && key != ConfigKey.CLUSTER_ENABLED) {
                out.append(' ').append(key.configName()).append('=').append(key.sensitive() ? "***" : value);
            }
        }
        config.commandRenames()
                .forEach(renaming -> out.append(" rename-command=").append(renaming));
        config.users().forEach(user -> out.append(" user=").append(user.split(" ", 2)[0]));
        return out.toString();
    }
}
