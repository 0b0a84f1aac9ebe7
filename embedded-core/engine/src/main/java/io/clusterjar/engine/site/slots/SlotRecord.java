package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.engine.slot.Slots;
import org.jspecify.annotations.Nullable;

/**
 * The slots of a shard, as part of its data. Gossip and {@code nodes.conf} are not ordered with the writes, so a failover
 * or an old disk can bring back a former owner. This record is replicated, fsynced and confirmed like a write, and
 * overrules them. A shard has one from the first resize of its site on.
 *
 * <pre>
 * 1;SHARD;VERSION;SERIAL;OWNED;MOVE;GOAL_NUMBER;GOAL      the format version and the components; MOVE may be empty
 * </pre>
 *
 * @param shard the {@linkplain Term#origin origin} of the history to which the record belongs
 * @param version the serial at which the shard last gained slots, or 0
 * @param serial no move with this or a lower serial can begin any more
 * @param owned excludes the slots of an outgoing move; never modified
 * @param goal the latest resize that was requested, in the syntax of the drivers, or an empty string
 */
public record SlotRecord(
        Ballot shard,
        long version,
        long serial,
        SlotSet owned,
        @Nullable SlotMove move,
        long goalNumber,
        String goal) {
    private static final String FORMAT = "1";

    public SlotRecord {
        if (!goal.chars().allMatch(c -> c > ' ' && c < 127 && c != ';')) {
            throw new IllegalArgumentException("a goal is printable ASCII without spaces and semicolons");
        }
    }

    /** Parses the result of {@link #toString}, or throws an {@link IllegalArgumentException}. */
    public static SlotRecord parse(String text) {
        String[] fields = Term.split(text, ";", 8);
        if (!fields[0].equals(FORMAT)) {
            throw new IllegalArgumentException("unknown format " + fields[0]);
        }
        return new SlotRecord(
                Ballot.parse(fields[1]),
                Long.parseLong(fields[2]),
                Long.parseLong(fields[3]),
                parseSlots(fields[4]),
                fields[5].isEmpty() ? null : SlotMove.parse(fields[5]),
                Long.parseLong(fields[6]),
                fields[7]);
    }

    /** Parses the result of {@link #format}, or throws an {@link IllegalArgumentException}. */
    public static SlotSet parseSlots(String text) {
        SlotSet slots = new SlotSet();
        for (String range : text.isEmpty() ? new String[0] : text.split(",", Slots.COUNT)) {
            int dash = range.indexOf('-');
            SlotSpan span = new SlotSpan(
                    Integer.parseInt(dash < 0 ? range : range.substring(0, dash)),
                    Integer.parseInt(range.substring(dash + 1)));
            slots.set(span.first(), span.last());
        }
        return slots;
    }

    /** Returns a text such as {@code 7,20-33}. */
    public static String format(SlotSet slots) {
        return String.join(",", slots.rangeTexts());
    }

    /** Returns the slots for which the shard may have the only complete data. */
    public SlotSet held() {
        SlotSet held = new SlotSet(owned);
        if (move != null && (move.isOutgoing() || move.stage() == SlotMove.Stage.RECEIVED)) {
            held.addAll(move.slots());
        }
        return held;
    }

    /** Returns the slots that the shard's master announces. */
    SlotSet claimed() {
        return move != null && move.stage() == SlotMove.Stage.FROZEN && !move.merge() ? held() : owned;
    }

    SlotRecord with(@Nullable SlotMove next) {
        return new SlotRecord(shard, version, serial, owned, next, goalNumber, goal);
    }

    SlotRecord withSerial(long atLeast) {
        return new SlotRecord(shard, version, Math.max(serial, atLeast), owned, move, goalNumber, goal);
    }

    SlotRecord withGoal(long number, String text) {
        return new SlotRecord(shard, version, serial, owned, move, number, text);
    }

    SlotRecord gain(SlotSet slots, long atSerial) {
        SlotSet next = new SlotSet(owned);
        next.addAll(slots);
        return new SlotRecord(
                shard, Math.max(version, atSerial), Math.max(serial, atSerial), next, move, goalNumber, goal);
    }

    SlotRecord lose(SlotSet slots) {
        SlotSet next = new SlotSet(owned);
        next.removeAll(slots);
        return new SlotRecord(shard, version, serial, next, move, goalNumber, goal);
    }

    @Override
    public String toString() {
        return FORMAT + ";" + shard + ";" + version + ";" + serial + ";" + format(owned) + ";"
                + (move == null ? "" : move) + ";" + goalNumber + ";" + goal;
    }
}
