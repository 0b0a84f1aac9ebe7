package io.clusterjar.engine.slot;

/** An inclusive range of hash slots. */
public record SlotSpan(int first, int last) {
    public SlotSpan {
        if (first < 0 || last < first || last >= Slots.COUNT) {
            throw new IllegalArgumentException(
                    "first=" + first + " last=" + last + " is not a valid slot range within 0..16383");
        }
    }

    public int count() {
        return last - first + 1;
    }

    /** Returns {@code 5} or {@code 5-9}, as in {@code CLUSTER NODES}. */
    @Override
    public String toString() {
        return first == last ? Integer.toString(first) : first + "-" + last;
    }
}
