package io.clusterjar.engine.site.rules;

import java.util.List;

/**
 * The field that a copy appends to its {@link CopyStatus} for another copy. It binds the sender to nothing.
 *
 * @param master true if the sender has the role of a master, even without a term
 * @param stalled true if the sender makes no progress as a master, or would make none
 * @param supported the copies that the sender reaches and would follow; none while it has a master that makes progress
 */
public record PreVote(String id, boolean master, boolean stalled, List<String> supported) {
    public static final String ARGUMENT = "prevote";

    private static final String PREFIX = " " + ARGUMENT + "=";

    /** Extracts the field from a status, or throws an {@link IllegalArgumentException}. */
    public static PreVote parse(String status) {
        int start = status.indexOf(PREFIX);
        if (start < 0) {
            throw new IllegalArgumentException("the status lacks the field" + PREFIX);
        }
        String[] fields = Term.split(status.substring(start + PREFIX.length()).split(" ", 2)[0], ";", 4);
        return new PreVote(
                fields[0], Boolean.parseBoolean(fields[1]), Boolean.parseBoolean(fields[2]), Term.parseIds(fields[3]));
    }

    /** Returns the field with its leading space. */
    public String format() {
        return PREFIX + id + ";" + master + ";" + stalled + ";" + String.join(",", supported);
    }
}
