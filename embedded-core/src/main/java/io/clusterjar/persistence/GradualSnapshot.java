package io.clusterjar.persistence;

import io.clusterjar.base.Memory;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.store.Database;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.store.Keyspace;
import io.clusterjar.store.Picture;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link Picture} incrementally, as an RDB or in another format, while commands continue. Each value is
 * written in one step, however large it is. Used by the node's thread only.
 */
public final class GradualSnapshot {
    /** The cost in bytes charged per scan step, because scanning takes time even if nothing is written. */
    private static final int LOOK_BYTES = 64;

    private static final int NO_DATABASE = -1;

    private final DataWriter writer;
    private final Picture picture;
    /** The initial key and TTL counts of each database; null once they are written. */
    private final int[] @Nullable [] sizes;

    private int selected = NO_DATABASE;
    private @Nullable UncheckedIOException failure;
    private boolean over;

    /**
     * Starts an RDB, with parameters as for {@link Snapshot#write}. No other snapshot of {@code keyspace} may be in
     * progress.
     *
     * @param for70 as in {@link RdbWriter#for70}
     * @throws UncheckedIOException if the sink fails
     */
    public GradualSnapshot(
            Keyspace keyspace,
            Collection<byte[]> functions,
            RdbInfo info,
            ServerConfig config,
            Memory memory,
            RdbSink sink,
            boolean for70) {
        this(keyspace, begun(functions, info, new RdbWriter(sink, config, memory, info.createdMs()).for70(for70)));
    }

    private static DataWriter begun(Collection<byte[]> functions, RdbInfo info, RdbWriter writer) {
        writer.begin(info.auxiliary());
        functions.forEach(writer::function);
        return writer;
    }

    /** Starts a snapshot for a writer that has already written its header. */
    public GradualSnapshot(Keyspace keyspace, DataWriter writer) {
        this.writer = writer;
        sizes = new int[keyspace.count()][];
        for (Database database : keyspace.all()) {
            sizes[database.index()] = new int[] {database.size(), database.expiresCount()};
        }
        picture = keyspace.picture(this::see);
    }

    /** Records failures instead of throwing them, because it may run in the middle of a command. */
    private void see(int database, KeyEntry entry) {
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
        } catch (OutOfMemoryError e) {
            failure = Chunks.full();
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
    public boolean write(int bytes, BooleanSupplier timeIsOver) {
        long until = writer.lengthBytes() + bytes;
        boolean told = over;
        BooleanSupplier full = () -> writer.lengthBytes() >= until || timeIsOver.getAsBoolean();
        boolean enough = false;
        for (long looked = LOOK_BYTES; failure == null && !told && !enough; looked += LOOK_BYTES) {
            told = picture.advance(full);
            enough = writer.lengthBytes() + looked >= until || timeIsOver.getAsBoolean();
        }
        if (failure != null) {
            picture.end();
            throw failure;
        }
        if (told && !over) {
            over = true;
            writer.end();
        }
        return over;
    }

    /** Aborts the snapshot. Has no effect if it has ended. */
    public void cancel() {
        picture.end();
    }

    /** Returns the total number of keys. */
    public long keys() {
        return picture.keys();
    }

    public long keysWritten() {
        return picture.seen();
    }
}
