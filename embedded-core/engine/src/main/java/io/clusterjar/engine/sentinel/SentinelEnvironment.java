package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.sentinel.monitor.ScriptProcess;
import io.clusterjar.engine.util.IpLiterals;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operating system services that a sentinel needs besides its ports: name resolution and script execution. */
public interface SentinelEnvironment {
    /** Resolves only IP literals and {@code localhost}. Every script succeeds immediately without running. */
    SentinelEnvironment NONE = new SentinelEnvironment() {};

    /** Returns the IP address of a host, or null if it does not resolve. */
    default @Nullable String resolve(String hostname) {
        return hostname.equalsIgnoreCase("localhost")
                ? "127.0.0.1"
                : IpLiterals.isScopedLiteral(hostname) ? hostname : null;
    }

    default boolean isExecutable(String path) {
        return true;
    }

    /**
     * Starts a script. A script that cannot be started exits immediately with code 2.
     *
     * @param args the path and arguments
     */
    default ScriptProcess run(List<String> args) {
        return new ExitedScript(0);
    }
}
