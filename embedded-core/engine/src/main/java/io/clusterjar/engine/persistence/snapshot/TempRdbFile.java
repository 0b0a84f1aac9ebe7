package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbSnapshots;
import io.clusterjar.engine.port.disk.Disk;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A temporary RDB file. It replaces the previous file only once it is durable, so one complete file always exists. */
final class TempRdbFile {
    /** Selects the temporary name, because a foreground save can run during a background save. */
    enum Kind {
        FOREGROUND("temp-save.rdb"),
        BACKGROUND("temp-bgsave.rdb");

        private final String fileName;

        Kind(String fileName) {
            this.fileName = fileName;
        }
    }

    private final Disk disk;
    private final Kind kind;
    /** The value of {@code dbfilename} when the save started. */
    private final String name;

    private final Disk.Appender file;

    TempRdbFile(ServerConfig config, Disk disk, Kind kind) {
        this.name = config.text(ConfigKey.DBFILENAME);
        this.disk = disk;
        this.kind = kind;
        this.file = disk.create(kind.fileName);
    }

    /**
     * Writes the current data synchronously.
     *
     * @throws UncheckedIOException if writing fails; the temporary file is then deleted
     */
    static TempRdbFile writeBlocking(NodeEnvironment env, Dataset dataset, Disk disk, RdbInfo info) {
        TempRdbFile tempFile = new TempRdbFile(env.config(), disk, Kind.FOREGROUND);
        try {
            RdbSnapshots.write(
                    dataset.databases(),
                    dataset.libraries().sources(),
                    info,
                    env.config(),
                    env.memory(),
                    tempFile.file::write);
            return tempFile;
        } catch (UncheckedIOException e) {
            tempFile.discard();
            throw e;
        }
    }

    /** Deletes the temporary files of a process that ended during a save. */
    static void deleteLeftovers(Disk disk) {
        for (Kind kind : Kind.values()) {
            disk.deleteTemporary(kind.fileName);
        }
    }

    /** Returns a sink for the snapshot writer, optionally with incremental fsync. */
    IncrementalFsyncSink sink(SnapshotWriter snapshotWriter, boolean incrementalFsync) {
        return new IncrementalFsyncSink(snapshotWriter, file, incrementalFsync);
    }

    void sync() {
        file.sync();
    }

    /** Renames the file over the previous one. */
    void commit() {
        file.close();
        disk.rename(kind.fileName, name);
    }

    /** Like {@link #commit}, but reports durability or failure to {@code onDone}. */
    void commitAsync(Consumer<@Nullable Throwable> onDone) {
        file.close();
        disk.renameAsync(kind.fileName, name, onDone);
    }

    void discard() {
        file.close();
        disk.deleteTemporary(kind.fileName);
    }
}
