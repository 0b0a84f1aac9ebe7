package io.clusterjar.gossip;

import io.clusterjar.config.Flaw;
import io.clusterjar.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves slot claims ({@code clusterUpdateSlotsConfigWith}): the greater config epoch wins. A master that loses its
 * last slot has been failed over, so it and its replicas become replicas of the winner.
 */
final class SlotRule {
    private final ClusterState state;
    private final GossipSettings settings;
    private final LocalFacts facts;
    private final GossipActions actions;
    private final MembershipTrace trace;

    SlotRule(
            ClusterState state,
            GossipSettings settings,
            LocalFacts facts,
            GossipActions actions,
            MembershipTrace trace) {
        this.state = state;
        this.settings = settings;
        this.facts = facts;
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
        int takenFromUs = 0;
        int taken = 0;
        List<Integer> dirty = new ArrayList<>(0);
        SlotSet concerned = concerned(claimant, epoch, claimed);
        for (int slot = concerned.next(0); slot >= 0; slot = concerned.next(slot + 1)) {
            @Nullable KnownNode owner = state.owner(slot);
            if (!claimed.get(slot)) {
                if (owner == claimant) {
                    state.claimed(slot, false); // still routed to this owner, but left out of UPDATE packets
                }
                continue;
            }
            if (owner == claimant) {
                state.claimed(slot, true);
                continue;
            }
            if (state.importingFrom(slot) != null || (owner == myself && settings.has(Flaw.KEEPS_ITS_SLOTS))) {
                continue;
            }
            if (!state.unclaimed(slot) && owner != null && owner.configEpoch() >= epoch) {
                continue;
            }
            if (owner == myself && facts.keysInSlot(slot) > 0) {
                dirty.add(slot);
            }
            if (owner != null && owner == current) {
                replaced = true;
                takenFromUs++;
            }
            state.unbind(slot);
            state.bind(slot, claimant);
            taken++;
        }
        if (taken > 0) {
            state.todo(Todo.SAVE | Todo.STATE | Todo.FSYNC);
            trace.onSlots(claimant, taken, epoch);
        }
        follow(claimant, epoch, claimed, current, replaced, takenFromUs, dirty);
    }

    /** Returns the slots that the claim could change. Every packet repeats a claim until it is resolved. */
    private SlotSet concerned(KnownNode claimant, long epoch, SlotSet claimed) {
        SlotSet concerned = new SlotSet(claimed);
        if (!state.allAreClaimed()) {
            concerned.addAll(claimant.slots());
            return concerned;
        }
        concerned.removeAll(claimant.slots());
        SlotSet given = new SlotSet(claimant.slots());
        given.removeAll(claimed);
        concerned.addAll(given);
        for (KnownNode owner : state.nodes()) {
            if (owner != claimant && owner.configEpoch() >= epoch) {
                concerned.removeAll(owner.slots());
            }
        }
        return concerned;
    }

    private void follow(
            KnownNode claimant,
            long epoch,
            SlotSet claimed,
            @Nullable KnownNode current,
            boolean replacedBySlots,
            int takenFromUs,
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
                && (settings.allowReplicaMigration() || claimed.count() == takenFromUs)) {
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
        actions.endManualFailover();
        state.todo(Todo.SAVE | Todo.STATE | Todo.FSYNC);
        trace.onReplicaOf(master);
    }
}
