package io.clusterjar.engine.persistence.aof.checked;

import io.clusterjar.engine.persistence.aof.AofFiles;
import io.clusterjar.engine.persistence.aof.AofManifest;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.EarlierDiskException;

/**
 * The end of an incremental file, whose fsync may have failed. Linux then keeps the bytes in its cache, but no later
 * fsync stores them. They must be written again before anything behind them is acknowledged.
 */
record UnprovenTail(AofFiles files, AofManifest.Part file, long fromBytes, long toBytes) {
    /** Makes the next fsync store the bytes. Stops the node if the cache has lost some, so that its start cuts them off. */
    void writeAgain() {
        files.disk().writeAgain(files.fileOf(file), fromBytes);
        if (!file.checksums()) {
            return;
        }
        try (AofFileCheck check = new AofFileCheck(files.open(file), fromBytes, AofStamp.NONE)) {
            check.check(Long.MAX_VALUE);
            if (check.validBytes() < toBytes) {
                throw EarlierDiskException.exit("A failed fsync has lost the end of " + files.path(file));
            }
        }
    }

    /** Returns true if a rewrite or a full resync has replaced the file. */
    boolean isObsolete() {
        return !files.manifest().increments().contains(file);
    }

    /** Like {@link #writeAgain}, followed by the fsync. */
    void store() {
        writeAgain();
        try (Disk.Appender open = files.disk().append(files.fileOf(file))) {
            open.sync();
        }
    }
}
