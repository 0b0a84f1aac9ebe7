package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.module.ModuleSet;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.Keyspace;
import java.util.List;

/**
 * The reply to {@link TransferRequest#DESCRIBE}. Later versions may append fields.
 *
 * @param modules the IDs of the loaded modules
 * @param hasData true if the node has a function, a module's definition, or a key that is not reserved
 * @param unfinished true if the node has the key {@link ReservedKeys#UNFINISHED_RESTORE}
 * @param linked true for a replica that is in sync with its master
 * @param heapBytes the size of the heap, or {@link Long#MAX_VALUE} if it is unknown
 */
public record NodeDescription(
        ServerProfile profile,
        List<String> modules,
        int databases,
        boolean clustered,
        boolean replica,
        boolean linked,
        boolean hasData,
        boolean unfinished,
        long heapBytes) {
    private static final int FIELD_COUNT = 9;

    static NodeDescription of(Engine engine, Replication replication) {
        ServerConfig config = engine.env().config();
        Keyspace keys = engine.dataset().databases();
        long nowMs = engine.env().nowMs();
        boolean hasData = !keys.auxiliary().isEmpty()
                || !engine.dataset().libraries().clientSources().isEmpty();
        for (Database db : keys.all()) {
            hasData =
                    hasData || !db.forEachWhile(entry -> entry.isExpired(nowMs) || ReservedKeys.contains(entry.key()));
        }
        return new NodeDescription(
                config.profile(),
                config.hasModules() ? config.modules().ids() : List.of(),
                keys.count(),
                config.flag(ConfigKey.CLUSTER_ENABLED),
                replication.isReplica(),
                replication.isMasterLinkUp(),
                hasData,
                ReservedKeys.hasUnfinishedRestore(keys),
                engine.env().memory().capacityBytes());
    }

    /** Parses the result of {@link #toString}, or throws an {@link IllegalArgumentException}. */
    public static NodeDescription parse(String text) {
        String[] fields = text.split(" ", -1);
        if (fields.length < FIELD_COUNT) {
            throw new IllegalArgumentException("expected " + FIELD_COUNT + " fields");
        }
        return new NodeDescription(
                ServerProfile.valueOf(fields[0]),
                fields[1].isEmpty() ? List.of() : List.of(fields[1].split(",", -1)),
                Integer.parseInt(fields[2]),
                Boolean.parseBoolean(fields[3]),
                Boolean.parseBoolean(fields[4]),
                Boolean.parseBoolean(fields[5]),
                Boolean.parseBoolean(fields[6]),
                Boolean.parseBoolean(fields[7]),
                Long.parseLong(fields[8]));
    }

    /**
     * Returns a configuration that reads the same files as the node.
     *
     * @throws IllegalArgumentException if a module is not on the class path
     */
    public ServerConfig config() {
        ServerConfig config = new ServerConfig(profile);
        config.set(ConfigKey.DATABASES, databases);
        modules.forEach(id -> config.modules().request(id));
        ModuleSet.of(config); // finds the modules, whose types a file may have
        return config;
    }

    @Override
    public String toString() {
        return profile.name() + " " + String.join(",", modules) + " " + databases + " " + clustered + " " + replica
                + " " + linked + " " + hasData + " " + unfinished + " " + heapBytes;
    }
}
