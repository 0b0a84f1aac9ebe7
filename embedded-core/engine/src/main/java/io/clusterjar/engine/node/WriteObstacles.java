package io.clusterjar.engine.node;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.replication.ReplicationGuard;
import io.clusterjar.engine.site.backup.RestoreNote;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The limits and waits that keep an edge node from accepting writes. With the rest of {@link NodeVitals} and {@link
 * NodeStatus}, it covers each {@link io.clusterjar.engine.core.CommandCheck.Stage} that does not depend on the client.
 *
 * @param heapFull true if the JVM's heap has no room for more data
 * @param maxMemoryReached true if {@code maxmemory} is exceeded and no key can be evicted
 * @param maxClientsReached true if new connections are rejected
 * @param pause the longest active pause, or null
 * @param fsyncMs the time for which an fsync of the AOF has been running, or 0
 * @param repliesAwaitFsync true if no write is acknowledged without that fsync
 * @param unfinishedRestore the note of a restore that runs or was interrupted, or null
 * @param strandedEvents true if this master has queued events, but no outbox
 * @param unsafeSettings a description of each setting that puts the data or its clients at risk
 * @param evictedKeys true if this node of a site has evicted keys since its statistics were reset
 * @param disk the level of the disk budget
 * @param replicasFull true if this master refuses growing writes because of the disks of its replicas
 */
public record WriteObstacles(
        boolean heapFull,
        boolean maxMemoryReached,
        boolean maxClientsReached,
        @Nullable Pause pause,
        long fsyncMs,
        boolean repliesAwaitFsync,
        @Nullable RestoreNote unfinishedRestore,
        boolean strandedEvents,
        List<String> unsafeSettings,
        boolean evictedKeys,
        DiskBudget.Level disk,
        boolean replicasFull) {
    public static final WriteObstacles NONE = new WriteObstacles(
            false, false, false, null, 0, false, null, false, List.of(), false, DiskBudget.Level.ENOUGH, false);

    /**
     * A pause of the clients.
     *
     * @param cause a noun phrase, such as {@code a failover}
     */
    public record Pause(String cause, boolean blocksReads, long elapsedMs) {}

    /** Returns {@link #NONE} for the node of a test deployment, because monitoring must not affect its heap. */
    static WriteObstacles of(NodeParts parts) {
        if (!parts.config.edge().protectsData()) {
            return NONE;
        }
        Engine engine = parts.engine;
        ReplicationGuard guard = parts.replication.guard();
        return new WriteObstacles(
                engine.isHeapFull(),
                engine.isMaxMemoryReached(),
                engine.acceptor().isFull(),
                longestPause(engine.execution().pauses()),
                parts.aof.pendingSyncMs(),
                parts.config.text(ConfigKey.APPENDFSYNC).equals("always")
                        || parts.config.edge().confirmsAlone(),
                RestoreNote.of(engine.dataset().databases()),
                guard != null && guard.countStrandedEvents() > 0,
                UnsafeSettings.of(parts),
                parts.config.edge().siteCopies() > 0 && engine.env().stats().evictedKeys > 0,
                parts.space == null ? DiskBudget.Level.ENOUGH : parts.space.level(),
                parts.spaceCheck != null && parts.spaceCheck.areReplicasFull());
    }

    private static @Nullable Pause longestPause(Pauses pauses) {
        Pause longest = null;
        for (Pauses.Purpose purpose : Pauses.Purpose.values()) {
            String cause = describe(purpose);
            long elapsedMs = pauses.elapsedMs(purpose);
            if (cause != null && elapsedMs > (longest == null ? -1 : longest.elapsedMs)) {
                longest = new Pause(cause, pauses.blocks(false), elapsedMs);
            }
        }
        return longest;
    }

    private static @Nullable String describe(Pauses.Purpose purpose) {
        return switch (purpose) {
            case CLIENT_COMMAND -> "CLIENT PAUSE";
            case DISK_SPACE -> "an AOF rewrite on a nearly full disk";
            case FAILOVER -> "a failover";
            case MIGRATE, SLOT_HANDOFF -> "a migration of keys";
            case SHUTDOWN -> "SHUTDOWN";
            case BACKUP -> "a backup";
            case RESTORE -> "a restore";
            case SITE -> null; // the node reports that the cluster is down
        };
    }

    /** Returns true if a write is rejected or has to wait now. */
    public boolean blocksWrites() {
        return heapFull || maxMemoryReached || pause != null || isDiskFull() || replicasFull;
    }

    /** Returns true if the disk has no room for more data. */
    public boolean isDiskFull() {
        return disk.isAtLeast(DiskBudget.Level.NO_GROWTH);
    }
}
