package io.clusterjar.edge.internal.machine;

import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.Storage;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.engine.config.QueueLimits;
import io.clusterjar.engine.port.disk.DiskBudget;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The options of one machine, as given to the builder. Immutable.
 *
 * @param storage plain files or Chronicle storage in {@code directory}
 * @param bind the addresses to listen on, separated by spaces; null for the configuration file's, or else loopback
 * @param port the first client port; 0 for the configuration file's, or else a free one
 * @param parameters Redis parameters in the order of the calls
 * @param upstream the master of this machine's node, or null
 * @param outboxLimits null if the machine has no outbox
 * @param confirmReplies null if the option is not set
 * @param diskBudget shared with the outbox and the backups
 */
public record MachineSettings(
        String name,
        Path directory,
        Storage storage,
        @Nullable String bind,
        int port,
        @Nullable String password,
        @Nullable TlsFiles tls,
        ServerVersion version,
        List<RedisModule> modules,
        List<Map.Entry<String, String>> parameters,
        List<Path> configFiles,
        @Nullable Path aclFile,
        @Nullable UpstreamSettings upstream,
        @Nullable QueueLimits outboxLimits,
        @Nullable Boolean confirmReplies,
        List<Consumer<EdgeEvent>> listeners,
        DiskBudget diskBudget) {

    public MachineSettings {
        modules = List.copyOf(modules);
        parameters = List.copyOf(parameters);
        configFiles = List.copyOf(configFiles);
        listeners = List.copyOf(listeners);
    }

    /** Returns true if a node that starts as a master, or in a site, confirms its replies. */
    public boolean confirmsAsMaster() {
        return confirmReplies == null || confirmReplies;
    }

    /** Returns the name and the directory, without the credentials. */
    @Override
    public String toString() {
        return name + " in " + directory;
    }
}
