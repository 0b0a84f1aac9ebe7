package io.clusterjar.engine.core;

import org.jspecify.annotations.Nullable;

/**
 * The node's part in replication and in a cluster. Both subsystems are built on the core, so they attach themselves
 * after it has been created. Until then the node is a standalone master. Confined to the node's thread.
 */
public final class NodeRole {
    private final Settings settings;
    private final CommandChecks checks;
    private Replicator replicator = Replicator.NONE;
    private @Nullable Redirects redirects;

    NodeRole(Settings settings, CommandChecks checks) {
        this.settings = settings;
        this.checks = checks;
    }

    /** Sets the source of the replication state and installs the role checks. */
    public void attachReplicator(Replicator replicator) {
        this.replicator = replicator;
        RoleChecks.addTo(checks, settings, replicator);
    }

    /** Sets the cluster check for commands with keys and for clients blocked on keys. */
    public void attachRedirects(Redirects redirects) {
        this.redirects = redirects;
        checks.set(CommandCheck.Stage.SLOTS, redirects);
    }

    public boolean isReplica() {
        return replicator.isReplica();
    }

    /** Returns true during synchronous or asynchronous loading. */
    public boolean isLoading() {
        return replicator.isLoading() || replicator.isAsyncLoading();
    }

    public long replicationOffset() {
        return replicator.offset();
    }

    /** Returns the number of cluster bus connections, which count towards {@code maxclients}. */
    public int clusterConnections() {
        Redirects cluster = redirects;
        return cluster == null ? 0 : cluster.connections();
    }

    Replicator replicator() {
        return replicator;
    }

    @Nullable
    Redirects redirects() {
        return redirects;
    }

    /** Returns true if the slot belongs to this node or to its master, or if the node is not in cluster mode. */
    public boolean servesSlot(int slot) {
        return redirects == null || redirects.serves(slot);
    }
}
