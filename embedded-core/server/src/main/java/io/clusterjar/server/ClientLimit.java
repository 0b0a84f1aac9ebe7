package io.clusterjar.server;

import com.sun.management.UnixOperatingSystemMXBean;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.InvalidConfigException;
import io.clusterjar.engine.config.ServerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps {@code maxclients} within the process's limit of open files, as Redis does. */
final class ClientLimit {
    /** Descriptors that Redis reserves for purposes other than clients. */
    private static final int RESERVED = 32;

    private static final Path LINUX_LIMITS = Path.of("/proc/self/limits");
    private static final String OPEN_FILES = "Max open files";

    private ClientLimit() {}

    /** Lowers {@code maxclients} to fit {@code maxOpenFiles}, and refuses to raise it beyond that later. */
    static void enforce(ServerConfig config, long maxOpenFiles, ServerLog log) {
        long allowed = Math.max(1, maxOpenFiles - RESERVED);
        long requested = config.number(ConfigKey.MAXCLIENTS);
        if (requested > allowed) {
            config.set(ConfigKey.MAXCLIENTS, allowed);
            log.warning("maxclients has been reduced to " + allowed + " from " + requested
                    + ", because this process may open only " + maxOpenFiles + " files. Raise 'ulimit -n' for more.");
        }
        config.onChange(ConfigKey.MAXCLIENTS, () -> {
            if (config.number(ConfigKey.MAXCLIENTS) > allowed) {
                throw new InvalidConfigException(
                        "The operating system is not able to handle the specified number of clients, try with "
                                + allowed);
            }
        });
    }

    /** Returns this process's limit of open files, or {@link Long#MAX_VALUE} if it has none or it is unknown. */
    static long maxOpenFiles() {
        if (Files.isReadable(LINUX_LIMITS)) {
            return fromProc(); // much faster than starting the management beans
        }
        if (ModuleLayer.boot().findModule("jdk.management").isPresent()
                && ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                && unix.getMaxFileDescriptorCount() > 0) {
            return unix.getMaxFileDescriptorCount();
        }
        return Long.MAX_VALUE;
    }

    private static long fromProc() {
        try {
            for (String line : Files.readAllLines(LINUX_LIMITS)) {
                if (line.startsWith(OPEN_FILES)) {
                    String soft = line.substring(OPEN_FILES.length()).strip().split(" ", 2)[0];
                    return soft.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(soft);
                }
            }
            return Long.MAX_VALUE;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + LINUX_LIMITS, e);
        }
    }
}
