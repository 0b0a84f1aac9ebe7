package io.clusterjar.engine.aof;

import io.clusterjar.base.RedisVersion;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.saving.Child;
import io.clusterjar.engine.saving.SteadyFile;
import io.clusterjar.persistence.DataWriter;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.RdbSink;
import io.clusterjar.persistence.Snapshot;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a new AOF base file: a point-in-time snapshot as an RDB or as commands ({@code aof-use-rdb-preamble}). The
 * file is temporary until it is durable, so the existing files stay valid.
 */
final class AofBase {
    private final Engine engine;
    private final Child child;
    private final AofFiles files;
    private final boolean asRdb;
    private final long beganMs;
    private Disk.@Nullable Appender file;

    AofBase(Engine engine, Child child, AofFiles files) {
        this.engine = engine;
        this.child = child;
        this.files = files;
        asRdb = engine.config().flag(ConfigKey.AOF_USE_RDB_PREAMBLE);
        beganMs = engine.clock().nowMs();
    }

    /**
     * Writes and fsyncs the file synchronously.
     *
     * @throws UncheckedIOException on a disk error; the file is then deleted
     */
    void writeAtOnce() {
        Disk.Appender created = files.createBase();
        file = created;
        try {
            if (asRdb) {
                Snapshot.write(
                        engine.databases(),
                        engine.libraries().sources(),
                        info(),
                        engine.config(),
                        engine.memory(),
                        created::write);
            } else {
                Snapshot.write(engine.databases(), commands(created::write));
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
    void write(Consumer<@Nullable Throwable> whenDone) {
        try {
            Disk.Appender created = files.createBase();
            file = created;
            SteadyFile to =
                    new SteadyFile(child, created, engine.config().flag(ConfigKey.AOF_REWRITE_INCREMENTAL_FSYNC));
            write(to, failure -> {
                if (failure == null) {
                    to.syncLater(whenDone);
                } else {
                    whenDone.accept(failure);
                }
            });
        } catch (UncheckedIOException e) {
            whenDone.accept(e);
        }
    }

    private void write(SteadyFile to, Child.Listener whenWritten) {
        if (asRdb) {
            child.begin(Child.Task.LOG, info(), to, whenWritten);
        } else {
            child.begin(Child.Task.LOG, commands(to), whenWritten);
        }
    }

    private RdbInfo info() {
        return new RdbInfo(RedisVersion.TEXT, beganMs, 0, -1, null, 0, true);
    }

    /** Writes the timestamp and function libraries, and returns the writer for the keys. */
    private DataWriter commands(RdbSink to) {
        DataAsCommands commands = new DataAsCommands(to);
        if (engine.config().flag(ConfigKey.AOF_TIMESTAMP_ENABLED)) {
            commands.annotate(beganMs / 1000);
        }
        commands.functions(engine.libraries().sources());
        return commands;
    }

    boolean isRdb() {
        return asRdb;
    }

    long seconds() {
        return Math.max(0, engine.clock().nowMs() - beganMs) / 1000;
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
        if (child.task() == Child.Task.LOG) {
            child.cancel();
        }
        Disk.Appender written = file;
        file = null;
        if (written != null) {
            written.close();
            files.removeTemporary();
        }
    }
}
