package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.KeyspaceWriter;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.persistence.rdb.RdbSnapshots;
import io.clusterjar.engine.persistence.snapshot.IncrementalFsyncSink;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.TemporarySpace;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a new AOF base file: a point-in-time snapshot as an RDB or as commands ({@code aof-use-rdb-preamble}). The
 * file is temporary until it is durable, so the existing files stay valid.
 */
final class AofBaseWriter {
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final SnapshotWriter snapshotWriter;
    private final AofFiles files;
    private final boolean asRdb;
    private final long startMs;
    private Disk.@Nullable Appender file;
    private TemporarySpace space = TemporarySpace.UNLIMITED;

    AofBaseWriter(NodeEnvironment env, Dataset dataset, SnapshotWriter snapshotWriter, AofFiles files) {
        this.env = env;
        this.dataset = dataset;
        this.snapshotWriter = snapshotWriter;
        this.files = files;
        asRdb = env.config().flag(ConfigKey.AOF_USE_RDB_PREAMBLE);
        startMs = env.clock().nowMs();
    }

    /**
     * Writes and fsyncs the file synchronously.
     *
     * @throws UncheckedIOException on a disk error; the file is then deleted
     */
    void writeBlocking() {
        Disk.Appender created = files.createBase();
        file = created;
        try {
            if (asRdb) {
                RdbSnapshots.write(
                        dataset.databases(),
                        dataset.libraries().sources(),
                        info(),
                        env.config(),
                        env.memory(),
                        created::write);
            } else {
                RdbSnapshots.write(dataset.databases(), commands(created::write));
            }
            created.sync();
        } catch (UncheckedIOException e) {
            discard();
            throw e;
        }
    }

    /**
     * Writes and fsyncs the file in the background. {@code whenDone} receives null or the failure, possibly before this
     * method returns.
     */
    void write(TemporarySpace permitted, Consumer<@Nullable Throwable> whenDone) {
        space = permitted;
        try {
            Disk.Appender created = files.createBase();
            file = created;
            IncrementalFsyncSink to = new IncrementalFsyncSink(
                    snapshotWriter, created, env.config().flag(ConfigKey.AOF_REWRITE_INCREMENTAL_FSYNC));
            RdbSink limited = (bytes, offset, length) -> {
                space.take(length);
                to.write(bytes, offset, length);
            };
            write(limited, failure -> {
                if (failure == null) {
                    to.syncAsync(whenDone);
                } else {
                    whenDone.accept(failure);
                }
            });
        } catch (UncheckedIOException e) {
            whenDone.accept(e);
        }
    }

    /** Writes the rest of a background write now, and fsyncs the file. Returns null or the failure. */
    @Nullable
    Throwable finish() {
        if (snapshotWriter.task() == SnapshotWriter.Task.AOF_REWRITE) {
            snapshotWriter.finish();
        }
        try {
            if (file != null) {
                file.sync();
            }
            return null;
        } catch (UncheckedIOException e) {
            return e;
        }
    }

    private void write(RdbSink to, SnapshotWriter.Callback whenWritten) {
        if (asRdb) {
            snapshotWriter.start(SnapshotWriter.Task.AOF_REWRITE, info(), to, whenWritten);
        } else {
            snapshotWriter.start(SnapshotWriter.Task.AOF_REWRITE, commands(to), whenWritten);
        }
    }

    private RdbInfo info() {
        return new RdbInfo(env.config().profile().version(), startMs, 0, -1, null, 0, true);
    }

    /** Writes the timestamp, function libraries and auxiliary data, and returns the writer for the keys. */
    private KeyspaceWriter commands(RdbSink to) {
        AofCommandWriter commands = new AofCommandWriter(to);
        if (env.config().flag(ConfigKey.AOF_TIMESTAMP_ENABLED)) {
            commands.writeTimestamp(startMs / 1000);
        }
        commands.writeFunctions(dataset.libraries().sources());
        dataset.databases().auxiliary().forEach(value -> value.rewriteAof(Bytes.EMPTY, commands));
        return commands;
    }

    boolean isRdb() {
        return asRdb;
    }

    long elapsedSeconds() {
        return Math.max(0, env.clock().nowMs() - startMs) / 1000;
    }

    /** Closes the completed file and returns its length. */
    long close() {
        Disk.Appender written = file;
        file = null;
        if (written == null) {
            throw new IllegalStateException("no AOF base file is open");
        }
        long lengthBytes = written.lengthBytes();
        written.close();
        return lengthBytes;
    }

    /** Cancels writing and deletes the temporary file. */
    void discard() {
        if (snapshotWriter.task() == SnapshotWriter.Task.AOF_REWRITE) {
            snapshotWriter.cancel();
        }
        Disk.Appender written = file;
        file = null;
        if (written != null) {
            written.close();
            files.removeTemporary();
        }
        releaseSpace();
    }

    void releaseSpace() {
        space.release();
    }
}
