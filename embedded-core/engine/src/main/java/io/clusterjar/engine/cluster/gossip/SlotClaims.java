package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves slot claims ({@code clusterUpdateSlotsConfigWith}): the greater config epoch wins. A master that loses its
 * last slot has been failed over, so it and its replicas become replicas of the winner.
 */
final class SlotClaims {
    private final ClusterState state;
    private final GossipSettings settings;
    private final LocalNodeView local;
    private final GossipActions actions;
    private final MembershipTrace trace;

    SlotClaims(
            ClusterState state,
            GossipSettings settings,
            LocalNodeView local,
            GossipActions actions,
            MembershipTrace trace) {
        this.state = state;
        this.settings = settings;
        this.local = local;
        this.actions = actions;
        this.trace = trace;
    }

    ClaimRules rules() {
        return local.claimRules();
    }

    /** Applies a master's claim to exactly the slots {@code announced}, at config epoch {@code epoch}. */
    void claim(KnownNode claimant, long epoch, SlotSet announced) {
        KnownNode myself = state.myself();
        if (claimant == myself) {
            return;
        }
        SlotSet claimed = local.claimRules().effectiveClaim(claimant, epoch, announced);
        @Nullable KnownNode current = myself.isMaster() ? myself : myself.master();
        boolean replaced = false;
        int lostSlots = 0;
        int taken = 0;
        List<Integer> dirty = new ArrayList<>(0);
        SlotSet affected = affectedSlots(claimant, epoch, claimed);
        @Nullable KnownNode predecessor = predecessor(claimant, epoch, affected);
        if (predecessor != null) {
            taken = affected.count();
            replaced = predecessor == current;
            lostSlots = replaced ? taken : 0;
            state.transferSlots(predecessor, claimant);
            affected.clear();
        }
        for (int slot = affected.next(0); slot >= 0; slot = affected.next(slot + 1)) {
            @Nullable KnownNode owner = state.owner(slot);
            if (!claimed.get(slot)) {
                if (owner == claimant) {
                    state.setClaimed(slot, false); // still routed to this owner, but left out of UPDATE packets
                }
                continue;
            }
            if (owner == claimant) {
                state.setClaimed(slot, true);
                continue;
            }
            if (ignoresClaims(slot) || (owner == myself && settings.has(InjectedBug.KEEPS_ITS_SLOTS))) {
                continue;
            }
            if (!state.isUnclaimed(slot) && owner != null && owner.configEpoch() >= epoch) {
                continue;
            }
            if (owner == myself
                    && local.keysInSlot(slot) > 0
                    && local.claimRules().deletesLostSlots()) {
                dirty.add(slot);
            }
            if (owner != null && owner == current) {
                replaced = true;
                lostSlots++;
            }
            state.unassignSlot(slot);
            state.assignSlot(slot, claimant);
            taken++;
            updateOpenSlot(slot, claimant);
        }
        if (taken > 0) {
            state.defer(ClusterTodo.SAVE | ClusterTodo.STATE | ClusterTodo.FSYNC);
            trace.onSlots(claimant, taken, epoch);
        }
        followMigrationTargets(claimant, epoch);
        if (myself.isMaster() && settings.has(ClusterFeature.TARGET_CLAIMS_SLOT)) {
            completeImports(claimant, claimed);
        }
        reconfigure(claimant, epoch, claimed, current, replaced, lostSlots, dirty);
    }

    /**
     * Returns the peer whose slots are exactly the affected ones and all go to the claimant, as after a failover.
     * Returns null if the slots must be examined one by one.
     */
    private @Nullable KnownNode predecessor(KnownNode claimant, long epoch, SlotSet affected) {
        KnownNode owner = affected.isEmpty() ? null : state.owner(affected.next(0));
        if (owner == null || owner == claimant || owner == state.myself() || owner.configEpoch() >= epoch) {
            return null;
        }
        return state.openSlots().isEmpty() && owner.slots().equals(affected) ? owner : null;
    }

    private boolean ignoresClaims(int slot) {
        return state.importingFrom(slot) != null && !settings.has(ClusterFeature.TARGET_CLAIMS_SLOT);
    }

    private boolean migrationsSurviveFailovers() {
        return settings.has(ClusterFeature.REPLICATED_SETSLOT);
    }

    /** Takes the importing slots that their source no longer claims, so that they do not stay without an owner. */
    private void completeImports(KnownNode source, SlotSet claimed) {
        KnownNode myself = state.myself();
        SlotSet open = state.openSlots();
        for (int slot = open.next(0); slot >= 0; slot = open.next(slot + 1)) {
            if (state.importingFrom(slot) != source || claimed.get(slot)) {
                continue;
            }
            state.importingFrom(slot, null);
            state.defer(ClusterTodo.SAVE | ClusterTodo.STATE);
            if (state.owner(slot) != myself) {
                trace.log("Taking over slot " + slot + ", which its source " + source.id() + " no longer claims");
                state.unassignSlot(slot);
                state.assignSlot(slot, myself);
                state.bumpEpochWithoutConsensus();
                state.defer(ClusterTodo.FSYNC | ClusterTodo.BROADCAST);
            }
        }
    }

