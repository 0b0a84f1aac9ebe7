package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import java.util.List;
import java.util.Locale;

/** The login of replicas whose configuration has no {@code masterauth}. */
final class ReplicaLogin {
    private ReplicaLogin() {}

    /**
     * Makes {@code requirepass} their password, or rejects a configuration with which they could not log in.
     *
     * @param isExplicit true if {@code masterauth} was set to be empty
     */
    static void complete(ServerConfig config, boolean isExplicit, boolean hasPeers) {
        if (!config.text(ConfigKey.REQUIREPASS).isEmpty()) {
            if (!isExplicit
                    && config.text(ConfigKey.MASTERUSER).isEmpty()
                    && defaultUserRules(config).isEmpty()) {
                config.set(ConfigKey.MASTERAUTH, config.text(ConfigKey.REQUIREPASS));
                return;
            }
            throw new IllegalArgumentException("requirepass without masterauth: replicas cannot authenticate to "
                    + "their masters. Set masterauth, or use password(..) or --password");
        }
        if (hasPeers && !isDefaultUserOpen(config)) {
            throw new IllegalArgumentException("user=default needs a password, but masterauth is empty: replicas "
                    + "cannot authenticate. Set masterauth, and masteruser for a user other than default");
        }
    }

    private static boolean isDefaultUserOpen(ServerConfig config) {
        List<String> rules = defaultUserRules(config);
        return rules.isEmpty() || (rules.contains("on") && rules.contains("nopass"));
    }

    /** Returns the words of the directive {@code user default}, or an empty list if there is none. */
    private static List<String> defaultUserRules(ServerConfig config) {
        for (String user : config.users()) {
            List<String> rules = List.of(user.toLowerCase(Locale.ROOT).split("\\s+"));
            if (rules.get(0).equals("default")) {
                return rules;
            }
        }
        return List.of();
    }
}
