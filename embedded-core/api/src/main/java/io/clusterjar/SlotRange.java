package io.clusterjar;

import io.clusterjar.engine.slot.Slots;
import java.util.Objects;

/**
 * An inclusive range of hash slots.
 *
 * @param first 0 to 16383
 * @param last {@code first} to 16383
 * @since 0.1.0
 */
public record SlotRange(int first, int last) {
    /**
     * Creates a range.
     *
     * @throws IllegalArgumentException if a bound is out of range
     */
    public SlotRange {
        if (first < 0 || last < first || last >= Slots.COUNT) {
            throw new IllegalArgumentException("first=" + first + " last=" + last
                    + " must be an ascending range within 0 to " + (Slots.COUNT - 1));
        }
    }

    /**
     * Parses a range in the format of {@code CLUSTER NODES} and {@link #toString}.
     *
     * @param text a slot or a range, such as {@code 5} or {@code 5-9}
     */
    public static SlotRange parse(String text) {
        Objects.requireNonNull(text, "text");
        if (!text.matches("\\d{1,5}(-\\d{1,5})?")) {
            throw new IllegalArgumentException("text=" + text + " must have the form 5 or 5-9");
        }
        String[] ends = text.split("-");
        return new SlotRange(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]));
    }

    /** Returns the number of slots. */
    public int count() {
        return last - first + 1;
    }

    /** Returns whether the range contains {@code slot}. */
    public boolean contains(int slot) {
        return first <= slot && slot <= last;
    }

    /** Returns the range in the format of {@code CLUSTER NODES}: {@code 5} or {@code 5-9}. */
    @Override
    public String toString() {
        return first == last ? Integer.toString(first) : first + "-" + last;
    }
}