    /** Continues or ends the migration of a slot that has a new owner. */
    private void updateOpenSlot(int slot, KnownNode owner) {
        if (!migrationsSurviveFailovers()) {
            return;
        }
        KnownNode source = state.importingFrom(slot);
        if (source != null) {
            state.importingFrom(slot, source.isInShardOf(owner) ? owner : null);
        }
        if (!owner.isInShardOf(state.myself())) {
            state.migratingTo(slot, null);
        }
    }

    /** Redirects migrations to the new master of their target's shard. */
    private void followMigrationTargets(KnownNode master, long epoch) {
        if (!migrationsSurviveFailovers() || master.isInShardOf(state.myself())) {
            return;
        }
        SlotSet open = state.openSlots();
        for (int slot = open.next(0); slot >= 0; slot = open.next(slot + 1)) {
            KnownNode target = state.migratingTo(slot);
            if (target != null
                    && target != master
                    && target.isInShardOf(master)
                    && (target.isReplica() || target.configEpoch() < epoch)) {
                state.migratingTo(slot, master);
                state.defer(ClusterTodo.SAVE);
            }
        }
    }

    /** Returns the slots that the claim could change. Every packet repeats a claim until it is resolved. */
    private SlotSet affectedSlots(KnownNode claimant, long epoch, SlotSet claimed) {
        SlotSet affected = new SlotSet(claimed);
        if (!state.allSlotsClaimed()) {
            affected.addAll(claimant.slots());
            return affected;
        }
        affected.removeAll(claimant.slots());
        SlotSet released = new SlotSet(claimant.slots());
        released.removeAll(claimed);
        affected.addAll(released);
        for (KnownNode owner : state.nodes()) {
            if (owner != claimant && owner.configEpoch() >= epoch) {
                affected.removeAll(owner.slots());
            }
        }
        return affected;
    }

    private void reconfigure(
            KnownNode claimant,
            long epoch,
            SlotSet claimed,
            @Nullable KnownNode current,
            boolean replacedBySlots,
            int lostSlots,
            List<Integer> dirty) {
        KnownNode myself = state.myself();
        boolean replaced = replacedBySlots
                || myself.master() != claimant
                        && claimed.count() == 0
                        && myself.slots().count() == 0
                        && myself.effectiveEpoch() < epoch
                        && claimant.isInShardOf(myself);
        // A master of a site that has been away does not know the newer copies of its shard, and must keep its data.
        boolean failoverInRedis = settings.has(ClusterFeature.SHARD_AWARE_ROLES) && !settings.isSite()
                ? claimant.isInShardOf(myself)
                : claimed.count() == lostSlots;
        boolean failover = local.claimRules().isSuccessor(claimant, failoverInRedis);
        if (replaced
                && current != null
                && current.slots().isEmpty()
                && (failover || settings.allowReplicaMigration())) {
            trace.log("Configuration change detected. Reconfiguring myself as a replica of " + claimant.id());
            replicate(claimant, failover);
            return;
        }
        if (leaveDemotedMaster()) {
            return;
        }
        for (int slot : dirty) {
            actions.deleteKeysInSlot(slot);
        }
    }

    /** Follows the master of this node's master, if there is one. Returns true if so. */
    boolean leaveDemotedMaster() {
        KnownNode master = state.myself().master();
        KnownNode next = master == null ? null : master.master();
        if (master == null || next == null || next.isMyself()) {
            return false;
        }
        trace.log("I'm a sub-replica! Reconfiguring myself from " + master.id() + " to " + next.id());
        replicate(next, next.isInShardOf(state.myself()));
        return true;
    }

    /**
     * Makes this node, which owns no slots, a replica of {@code master}.
     *
     * @param failover true if {@code master} has taken over this node's shard
     */
    void replicate(KnownNode master, boolean failover) {
        boolean shardAware = settings.has(ClusterFeature.SHARD_AWARE_ROLES);
        if (shardAware ? !failover : state.myself().isMaster()) {
            state.closeAllSlots();
        }
        state.makeReplica(master);
        actions.replicate(master);
        actions.onMasterChanged(shardAware && !failover);
        state.defer(ClusterTodo.SAVE | ClusterTodo.STATE | ClusterTodo.FSYNC);
        if (settings.has(ClusterFeature.ROLE_BROADCAST)) {
            state.defer(ClusterTodo.BROADCAST); // voters must know the new role before this node stands for election
        }
        trace.onReplicaOf(master);
    }
}
