package io.clusterjar.engine.slot;

/** Finds the slot of the keys that a glob or {@code SORT} pattern can match. */
public final class PatternSlot {
    /** The result for a pattern whose keys can be in different slots. */
    public static final int ANY = -1;

    private PatternSlot() {}

    /** Returns the slot, or {@link #ANY} if a wildcard or an escape precedes the end of the hash tag. */
    public static int of(byte[] pattern) {
        int open = -1;
        boolean emptyTag = false;
        for (int i = 0; i < pattern.length; i++) {
            byte c = pattern[i];
            if (c == '*' || c == '?' || c == '[' || c == '\\') {
                return ANY;
            } else if (open < 0 && c == '{') {
                open = i;
            } else if (open >= 0 && !emptyTag && c == '}') {
                if (i > open + 1) {
                    break;
                }
                emptyTag = true;
            }
        }
        return Slots.slotOf(pattern);
    }
}
