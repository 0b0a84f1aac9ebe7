package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import io.clusterjar.internal.settings.UncheckedLogin.Actual;
import io.clusterjar.internal.settings.UncheckedLogin.Link;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The counterpart of {@link UncheckedSettings} for the sentinels' files. Collects its findings on one thread. */
public final class UncheckedSentinelSettings {
    private final ServerFiles nodes;
    private final ConfigDraft nodeOptions;
    private final ServerFiles sentinels;
    private final ConfigDraft sentinelOptions;
    /** Masters that share the settings of one {@code monitor} line yield the same text. */
    private final Set<String> found = new LinkedHashSet<>();

    UncheckedSentinelSettings(
            ServerFiles nodes, ConfigDraft nodeOptions, ServerFiles sentinels, ConfigDraft sentinelOptions) {
        this.nodes = nodes;
        this.nodeOptions = nodeOptions;
        this.sentinels = sentinels;
        this.sentinelOptions = sentinelOptions;
    }

    /**
     * Compares the files with the login and the command names that the sentinels use for a master.
     *
     * @param explicit the options that the builder sets
     */
    public void checkMaster(SentinelImport file, String master, String user, String password, Set<String> explicit) {
        if (!file.monitors(master)) {
            return;
        }
        String own = firstOption(explicit, "auth-pass", "auth-user");
        String option = own.isEmpty() ? UncheckedSettings.passwordOption(nodeOptions) : own;
        UncheckedLogin login = new UncheckedLogin(
                Link.MONITORING, file.line(master, "auth-user"), file.line(master, "auth-pass"), nodes.defaultUser());
        String prefix = file.hasSeveralMasters() ? "master " + master + ": " : "";
        login.compareWith(new Actual(user, password, option, !own.isEmpty())).forEach(text -> found.add(prefix + text));
        file.uncheckedRenames(master).forEach(text -> found.add(prefix + text));
    }

    /** Compares the files with the login that the sentinels use for each other. */
    public void checkPeers(SentinelImport file, String user, String password, Set<String> explicit) {
        Directive passwordLine = file.globalLine("sentinel-pass");
        String own = firstOption(explicit, "sentinel-pass", "sentinel-user");
        String option = own.isEmpty() && sentinelOptions.sets(ConfigKey.REQUIREPASS) ? option("requirepass") : own;
        UncheckedLogin login = new UncheckedLogin(
                Link.BETWEEN_SENTINELS,
                file.globalLine("sentinel-user"),
                passwordLine != null ? passwordLine : sentinels.last(ConfigKey.REQUIREPASS),
                sentinels.defaultUser());
        found.addAll(login.compareWith(new Actual(user, password, option, !own.isEmpty())));
    }

    /** Checks that the sentinels use TLS if the nodes accept or announce only their TLS port. */
    public void checkTls(boolean hasPeers) {
        Directive cause = nodes.tlsOnly();
        if (cause == null && nodes.hasTlsPort() && nodes.has(ConfigKey.TLS_REPLICATION, "yes")) {
            cause = nodes.last(ConfigKey.TLS_REPLICATION);
        }
        List<String> missing = new ArrayList<>();
        if (!sentinels.has(ConfigKey.TLS_REPLICATION, "yes") && !sentinelOptions.sets(ConfigKey.TLS_REPLICATION)) {
            missing.add("tls-replication yes");
        }
        if (hasPeers && !sentinels.hasTlsPort()) {
            missing.add("tls-port");
        }
        if (sentinels.last(ConfigKey.TLS_CERT_FILE) == null && !sentinelOptions.sets(ConfigKey.TLS_CERT_FILE)) {
            missing.add("tls-cert-file");
        }
        if (cause != null && !missing.isEmpty()) {
            found.add(UncheckedSettings.missingTls(cause, String.join(", ", missing), "the sentinels' file"));
        }
    }

    public List<String> findings() {
        return List.copyOf(found);
    }

    private static String firstOption(Set<String> explicit, String first, String second) {
        if (explicit.contains(first)) {
            return option(first);
        }
        return explicit.contains(second) ? option(second) : "";
    }

    private static String option(String name) {
        return "sentinelConfig(\"" + name + "\", ..)";
    }
}
