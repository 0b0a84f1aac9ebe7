package io.clusterjar.engine.saving;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Engine;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.Snapshot;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A temporary RDB file. It replaces the previous file only once it is durable, so one complete file always exists. */
final class SaveFile {
    /** Selects the temporary name, because a foreground save can run during a background save. */
    enum Kind {
        AT_ONCE("temp-save.rdb"),
        IN_BACKGROUND("temp-bgsave.rdb");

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

    SaveFile(ServerConfig config, Disk disk, Kind kind) {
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
    static SaveFile writeAtOnce(Engine engine, ServerConfig config, Disk disk, RdbInfo info) {
        SaveFile saved = new SaveFile(config, disk, Kind.AT_ONCE);
        try {
            Snapshot.write(
                    engine.databases(), engine.libraries().sources(), info, config, engine.memory(), saved.file::write);
            return saved;
        } catch (UncheckedIOException e) {
            saved.discard();
            throw e;
        }
    }

    /** Deletes the temporary files of a process that ended during a save. */
    static void removeRemains(Disk disk) {
        for (Kind kind : Kind.values()) {
            disk.delete(kind.fileName);
        }
    }

    /** Returns a sink for the snapshot writer, optionally with incremental fsync. */
    SteadyFile steadily(Child child, boolean steadily) {
        return new SteadyFile(child, file, steadily);
    }

    void sync() {
        file.sync();
    }

    /** Renames the file over the previous one. */
    void putInPlace() {
        file.close();
        disk.rename(kind.fileName, name);
    }

    /** Like {@link #putInPlace}, but reports durability or failure to {@code onDone}. */
    void putInPlaceLater(Consumer<@Nullable Throwable> whenDone) {
        file.close();
        disk.renameLater(kind.fileName, name, whenDone);
    }

    void discard() {
        file.close();
        disk.delete(kind.fileName);
    }
}
