package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import io.clusterjar.internal.settings.UncheckedLogin.Actual;
import io.clusterjar.internal.settings.UncheckedLogin.Link;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the settings of the nodes that a test supplies or replaces, so that it could pass with files that fail on
 * Redis. Each finding names a line and a remedy, and contains no secret.
 */
final class UncheckedSettings {
    private UncheckedSettings() {}

    /** @param config the final configuration of the nodes */
    static List<String> ofNodes(ServerFiles files, ConfigDraft options, ServerConfig config, boolean hasReplicas) {
        List<String> found = new ArrayList<>();
        if (!files.hasDirectives()) {
            return found; // the test does not load the file that would have the lines
        }
        ServerFiles.DefaultUser defaultUser = files.defaultUser();
        Directive required = files.last(ConfigKey.REQUIREPASS);
        if (required != null && defaultUser.line() == null && !options.sets(ConfigKey.REQUIREPASS)) {
            found.add(required.masked() + ": Redis ignores it beside an ACL file, but the deployment applies it."
                    + " To check the login, add user default to the ACL file");
        }
        if (hasReplicas) {
            UncheckedLogin login = new UncheckedLogin(
                    Link.REPLICATION, files.last(ConfigKey.MASTERUSER), files.last(ConfigKey.MASTERAUTH), defaultUser);
            boolean isExplicit = options.sets(ConfigKey.MASTERUSER)
                    || (options.sets(ConfigKey.MASTERAUTH) && !options.setsPassword());
            found.addAll(login.compareWith(new Actual(
                    config.decodedText(ConfigKey.MASTERUSER),
                    config.decodedText(ConfigKey.MASTERAUTH),
                    isExplicit ? replicationOption(options) : passwordOption(options),
                    isExplicit)));
        }
        List<ConfigKey> tls = new ArrayList<>();
        if (hasReplicas) {
            tls.add(ConfigKey.TLS_REPLICATION);
        }
        if (config.flag(ConfigKey.CLUSTER_ENABLED)) {
            tls.add(ConfigKey.TLS_CLUSTER);
        }
        Directive tlsOnly = files.tlsOnly();
        for (ConfigKey key : tls) {
            if (tlsOnly != null && !files.has(key, "yes") && !options.sets(key)) {
                found.add(missingTls(tlsOnly, key.configName() + " yes", "the nodes' file"));
            }
        }
        return found;
    }

    private static String replicationOption(ConfigDraft options) {
        return options.sets(ConfigKey.MASTERUSER) ? "config(\"masteruser\", ..)" : "config(\"masterauth\", ..)";
    }

    /** Returns the option that sets the password of the nodes, or an empty string. */
    static String passwordOption(ConfigDraft options) {
        if (options.setsPassword()) {
            return "password(..)";
        }
        if (!options.sets(ConfigKey.REQUIREPASS)) {
            return "";
        }
        // A later config("masterauth", ..) hides which of the two the test has called.
        return (options.sets(ConfigKey.MASTERAUTH) ? "password(..) or " : "") + "config(\"requirepass\", ..)";
    }

    static String missing(String cause, String directives) {
        return cause + ": the files lack " + directives + ", which the deployment supplies. To check your own, add "
                + directives;
    }

    static String missingTls(Directive cause, String directives, String file) {
        return cause.masked() + ": links need TLS, but " + file + " lacks " + directives
                + ". The deployment connects them anyway. Add what is missing, and check the links on real servers";
    }

    static String replaced(String lines, String subject, String option) {
        return lines + ": " + option + " overrides " + subject + ". To check it, run a test without " + option;
    }
}
