package io.clusterjar.engine.node;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.SkippedWrite;
import io.clusterjar.engine.core.UsedMemory;
import io.clusterjar.engine.replication.Replication;
import org.jspecify.annotations.Nullable;

/**
 * What monitoring needs to know about a running node, in addition to its {@link NodeStatus}.
 *
 * @param loading true while the node rejects requests with {@code LOADING}
 * @param busy true while the node rejects requests with {@code BUSY}
 * @param lacksReplicas true while a master rejects writes with {@code NOREPLICAS}
 * @param usedMemoryBytes {@code used_memory}
 * @param clients {@code connected_clients}
 */
public record NodeVitals(
        boolean loading,
        boolean busy,
        boolean lacksReplicas,
        long usedMemoryBytes,
        int clients,
        Link link,
        Storage storage,
        WriteObstacles obstacles) {
    /** The value of a time or an age that is unknown. */
    public static final long UNKNOWN = -1;

    /** The time after which a pause or an fsync counts as an outage. */
    private static final long LONG_PAUSE_MS = 5000;

    /**
     * The link of a replica to its master.
     *
     * @param dataAgeMs the time since the replica last received its master's stream, or {@link #UNKNOWN}
     * @param unappliedBytes the bytes of the stream that have been received but not applied
     * @param failure the reason why the link was lost or the last attempt failed, or null
     * @param servesStaleData {@code replica-serve-stale-data}
     * @param skippedCommand on an edge replica, the command that an earlier release has skipped, or null
     * @param stopReason why an edge replica has stopped before a command of its master, with the remedy, or null
     */
    public record Link(
            long dataAgeMs,
            long unappliedBytes,
            @Nullable String failure,
            boolean servesStaleData,
            @Nullable String skippedCommand,
            @Nullable String stopReason) {}

    /**
     * The state of persistence.
     *
     * @param directory the node's directory, or null if its files are in memory
     * @param aofError the error of the last AOF write or fsync, which blocks writes, or null
     * @param aofRewriteFailed true if the last AOF rewrite failed
     * @param saveFailed true if the last RDB save failed
     * @param saveBlocksWrites true if that failure blocks writes
     * @param lastSaveSeconds {@code rdb_last_save_time}
     */
    public record Storage(
            @Nullable String directory,
            @Nullable String aofError,
            boolean aofRewriteFailed,
            boolean saveFailed,
            boolean saveBlocksWrites,
            long lastSaveSeconds) {}

    /** Returns true if the node cannot execute a write for a cause that other machines cannot see. */
    boolean isBlocked() {
        WriteObstacles.Pause pause = obstacles.pause();
        return lacksReplicas
                || storage.aofError != null
                || storage.saveBlocksWrites
                || obstacles.heapFull()
                || obstacles.isDiskFull()
                || obstacles.maxMemoryReached()
                || obstacles.fsyncMs() > LONG_PAUSE_MS
                || (pause != null && pause.elapsedMs() > LONG_PAUSE_MS);
    }

    /** Reads the vitals. Unlike {@code INFO}, it does not wait for a script. */
    static NodeVitals of(NodeParts parts) {
        ServerConfig config = parts.config;
        Replication replication = parts.replication;
        UsedMemory memory = parts.engine.usedMemory();
        memory.measureClients();
        int clients = 0;
        for (Connection connection : parts.engine.connections().all()) {
            clients += connection.kind() == Caller.Kind.REPLICA ? 0 : 1;
        }
        SkippedWrite record = parts.engine.dataset().skippedWrite();
        String skipped = record != null && replication.isReplica() ? record.command() : null;
        return new NodeVitals(
                replication.isLoading(),
                parts.scripts.isBusy(),
                !replication.isReplica()
                        && replication.goodReplicaCount() < config.number(ConfigKey.MIN_REPLICAS_TO_WRITE),
                memory.countedBytes() + memory.replicaOutputBytes(),
                clients,
                new Link(
                        replication.dataAgeMs(),
                        replication.unappliedBytes(),
                        replication.linkFailure(),
                        config.flag(ConfigKey.REPLICA_SERVE_STALE_DATA),
                        skipped,
                        replication.stopReason()),
                new Storage(
                        parts.disk.isInMemory() ? null : parts.disk.path(),
                        parts.aof.failure(),
                        parts.aof.lastRewriteFailed(),
                        parts.saving.lastFailed(),
                        parts.saving.rejectsWrites(),
                        parts.saving.lastSaveSeconds()),
                WriteObstacles.of(parts));
    }
}
