package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.slot.Slots;

/** Computes {@code cluster_state} from slot coverage and the reachable masters ({@code clusterUpdateState}). */
final class ClusterHealth {
    static final long WRITABLE_DELAY_MS = 2000;
    private static final long MIN_REJOIN_DELAY_MS = 500;
    private static final long MAX_REJOIN_DELAY_MS = 5000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final ClusterState state;
    private final GossipSettings settings;
    private final LocalNodeView local;
    private final MembershipTrace trace;
    private long firstCallMs = NEVER;
    private long minorityMs = NEVER;
    /** True until a node that knew no owner has learnt those of all slots. */
    private boolean joining;

    ClusterHealth(ClusterState state, GossipSettings settings, LocalNodeView local, MembershipTrace trace) {
        this.local = local;
        joining = state.nodes().size() == 1;
        this.state = state;
        this.settings = settings;
        this.trace = trace;
    }

    /** Lets a master become writable without the usual delay after start-up. */
    void skipStartDelay() {
        firstCallMs = NEVER + 1;
    }

    void onClockShifted(long deltaMs) {
        firstCallMs += firstCallMs == NEVER ? 0 : deltaMs;
        minorityMs += deltaMs;
    }

    /** Returns true while a restarted master waits to learn whether it was failed over. */
    boolean isStarting(long nowMs) {
        return state.myself().isMaster() && !state.ok && nowMs - firstCallMs < WRITABLE_DELAY_MS;
    }

    void update(long nowMs) {
        if (firstCallMs == NEVER) {
            firstCallMs = nowMs;
        }
        if (isStarting(nowMs)) {
            return;
        }
        boolean ignoresFlags = local.claimRules().ignoresFailureFlags();
        boolean ok = !settings.requireFullCoverage() || allSlotsCovered();
        int size = 0;
        int reachable = 0;
        for (KnownNode node : state.nodes()) {
            if (node.isMaster() && node.slots().count() > 0) {
                size++;
                if (!node.hasFlag(NodeFlag.FAIL | NodeFlag.PFAIL)) {
                    reachable++;
                }
            }
        }
        state.size = size;
        if (reachable < size / 2 + 1
                && !ignoresFlags
                && !reachesMostMachines()
                && !settings.has(InjectedBug.SERVES_IN_A_MINORITY)) {
            ok = false;
            minorityMs = nowMs;
        }
        if (ok == state.ok) {
            return;
        }
        long delayMs = Math.clamp(settings.nodeTimeoutMs(), MIN_REJOIN_DELAY_MS, MAX_REJOIN_DELAY_MS);
        if (ok && !ignoresFlags && state.myself().isMaster() && nowMs - minorityMs < delayMs) {
            return; // after a partition heals, a newer configuration may still arrive
        }
        state.ok = ok;
        trace.onState(ok);
    }

    /** The machines of a site have equally many nodes, but one of them can have most masters. */
    private boolean reachesMostMachines() {
        int lead = 0;
        for (KnownNode node : state.nodes()) {
            lead += node.hasFlag(NodeFlag.FAIL | NodeFlag.PFAIL | NodeFlag.NOADDR | NodeFlag.HANDSHAKE) ? -1 : 1;
        }
        return settings.isSite() && state.size > 0 && lead > 0;
    }

    /** In a site, a shard with a failed or unknown master does not stop the others. */
    private boolean allSlotsCovered() {
        int count = 0;
        for (KnownNode node : state.nodes()) {
            if (settings.isSite() || !node.isFailed()) {
                count += node.slots().count();
            }
        }
        joining = count == 0 || (joining && count < Slots.COUNT);
        return count == Slots.COUNT || (settings.isSite() && !joining);
    }
}
