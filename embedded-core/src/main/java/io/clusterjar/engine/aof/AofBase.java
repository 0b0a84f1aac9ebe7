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
 * The base of an append-only file on its way: all data of the moment at which it begins, as an RDB or as commands
 * ({@code aof-use-rdb-preamble}), beside the files that are loaded until it lasts.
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
     * Writes it while the node waits; it lasts when this returns.
     *
     * @throws UncheckedIOException when the disk does not take it; nothing is left of it then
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
     * Writes it while the node goes on; {@code whenDone} hears when it lasts, with null, or why it does not. That may
     * be within this call.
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

    /** What writes the keys to {@code to}, which has all that comes before them. */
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

    /** Closes the file, which is whole; its length. */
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

    /** Gives it up, and removes what there is of it. */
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
