package io.clusterjar.internal.deployment;

import io.clusterjar.NodeState;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.node.NodeVitals;
import io.clusterjar.internal.process.InfoVitals;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The state of a Redis node from which health checks, events and meters are derived. Immutable.
 *
 * @param status the status; the last one if the node is down
 * @param vitals null unless the node is running
 * @param loading true while the node loads its files or its master's snapshot
 * @param lagBytes the bytes by which a replica is behind, 0 for a master, and empty while the link is down. If the
 *     master is not in the deployment, only the bytes that the replica has received count.
 * @param dataAgeMs the time since a replica last received its master's stream, or empty if it has no such data
 * @param diskSpace null if it is unknown
 */
public record OperationalState(
        NodeState state,
        boolean clustered,
        NodeStatus status,
        @Nullable NodeVitals vitals,
        boolean loading,
        OptionalLong lagBytes,
        OptionalLong dataAgeMs,
        @Nullable DiskSpace diskSpace) {

    /** The states in which a node cannot do the work of its role. */
    public enum Outage {
        PAUSED,
        STOPPED,
        LOADING,
        BUSY,
        CLUSTER_DOWN,
        DISK_FULL,
        TOO_FEW_REPLICAS,
        NEVER_SYNCHRONISED,
        MASTER_LOST,
        DISK_ERROR
    }

    /** Reads the whole state. Do not call it on an event loop, because it waits for the file system. */
    public static OperationalState of(Server node) {
        OperationalState state = node.deployment().usesRedisServer()
                ? ofRedisServer(node)
                : node.deployment().queryEvenIfClosed(() -> ofEmbedded(node));
        return state.with(state.dataAgeMs, DiskSpace.of(state.directory()));
    }

    /** Reads all but the disk space of an embedded node. Call it at a safepoint, unless the node is down. */
    public static OperationalState ofEmbedded(Server node) {
        return read(
                node, node.isRunning() ? node.managedNode().redisNode().view().vitals() : null);
    }

    private static OperationalState ofRedisServer(Server node) {
        NodeVitals vitals = node.isRunning() ? InfoVitals.parse(String.valueOf(node.administer("INFO"))) : null;
        return node.deployment().queryEvenIfClosed(() -> read(node, vitals));
    }

    private static OperationalState read(Server node, @Nullable NodeVitals vitals) {
        NodeStatus status = node.managedNode().status();
        long ageMs = vitals == null || status.master()
                ? NodeVitals.UNKNOWN
                : vitals.link().dataAgeMs();
        return new OperationalState(
                node.state(),
                node.deployment().topology().isCluster(),
                status,
                vitals,
                node.managedNode().isLoading() || (vitals != null && vitals.loading()),
                vitals == null ? OptionalLong.empty() : lagBytes(node, status, vitals),
                ageMs == NodeVitals.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(ageMs),
                null);
    }

    private static OptionalLong lagBytes(Server node, NodeStatus status, NodeVitals vitals) {
        if (status.master()) {
            return OptionalLong.of(0);
        }
        if (!status.linkUp()) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(node.master()
                .filter(Server::isRunning)
                .map(master -> Math.max(0, master.replicationOffset() - status.offset()))
                .orElse(vitals.link().unappliedBytes()));
    }

    /** Returns a copy with the values that are known only outside the node. */
    public OperationalState with(OptionalLong newDataAgeMs, @Nullable DiskSpace newDiskSpace) {
        return new OperationalState(state, clustered, status, vitals, loading, lagBytes, newDataAgeMs, newDiskSpace);
    }

    public boolean isRunning() {
        return vitals != null;
    }

    public boolean isMaster() {
        return status.master();
    }

    /** Returns true for a running replica that is in sync. */
    public boolean isLinkUp() {
        return isRunning() && !status.master() && status.linkUp();
    }

    /** Returns the directory of a running node that keeps its files on a disk, or null. */
    public @Nullable String directory() {
        return vitals == null ? null : vitals.storage().directory();
    }

    /** Returns true if the node is a master that accepts writes. Memory and pauses count only on an edge node. */
    public boolean isWritable() {
        return vitals != null
                && isMaster()
                && !vitals.lacksReplicas()
                && !vitals.obstacles().blocksWrites()
                && outageKind().isEmpty();
    }

    /** Returns the last failure to write the AOF or an RDB file, unless a later write has succeeded. */
    public Optional<String> diskError() {
        if (vitals == null) {
            return Optional.empty();
        }
        NodeVitals.Storage storage = vitals.storage();
        if (storage.aofError() != null) {
            return Optional.of("cannot write the AOF: " + storage.aofError());
        } else if (storage.saveFailed()) {
            return Optional.of("the last RDB save failed");
        }
        return storage.aofRewriteFailed() ? Optional.of("the last AOF rewrite failed") : Optional.empty();
    }

    /**
     * Returns the reason why the node cannot do the work of its role: a master serves reads and writes, and a replica
     * serves reads, which may be old. A master in a cluster that lacks replicas is no outage, because that affects only
     * the writes to its own slots and cannot be avoided by using another node.
     */
    public Optional<String> outage() {
        return outageKind().map(kind -> switch (kind) {
            case PAUSED -> "is paused";
            case STOPPED -> "is stopped";
            case LOADING -> "is loading its data";
            case BUSY -> "is running a script for longer than busy-reply-threshold";
            case CLUSTER_DOWN -> "the cluster is down";
            case DISK_FULL -> "the disk is full";
            case TOO_FEW_REPLICAS -> "has fewer replicas than min-replicas-to-write";
            case NEVER_SYNCHRONISED -> "has not synchronised with its master yet";
            case MASTER_LOST -> "has lost its master, and replica-serve-stale-data is no";
            case DISK_ERROR -> diskError().orElseThrow();
        });
    }

    /** Returns the kind of the {@link #outage}. */
    public Optional<Outage> outageKind() {
        if (vitals == null) {
            return Optional.of(state == NodeState.PAUSED ? Outage.PAUSED : Outage.STOPPED);
        } else if (loading) {
            return Optional.of(Outage.LOADING);
        } else if (vitals.busy()) {
            return Optional.of(Outage.BUSY);
        } else if (!status.clusterOk()) {
            return Optional.of(Outage.CLUSTER_DOWN);
        }
        return isMaster() ? masterOutage(vitals) : replicaOutage(vitals);
    }

    private Optional<Outage> masterOutage(NodeVitals running) {
        if (running.storage().aofError() != null || running.storage().saveBlocksWrites()) {
            return diskError().map(_ -> Outage.DISK_ERROR);
        } else if (diskSpace != null && diskSpace.isFull()) {
            return Optional.of(Outage.DISK_FULL);
        }
        return running.lacksReplicas() && !clustered ? Optional.of(Outage.TOO_FEW_REPLICAS) : Optional.empty();
    }

    private Optional<Outage> replicaOutage(NodeVitals running) {
        if (status.linkUp()) {
            return Optional.empty();
        } else if (dataAgeMs.isEmpty()) {
            return Optional.of(Outage.NEVER_SYNCHRONISED);
        }
        return running.link().servesStaleData() ? Optional.empty() : Optional.of(Outage.MASTER_LOST);
    }
}
