package io.clusterjar.internal.launch;

import java.util.List;

/** Queries about what a running deployment has taken from the user's configuration and ACL files. */
public final class ImportedSettings {
    private ImportedSettings() {}

    /** Returns the ACL user of the deployment's clients, or an empty string for the default user. */
    public static String username(Launcher launcher) {
        return launcher.nodes().get(0).definition().config().imported().username();
    }

    /** Describes the directives that were not applied to nodes or sentinels. */
    public static List<String> overridden(Launcher launcher) {
        return launcher.nodes().stream()
                .flatMap(server -> server.definition().config().imported().overridden().stream())
                .distinct()
                .toList();
    }

    /** Returns true if a configuration file or {@code tls(certificate, key, ca)} names the server certificate. */
    public static boolean hasCertificate(Launcher launcher) {
        return launcher.nodes().get(0).definition().config().imported().hasCertificate();
    }
}
