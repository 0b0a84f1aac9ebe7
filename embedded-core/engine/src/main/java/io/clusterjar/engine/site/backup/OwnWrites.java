package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.PropagationSink;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.site.events.FormerMasterEvents;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Tracks whether the data of a machine without peers has writes that did not come from a master. Confined to the node's
 * thread.
 *
 * <p>A directory without {@link FormerMasterEvents#SYNC_FILE} has such writes. Any other gets the file {@value #FILE}
 * before the first of them reaches the AOF. That file contains its format version, and only its existence is read.
 */
final class OwnWrites implements PropagationSink {
    private static final String FILE = ResyncBackupFile.OWN_WRITES;

    private final Engine engine;
    private final Disk disk;
    private boolean exist;
    private long count;
    private boolean mayHaveSyncFile;
    private boolean hasFile;
    private boolean hasWarned;

    /** Installs itself. */
    OwnWrites(Engine engine, Disk disk) {
        this.engine = engine;
        this.disk = disk;
        List<String> files = disk.list();
        mayHaveSyncFile = files.contains(FormerMasterEvents.SYNC_FILE);
        hasFile = files.contains(FILE);
        exist = hasFile || !mayHaveSyncFile;
        engine.dataset().propagation().add(this);
    }

    boolean exist() {
        return exist;
    }

    /** Returns a number that rises with each write. */
    long count() {
        return count;
    }

    @Override
    public int kind() {
        return AOF;
    }

    @Override
    public void feed(int database, Args args) {
        Connection caller = engine.execution().running();
        if (caller == null || caller.kind() == Caller.Kind.MASTER || caller.kind() == Caller.Kind.NODE) {
            return;
        }
        boolean isReplica = engine.role().isReplica();
        boolean needsFile = !hasFile && (isReplica || mayHaveSyncFile);
        if ((exist && !needsFile && !isReplica) || isLostByResync(args)) { // a master rarely looks the command up
            exist = true;
            count++;
            if (needsFile) {
                createFile();
            }
        }
    }

    /** Excludes the cache of {@code PFCOUNT} and the definitions of modules, which a resync keeps. */
    private boolean isLostByResync(Args args) {
        Command command = engine.commands().find(args);
        return command == null
                || (command.has(CommandFlag.WRITE) && (command.spec().module() == null || command.hasKeys()));
    }

    private void createFile() {
        try {
            disk.replace(FILE, Bytes.latin1("1\n"));
            hasFile = true;
        } catch (UncheckedIOException e) {
            if (!hasWarned) {
                engine.env().log().warning("Cannot create " + FILE + "; each write tries again: " + e.getMessage());
            }
            hasWarned = true;
            disk.deleteTemporary(FormerMasterEvents.SYNC_FILE); // has the same effect, and needs no space
        }
    }

    /** Called after a full or partial resync, whose time the machine records. */
    void onSynchronised() {
        mayHaveSyncFile = true;
    }

    /** Called after a full resync. The file stays, because a crash can still bring back the old data. */
    void onReplaced() {
        exist = false;
    }

    /** Called when the AOF has the data of the last full resync. */
    void onStored() {
        if (hasFile && !exist) {
            hasFile = false;
            disk.deleteTemporary(FILE);
        }
    }

    @Override
    public void endIteration() {}
}
