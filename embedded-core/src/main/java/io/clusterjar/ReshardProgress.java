package io.clusterjar;

/**
 * How far slots have moved.
 *
 * @param slots how many belong to their new master
 * @param of how many are to move in all
 * @param keys how many keys have moved
 * @since 0.1.0
 */
public record ReshardProgress(int slots, int of, long keys) {
    /** Returns the total number of slots to migrate. */
    public int total() {
        return of;
    }

    /**
     * Same as {@link #total}.
     *
     * @deprecated Use {@link #total}.
     */
    @Deprecated(since = "0.1.0")
    @Override
    public int of() {
        return of;
    }

    /** In words: {@code 250 of 1000 slots, 37 keys}. */
    @Override
    public String toString() {
        return slots + " of " + of + " slots, " + keys + " keys";
    }
}
