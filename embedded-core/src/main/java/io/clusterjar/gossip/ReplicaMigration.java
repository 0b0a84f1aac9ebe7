package io.clusterjar.gossip;

import org.jspecify.annotations.Nullable;

/**
 * Moves a replica to an orphaned master ({@code clusterHandleSlaveMigration}). All replicas reach the same decision
 * without coordination: among the masters with the most replicas, the replica with the smallest ID moves.
 */
final class ReplicaMigration {
    static final long DELAY_MS = 5000;

    private final ClusterState state;
    private final GossipSettings settings;
    private final SlotRule slots;
    /** The value of {@link ClusterState#changes} when no master was orphaned. The scan is skipped until it changes. */
    private long calmAt = -1;

    ReplicaMigration(ClusterState state, GossipSettings settings, SlotRule slots) {
        this.state = state;
        this.settings = settings;
        this.slots = slots;
    }

    /** Runs on every cron tick of a replica. */
    void cron(long nowMs) {
        if (state.changes() == calmAt) {
            return;
        }
        KnownNode myself = state.myself();
        int orphans = 0;
        int most = 0;
        int ours = 0;
        for (KnownNode node : state.nodes()) {
            if (node.is(NodeFlag.NOADDR | NodeFlag.HANDSHAKE | NodeFlag.MYSELF)
                    || !node.isMaster()
                    || node.isFailed()) {
                continue;
            }
            int ok = node.okReplicas();
            if (ok == 0 && node.slots().count() > 0 && node.is(NodeFlag.MIGRATE_TO)) {
                orphans++;
            }
            most = Math.max(most, ok);
            if (myself.master() == node) {
                ours = ok;
            }
        }
        calmAt = orphans == 0 ? state.changes() : -1;
        if (orphans > 0 && most >= 2 && ours == most && settings.allowReplicaMigration()) {
            consider(most, nowMs);
        }
    }

    private void consider(int most, long nowMs) {
        KnownNode myself = state.myself();
        KnownNode master = myself.master();
        if (!state.ok || master == null) {
            return;
        }
        int reachable = 0;
        for (KnownNode replica : master.replicas()) {
            if (!replica.is(NodeFlag.FAIL | NodeFlag.PFAIL)) {
                reachable++;
            }
        }
        if (reachable <= settings.migrationBarrier()) {
            return;
        }
        @Nullable KnownNode target = null;
        KnownNode candidate = myself;
        for (KnownNode node : state.nodes()) {
            int ok = node.isMaster() ? node.okReplicas() : 0;
            boolean orphan = !node.isReplica() && !node.isFailed() && node.is(NodeFlag.MIGRATE_TO) && ok == 0;
            node.orphaned(orphan, nowMs);
            if (orphan && target == null && node.slots().count() > 0) {
                target = node;
            }
            if (ok == most) {
                for (KnownNode replica : node.replicas()) {
                    if (replica.id().compareTo(candidate.id()) < 0) {
                        candidate = replica;
                    }
                }
            }
        }
        if (target != null && candidate == myself && nowMs - target.orphanedMs() > DELAY_MS) {
            slots.replicate(target);
        }
    }
}
