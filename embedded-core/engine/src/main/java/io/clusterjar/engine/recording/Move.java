package io.clusterjar.engine.recording;

/**
 * A step of a slot migration on one node.
 *
 * @param order the sequence number in the deployment
 * @param keyHash identifies the key of a step that concerns one key
 * @param position the node's data after the step
 * @param from the source's data when it sent what an import has received
 */
public record Move(
        Kind kind,
        long order,
        long atNs,
        String node,
        int firstSlot,
        int lastSlot,
        long keyHash,
        Position position,
        Position from) {
    /** The kinds of step. */
    public enum Kind {
        /** The node received a key from {@code MIGRATE}. */
        KEY_IMPORTED,
        /** The node deleted a key that it had sent with {@code MIGRATE}. */
        KEY_MIGRATED,
        /** An operator deleted the node's stale copy of a key, to undo a migration. */
        KEY_DROPPED,
        /** The node received slots in an atomic migration. */
        SLOTS_IMPORTED,
        /** The node deleted the keys of slots that another node owns. */
        SLOTS_DELETED,
        /** The node gave up slots in which it had no keys. */
        SLOTS_RELEASED
    }

    public boolean concernsOneKey() {
        return kind == Kind.KEY_IMPORTED || kind == Kind.KEY_MIGRATED || kind == Kind.KEY_DROPPED;
    }
}
