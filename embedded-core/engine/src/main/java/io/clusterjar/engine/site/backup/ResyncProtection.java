package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.replication.ResyncGuard;
import io.clusterjar.engine.site.events.FormerMasterEvents;
import io.clusterjar.engine.site.space.ReplicaSpace;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.ModuleValue;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Saves the data of a machine without peers before a full resync removes its own writes or most of its keys, and keeps
 * the definitions of its modules through every full resync. Confined to the node's thread.
 */
public final class ResyncProtection implements ResyncGuard {
    /** Identifies the data between two full resyncs. */
    private record Version(long offset, long ownWrites) {}

    /** The backup of the current data. A resync that fails after the backup must not write one with each attempt. */
    private record Saved(String name, Version version) {}

    private final Engine engine;
    private final SnapshotWriter snapshots;
    private final Disk disk;
    private final FormerMasterEvents events;
    private final OwnWrites ownWrites;
    private final ReplicaSpace space;
    private final ResyncCopies copies;
    private @Nullable KeyComparison comparison;
    private @Nullable ResyncBackup running;
    private @Nullable Saved saved;
    private boolean pausesWrites;
    private List<ModuleValue> definitions = List.of();
    /** False while no backup has events, which spares a listing of the directory. */
    private boolean mayHaveSavedEvents = true;

    public ResyncProtection(
            Engine engine, SnapshotWriter snapshots, Disk disk, FormerMasterEvents events, ReplicaSpace space) {
        this.space = space;
        copies = new ResyncCopies(disk, engine.env().log());
        space.setOptionalFiles(copies::deleteOne);
        this.engine = engine;
        this.snapshots = snapshots;
        this.disk = disk;
        this.events = events;
        ownWrites = new OwnWrites(engine, disk);
    }

    @Override
    public SnapshotLoader.KeyObserver startComparison() {
        comparison = new KeyComparison(
                engine.dataset().databases(), engine.env().clock().nowMs());
        return comparison;
    }

    @Override
    public void save(boolean continuesHistory, Consumer<@Nullable String> whenSaved) {
        boolean isOptional = continuesHistory && !ownWrites.exist(); // the stream would have removed those keys too
        if (!removesValuableData() || isSaved() || (isOptional && space.missingForBackup() > 0)) {
            whenSaved.accept(null);
            return;
        }
        if (!engine.env().config().flag(ConfigKey.REPLICA_READ_ONLY)) {
            pausesWrites = true;
            engine.execution().pauses().begin(Pauses.Purpose.BACKUP, Long.MAX_VALUE, Pauses.Mode.WRITE);
        }
        Version version = version();
        ResyncBackup backup = new ResyncBackup(engine, snapshots, disk, space, copies, ownWrites.exist(), failure -> {
            String cause = failure == null ? commit(version) : String.valueOf(failure.getMessage());
            if (cause != null) {
                discard();
            }
            running = null;
            whenSaved.accept(cause == null ? null : describeRefusal(cause));
            resumeWrites(); // last, so that they do not change the old data
        });
        running = backup;
        backup.start();
    }

    private boolean removesValuableData() {
        boolean hasData = engine.dataset().databases().size() > 0
                || engine.dataset().libraries().count() > 0;
        return hasData
                && (ownWrites.exist() || Objects.requireNonNull(comparison).lacksMostKeys());
    }

    private Version version() {
        return new Version(engine.role().replicationOffset(), ownWrites.count());
    }

    private boolean isSaved() {
        return saved != null
                && saved.version().equals(version())
                && storedFiles().contains(saved.name());
    }

    /** Returns null, or the cause of a failure. */
    private @Nullable String commit(Version version) {
        if (!version.equals(version())) {
            return "a client has written during the backup";
        }
        try {
            long eventCount = ownWrites.exist() ? events.size() : 0;
            mayHaveSavedEvents |= eventCount > 0;
            String name = Objects.requireNonNull(running).commit(ownWrites.exist(), eventCount);
            saved = new Saved(name, version);
            engine.env().log().warning("Saved the data as " + disk.path() + "/" + name + " before a full resync");
            return null;
        } catch (UncheckedIOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private String describeRefusal(String cause) {
        return "a full resync would remove " + (ownWrites.exist() ? "the machine's own writes" : "most keys")
                + ", and the data cannot be saved in " + disk.path() + ": " + cause;
    }

    @Override
    public boolean isSaving() {
        return running != null;
    }

    @Override
    public void cancel() {
        discard();
        resumeWrites();
    }

    private void discard() {
        ResyncBackup backup = running;
        running = null;
        if (backup != null) {
            backup.discard();
        }
    }

    private void resumeWrites() {
        if (pausesWrites) {
            pausesWrites = false;
            engine.execution().pauses().end(Pauses.Purpose.BACKUP);
        }
    }

    @Override
    public void beforeLoad() {
        definitions = engine.dataset().databases().auxiliary();
    }

    /** The master's definitions, if its RDB has any in this format, replace those with the same names. */
    @Override
    public void onLoaded() {
        Keyspace keys = engine.dataset().databases();
        for (ModuleValue kept : definitions) {
            ModuleValue received = keys.auxiliary(kept.moduleType());
            keys.setAuxiliary(received == null ? kept : kept.merge(received));
        }
        definitions = List.of();
        saved = null;
        ownWrites.onReplaced();
    }

    /** Called after a full or partial resync. */
    public void onSynchronised() {
        ownWrites.onSynchronised();
    }

    /** Called when the AOF has the data of the last full resync. */
    public void onStored() {
        ownWrites.onStored();
    }

    /** Returns the undelivered events that are only in the backups. */
    public long countSavedEvents() {
        long count = 0;
        if (mayHaveSavedEvents) {
            for (ResyncBackupFile file : ResyncBackupFile.among(storedFiles())) {
                count += file.events();
            }
            mayHaveSavedEvents = count > 0;
        }
        return saved == null ? count : Math.max(0, count - events.count());
    }

    /** A directory that cannot be listed has its own reason in the machine's health. */
    private List<String> storedFiles() {
        try {
            return disk.list();
        } catch (UncheckedIOException e) {
            engine.env().log().warning("Cannot list the backups: " + e.getMessage());
            return List.of();
        }
    }
}
