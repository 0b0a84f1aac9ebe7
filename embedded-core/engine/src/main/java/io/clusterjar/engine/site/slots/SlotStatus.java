package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.slot.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * The field that a node appends to its {@link CopyStatus} if the request has the argument {@link #ARGUMENT}.
 *
 * @param unfinished the slots that a master migrates or imports as in Redis, or has keys of without owning them
 */
public record SlotStatus(SlotSet unfinished, @Nullable SlotRecord record) {
    public static final String ARGUMENT = "slots";

    private static final String PREFIX = " " + ARGUMENT + "=";

    /** Extracts the field from a status, or throws an {@link IllegalArgumentException}. */
    public static SlotStatus parse(String status) {
        int start = status.indexOf(PREFIX);
        if (start < 0) {
            return new SlotStatus(new SlotSet(), null);
        }
        String field = status.substring(start + PREFIX.length()).split(" ", 2)[0];
        int end = field.indexOf(';');
        return end < 0
                ? new SlotStatus(SlotRecord.parseSlots(field), null)
                : new SlotStatus(
                        SlotRecord.parseSlots(field.substring(0, end)), SlotRecord.parse(field.substring(end + 1)));
    }

    /** Returns the field with its leading space, or an empty string if there is nothing to report. */
    @Override
    public String toString() {
        return unfinished.isEmpty() && record == null
                ? ""
                : PREFIX + SlotRecord.format(unfinished) + (record == null ? "" : ";" + record);
    }
}
