package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.internal.launch.DefaultUser;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects files whose {@code protected-mode yes} locks out the other servers. Embedded servers connect over loopback,
 * so they would not notice. A file without that line passes, because the default depends on the build of Redis.
 *
 * @param remote a line that names a master beyond loopback, or null if the files may be for one host
 */
record ProtectedMode(@Nullable Directive remote) {
    static ProtectedMode of(List<Directive> directives) {
        return new ProtectedMode(directives.stream()
                .filter(line -> isRemote(masterHost(line)))
                .findFirst()
                .orElse(null));
    }

    private static String masterHost(Directive line) {
        return switch (line.name()) {
            case "replicaof", "slaveof" -> line.argument(0).equalsIgnoreCase("no") ? "" : line.argument(0);
            case "sentinel" -> line.argument(0).equalsIgnoreCase("monitor") ? line.argument(2) : "";
            default -> "";
        };
    }

    private static boolean isRemote(String host) {
        return !host.isEmpty() && !IpLiterals.isLoopback(host);
    }

    /**
     * Checks a server that others connect to.
     *
     * @param options the builder's parameters of that server
     * @param remedy the options that state its password or its mode
     */
    void check(ServerFiles files, ServerConfig config, ConfigDraft options, String remedy) {
        Directive line = files.withValue(ConfigKey.PROTECTED_MODE, "yes");
        if (remote != null && line != null && !options.sets(ConfigKey.PROTECTED_MODE) && DefaultUser.isNoPass(config)) {
            throw new IllegalArgumentException(line.masked() + ": without a password, Redis accepts only connections"
                    + " over loopback, but the servers use another address (" + remote.masked() + "). Add a password,"
                    + " or change the line. If production passes one of them elsewhere, state it with " + remedy);
        }
    }
}
