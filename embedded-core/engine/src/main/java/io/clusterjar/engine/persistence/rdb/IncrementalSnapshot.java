package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.KeyspaceSnapshot;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.util.ChunkedBuffer;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link KeyspaceSnapshot} incrementally, as an RDB or in another format, while commands continue. Each value
 * is written in one step, however large it is. Used by the node's thread only.
 */
public final class IncrementalSnapshot implements KeyspaceSnapshot.Visitor {
    /** The cost in bytes charged per scan step, because scanning takes time even if nothing is written. */
    private static final int SCAN_STEP_BYTES = 64;

    private static final int NO_DATABASE = -1;

    /** Reports whether a step has used its byte budget or its time budget. */
    private record StepLimit(KeyspaceWriter writer, long untilBytes, BooleanSupplier timeUp)
            implements BooleanSupplier {
        @Override
        public boolean getAsBoolean() {
            return writer.lengthBytes() >= untilBytes || timeUp.getAsBoolean();
        }
    }

    private final KeyspaceWriter writer;
    private final KeyspaceSnapshot snapshot;
    /** The initial key and TTL counts of each database; null once they are written. */
    private final int[] @Nullable [] sizes;

    private int selected = NO_DATABASE;
    private @Nullable UncheckedIOException failure;
    private boolean complete;

    /**
     * Starts an RDB, with parameters as for {@link RdbSnapshots#write}. No other snapshot of {@code keyspace} may be in
     * progress.
     *
     * @throws UncheckedIOException if the sink fails
     */
    public IncrementalSnapshot(
            Keyspace keyspace,
            Collection<byte[]> functions,
            RdbInfo info,
            ServerConfig config,
            Memory memory,
            RdbSink sink,
            RdbDialect dialect) {
        this(
                keyspace,
                writeHeader(keyspace, functions, info, new RdbWriter(sink, dialect, config, memory, info.createdMs())));
    }

    private static KeyspaceWriter writeHeader(
            Keyspace keyspace, Collection<byte[]> functions, RdbInfo info, RdbWriter writer) {
        writer.begin(info.auxiliary());
        for (byte[] source : functions) {
            writer.function(source);
        }
        for (ModuleValue auxiliary : keyspace.auxiliary()) {
            writer.moduleAuxiliary(auxiliary);
        }
        return writer;
    }

    /** Starts a snapshot for a writer that has already written its header. */
    public IncrementalSnapshot(Keyspace keyspace, KeyspaceWriter writer) {
        this.writer = writer;
        sizes = new int[keyspace.count()][];
        for (Database database : keyspace.all()) {
            sizes[database.index()] = new int[] {database.size(), database.expiresCount()};
        }
        snapshot = keyspace.beginSnapshot(this);
    }

    /** Records failures instead of throwing them, because it may run in the middle of a command. */
    @Override
    public void visit(int database, KeyEntry entry) {
        if (failure != null) {
            return;
        }
        try {
            if (database != selected) {
                select(database);
            }
            writer.entry(entry);
        } catch (UncheckedIOException e) {
            failure = e;
        } catch (OutOfMemoryError _) {
            failure = ChunkedBuffer.outOfMemory();
        }
    }

    private void select(int database) {
        int[] size = sizes[database];
        sizes[database] = null;
        selected = database;
        if (size != null) {
            writer.database(database, size[0], size[1]);
        } else {
            writer.select(database);
        }
    }

    /**
     * Writes about {@code bytes} more, or less if {@code timeUp} returns true. Highly compressible and off-heap values
     * take longer than their output size suggests.
     *
     * @return true if the snapshot is complete
     * @throws UncheckedIOException if the sink has failed since the last call, which ends the snapshot
     */
    public boolean write(int bytes, BooleanSupplier timeUp) {
        long until = writer.lengthBytes() + bytes;
        boolean allVisited = complete;
        BooleanSupplier shouldStop = new StepLimit(writer, until, timeUp);
        boolean budgetSpent = false;
        for (long scanCost = SCAN_STEP_BYTES;
                failure == null && !allVisited && !budgetSpent;
                scanCost += SCAN_STEP_BYTES) {
            allVisited = snapshot.advance(shouldStop);
            budgetSpent = writer.lengthBytes() + scanCost >= until || timeUp.getAsBoolean();
        }
        if (failure != null) {
            snapshot.abort();
            throw failure;
        }
        if (allVisited && !complete) {
            complete = true;
            writer.end();
        }
        return complete;
    }

    /** Aborts the snapshot. Has no effect if it has ended. */
    public void cancel() {
        snapshot.abort();
    }

    public long keysWritten() {
        return snapshot.visited();
    }
}
