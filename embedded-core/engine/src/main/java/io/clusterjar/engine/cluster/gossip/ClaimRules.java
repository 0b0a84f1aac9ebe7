package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.slot.SlotSet;

/** Limits what the slot claim of another master does to this node's shard. The defaults are the behaviour of Redis. */
public interface ClaimRules {
    ClaimRules REDIS = new ClaimRules() {};

    /** Returns the slots for which the claim counts. Does not modify {@code claimed}. */
    default SlotSet effectiveClaim(KnownNode claimant, long epoch, SlotSet claimed) {
        return claimed;
    }

    /** Returns true if a master that has taken the last slot of this shard has become its master. */
    default boolean isSuccessor(KnownNode claimant, boolean inRedis) {
        return inRedis;
    }

    /** Returns true if a master deletes the keys of the slots that it loses. */
    default boolean deletesLostSlots() {
        return true;
    }
}
