package io.clusterjar;

/**
 * The progress of a slot migration.
 *
 * @param slots the number of slots migrated so far
 * @param total the number of slots to migrate
 * @param keys the number of keys migrated so far
 * @since 0.1.0
 */
public record ReshardProgress(int slots, int total, long keys) {
    /** Returns a description such as {@code 250 of 1000 slots, 37 keys}. */
    @Override
    public String toString() {
        return slots + " of " + total + " slots, " + keys + " keys";
    }
}
