package io.clusterjar.engine.replication;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The replication ID, secondary ID, offset and backlog of a node.
 *
 * <p>Nodes with the same ID and offset hold the same data. After a promotion the old ID remains valid up to the offset
 * of the promotion, so that the old master's replicas can resync partially.
 */
final class ReplicationState {
    private static final byte[] SELECT = "SELECT".getBytes(StandardCharsets.US_ASCII);
    private static final int NO_DB = -1;

    private final RandomSource random;
    private final RespWriter pending;
    private String id;
    private String secondaryId = ReplicationId.NONE;
    private long secondaryOffset = -1;
    private long offset;
    private int streamDb = NO_DB;
    private @Nullable Backlog backlog;
    private final RespWriter encoder = new RespWriter();
    private @Nullable Runnable newIdListener;

    /**
     * Creates a new replication ID. Stream bytes are also written to {@code pending}, which is sent to the replicas.
     */
    ReplicationState(RandomSource random, RespWriter pending) {
        this.random = random;
        this.pending = pending;
        this.id = ReplicationId.random(random);
    }

    /** Sets the listener that runs after this node has generated an ID. */
    void onNewId(Runnable listener) {
        newIdListener = listener;
    }

    String id() {
        return id;
    }

    String secondaryId() {
        return secondaryId;
    }

    /** Returns {@code second_repl_offset}: the first offset not produced under {@link #secondaryId()}, or -1. */
    long secondaryOffset() {
        return secondaryOffset;
    }

    long offset() {
        return offset;
    }

    /** Returns the backlog, or null if none has been needed yet. */
    @Nullable
    Backlog backlog() {
        return backlog;
    }

    /** Creates the backlog. A master must also take a new ID, because its earlier writes did not advance the offset. */
    Backlog openBacklog(long sizeBytes, boolean generateId) {
        if (generateId) {
            id = ReplicationId.random(random);
            clearSecondaryId();
            notifyNewId();
        }
        Backlog opened = new Backlog(sizeBytes, offset + 1);
        backlog = opened;
        streamDb = NO_DB;
        return opened;
    }

    void closeBacklog() {
        backlog = null;
    }

    void resizeBacklog(long sizeBytes) {
        if (backlog != null) {
            backlog = backlog.resized(sizeBytes);
        }
    }

    /** Forces a {@code SELECT} before the next command. */
    void forceSelect() {
        streamDb = NO_DB;
    }

    /** Returns the stream's selected database, or -1 if the next command needs a {@code SELECT}. */
    int streamDb() {
        return streamDb;
    }

    /** Appends a command, preceded by {@code SELECT} if the database changes. */
    void append(int db, Args args) {
        if (backlog == null) {
            return;
        }
        if (db != streamDb && db != NO_DB) {
            encoder.array(2);
            encoder.bulk(SELECT);
            encoder.bulkInteger(db);
            streamDb = db;
        }
        encoder.array(args.count());
        for (int i = 0; i < args.count(); i++) {
            encoder.bulk(args.buffer(), args.offset(i), args.length(i));
        }
        append(encoder.buffer(), 0, encoder.length());
        encoder.truncate(0);
    }

    /** Appends raw bytes, such as those that a replica received from its master. */
    void append(byte[] bytes, int from, int length) {
        if (backlog != null) {
            pending.raw(bytes, from, length);
            backlog.append(bytes, from, length);
        }
        offset += length; // last, because the appends can run out of memory
    }

    /** Advances the offset without producing stream bytes. */
    void advanceOffset(long length) {
        offset += length;
    }

    /** Makes the current ID the secondary one and generates a new ID ({@code shiftReplicationId}). */
    void shiftId() {
        secondaryId = id;
        secondaryOffset = offset + 1;
        id = ReplicationId.random(random);
        streamDb = NO_DB;
        notifyNewId();
    }

    /** Makes the current ID the secondary one and switches to the master's new ID. */
    void switchId(String newId) {
        secondaryId = id;
        secondaryOffset = offset + 1;
        id = newId.toLowerCase(Locale.ROOT);
    }

    /**
     * Takes over the master's ID and offset after a full resync.
     *
     * @param masterId null for a master without {@code PSYNC}; a random ID is used then
     */
    void setFromMaster(@Nullable String masterId, long masterOffset, long backlogSizeBytes) {
        id = masterId == null ? ReplicationId.random(random) : masterId.toLowerCase(Locale.ROOT);
        offset = masterOffset;
        clearSecondaryId();
        openBacklog(backlogSizeBytes, false);
    }

    /** Generates a new ID and restores the saved ID as the secondary one, valid up to {@code savedOffset}. */
    void restoreAsSecondary(String savedId, long savedOffset, long backlogSizeBytes) {
        regenerateId();
        secondaryId = savedId;
        secondaryOffset = savedOffset + 1;
        offset = savedOffset;
        openBacklog(backlogSizeBytes, false);
    }

    /** Generates a new ID and clears the secondary one, which prevents partial resyncs. */
    void regenerateId() {
        id = ReplicationId.random(random);
        clearSecondaryId();
        streamDb = NO_DB;
        encoder.truncate(0); // discard a partly encoded command
        notifyNewId();
    }

    private void clearSecondaryId() {
        secondaryId = ReplicationId.NONE;
        secondaryOffset = -1;
    }

    /** Returns true if a partial resync is possible for that replication ID and offset. */
    boolean canPartialResync(String replicaId, long from) {
        boolean known =
                replicaId.equalsIgnoreCase(id) || (replicaId.equalsIgnoreCase(secondaryId) && from <= secondaryOffset);
        return known && backlog != null && backlog.covers(from);
    }

    private void notifyNewId() {
        if (newIdListener != null) {
            newIdListener.run();
        }
    }
}
