package io.clusterjar.engine.recording;

import io.clusterjar.engine.slot.SlotSet;
import org.jspecify.annotations.Nullable;

/** Receives the events that decide which writes a node holds. Called on the node's thread. */
public interface DataHistory {
    /** The history of a node whose requests are not recorded. */
    DataHistory NONE = new DataHistory() {};

    /** The origin of the data that a node starts with. */
    enum Origin {
        NOTHING,
        RDB,
        AOF,
        CHECKPOINT
    }

    /** Returns the current state of the data in memory. */
    default Position position() {
        return Position.EMPTY;
    }

    // ---- replication

    /** Called after the node has generated a replication ID. */
    default void onNewId() {}

    /** Called before this cluster replica replaces the master with that node ID. */
    default void onPromoting(Handover.Kind kind, String masterId) {}

    /** Called after a partial resync was accepted. */
    default void onContinued() {}

    /** Called before the snapshot of a master with that replication ID and network endpoint is loaded. */
    default void onResyncStarted(@Nullable String id, String endpoint) {}

    /** Called when all data is deleted without a command. */
    default void onFlushed() {}

    /** Called when the master's snapshot has been loaded, before the node takes over its ID and offset. */
    default void onResynced(long offset) {}

    // ---- persistence

    /** Called when a snapshot for the RDB file is taken. */
    default void onSaveStarted(boolean background) {}

    default void onSaved(boolean background) {}

    /** Called after {@code FLUSHALL} has saved its own effect. */
    default void onSavedByCommand() {}

    default void onCheckpointStarted() {}

    default void onCheckpointCommitted() {}

    /**
     * Called when the AOF contains all writes.
     *
     * @param fsyncedOffset the durable replication offset, or -1
     */
    default void onAofWritten(long fsyncedOffset) {}

    /**
     * Called when a new base of the AOF is durable.
     *
     * @param continuous true if the old files were being appended to meanwhile
     */
    default void onAofRewritten(Position base, boolean continuous) {}

    // ---- slot migration

    /** Called when {@code MIGRATE} serialises keys. */
    default void onKeysExported() {}

    /** Called after {@code MIGRATE} has deleted a key that the target accepted. */
    default void onKeyMigrated(byte[] key) {}

    /** Called after an operator has copied a key back to this node, to undo a migration. */
    default void onKeyReturned(byte[] key) {}

    /** Called after an operator has deleted this node's copy of a key, to undo a migration. */
    default void onKeyDropped(byte[] key) {}

    /** Called when an atomic migration has sent all data of the slots. */
    default void onSlotsExported(SlotSet slots) {}

    /** Called when an atomic migration has received all data of the slots. */
    default void onSlotsImported(SlotSet slots) {}

    /** Called after the keys of a slot were deleted, because it belongs to another node. */
    default void onSlotDeleted(int slot) {}
}
