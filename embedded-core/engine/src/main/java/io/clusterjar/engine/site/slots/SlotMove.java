package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.slot.SlotSet;

/**
 * One shard's part in moving a batch of slots. A shard takes part in one move at a time.
 *
 * @param serial higher than that of every earlier move of both shards
 * @param reserver the term of the target in which the move began
 * @param peer the {@linkplain Term#origin origin} of the other shard
 * @param merge true if the target owns the slots already, and takes only the keys that it lacks
 * @param slots never modified
 */
public record SlotMove(Stage stage, long serial, Ballot reserver, Ballot peer, boolean merge, SlotSet slots) {
    public enum Stage {
        /** The target expects the slots. The source may not have frozen them. */
        RESERVED,
        /** The source's freeze is committed, and the target has some of the keys. */
        IMPORTING,
        /** The target has all keys. */
        RECEIVED,
        /** The target owns and serves the slots. */
        ACCEPTED,
        /** The target will not accept the slots. */
        CANCELLED,
        /** The source executes no command for the slots. */
        FROZEN,
        /** The source redirects clients to the target, and still has the keys. */
        HANDED
    }

    static SlotMove parse(String text) {
        String[] fields = Term.split(text, "/", 6);
        return new SlotMove(
                Stage.valueOf(fields[0]),
                Long.parseLong(fields[1]),
                Ballot.parse(fields[2]),
                Ballot.parse(fields[3]),
                Boolean.parseBoolean(fields[4]),
                SlotRecord.parseSlots(fields[5]));
    }

    /** Returns the text that identifies the move in both shards. */
    public String id() {
        return serial + "@" + reserver;
    }

    public boolean isOutgoing() {
        return stage == Stage.FROZEN || stage == Stage.HANDED;
    }

    SlotMove at(Stage next) {
        return new SlotMove(next, serial, reserver, peer, merge, slots);
    }

    /** Returns the source's part in this move of the shard {@code target}. */
    public SlotMove frozenFor(Ballot target) {
        return new SlotMove(Stage.FROZEN, serial, reserver, target, merge, slots);
    }

    @Override
    public String toString() {
        return stage + "/" + serial + "/" + reserver + "/" + peer + "/" + merge + "/" + SlotRecord.format(slots);
    }
}
