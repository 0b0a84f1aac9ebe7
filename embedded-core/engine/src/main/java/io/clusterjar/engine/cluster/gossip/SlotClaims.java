package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.config.InjectedBug;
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

    /** Applies a master's claim to exactly the slots {@code claimed}, at config epoch {@code epoch}. */
    void claim(KnownNode claimant, long epoch, SlotSet claimed) {
        KnownNode myself = state.myself();
        if (claimant == myself) {
            return;
        }
        @Nullable KnownNode current = myself.isMaster() ? myself : myself.master();
        boolean replaced = false;
        int lostSlots = 0;
        int taken = 0;
        List<Integer> dirty = new ArrayList<>(0);
        SlotSet affected = affectedSlots(claimant, epoch, claimed);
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
            if (state.importingFrom(slot) != null || (owner == myself && settings.has(InjectedBug.KEEPS_ITS_SLOTS))) {
                continue;
            }
            if (!state.isUnclaimed(slot) && owner != null && owner.configEpoch() >= epoch) {
                continue;
            }
            if (owner == myself && local.keysInSlot(slot) > 0) {
                dirty.add(slot);
            }
            if (owner != null && owner == current) {
                replaced = true;
                lostSlots++;
            }
            state.unassignSlot(slot);
            state.assignSlot(slot, claimant);
            taken++;
        }
        if (taken > 0) {
            state.defer(ClusterTodo.SAVE | ClusterTodo.STATE | ClusterTodo.FSYNC);
            trace.onSlots(claimant, taken, epoch);
        }
        reconfigure(claimant, epoch, claimed, current, replaced, lostSlots, dirty);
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
                        && claimant.shardId().equals(myself.shardId());
        if (replaced
                && current != null
                && current.slots().count() == 0
                && (settings.allowReplicaMigration() || claimed.count() == lostSlots)) {
            trace.log("Configuration change detected. Reconfiguring myself as a replica of " + claimant.id());
            replicate(claimant);
            return;
        }
        KnownNode master = myself.master();
        if (master != null && master.master() != null && master.master() != myself) {
            trace.log("I'm a sub-replica! Reconfiguring myself from " + master.id() + " to "
                    + master.master().id());
            replicate(master.master());
            return;
        }
        for (int slot : dirty) {
            actions.deleteKeysInSlot(slot);
        }
    }

    /** Makes this node, which owns no slots, a replica of {@code master}. */
    void replicate(KnownNode master) {
        state.makeReplica(master);
        actions.replicate(master);
        actions.resetManualFailover();
        state.defer(ClusterTodo.SAVE | ClusterTodo.STATE | ClusterTodo.FSYNC);
        trace.onReplicaOf(master);
    }
}
