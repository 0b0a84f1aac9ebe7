package io.clusterjar;

/**
 * The progress of a slot migration.
 *
 * @param slots the number of slots migrated so far
 * @param of the total number of slots to migrate; see {@link #total()}
 * @param keys the number of keys migrated so far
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

    /** Returns a description such as {@code 250 of 1000 slots, 37 keys}. */
    @Override
    public String toString() {
        return slots + " of " + of + " slots, " + keys + " keys";
    }
}
