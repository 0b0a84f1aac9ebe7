package io.clusterjar.edge.internal.transfer;

import io.clusterjar.ClusterjarException;
import io.clusterjar.engine.site.backup.NodeDescription;
import io.clusterjar.engine.site.backup.ReservedKeys;
import io.clusterjar.engine.site.backup.TransferRequest;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * Writes one moment of a running machine or site to a file:
 *
 * <ol>
 *   <li>Every master pauses its writes, with a time limit of its own.
 *   <li>The caller reads the slots of each. A pause also stops a resize.
 *   <li>Every master starts a snapshot and resumes. It refuses if its pause has ended.
 *   <li>The caller checks that no master had been replaced, and merges the snapshots.
 * </ol>
 *
 * <p>All masters are paused between the last pause and the first snapshot, so each snapshot has the data of that time.
 */
public final class LiveBackup {
    private LiveBackup() {}

    /**
     * Replaces {@code file} atomically, and returns the number of keys.
     *
     * @param portable true to write what a real server cannot load to a second file, as commands
     * @throws ClusterjarException if a part of the data is not available, or the thread is interrupted
     * @throws UncheckedIOException if the file cannot be written
     */
    public static long write(NodeCalls calls, Path file, boolean portable) {
        Path target = file.toAbsolutePath();
        Requests requests = new Requests(calls);
        String failed = "Cannot back up to " + target + ": ";
        try {
            Masters.seed(requests); // a wrong address fails at once
            return requests.repeat(() -> attempt(requests, target, portable));
        } catch (TransferException e) {
            throw new ClusterjarException(failed + e.getMessage(), e);
        } catch (UncheckedIOException e) {
            throw new UncheckedIOException(failed + e.getMessage(), e.getCause());
        }
    }

    private static long attempt(Requests requests, Path file, boolean portable) {
        Masters found = Masters.find(requests);
        found.requireCurrent();
        found.open();
        requireCompleteData(found.refresh());
        requests.onDisturbance();
        if (found.all().getFirst().description().clustered()) {
            found.sendToAll(TransferRequest.PAUSE);
        }
        Masters masters = found.refresh();
        found.sendToAll(TransferRequest.SNAPSHOT);
        masters.requireCurrent();
        return SnapshotMerger.write(requests, masters, file, portable, requests::closeSessions);
    }

    private static void requireCompleteData(Masters masters) {
        NodeDescription first = masters.all().getFirst().description();
        if (masters.hasUnfinishedRestore()) {
            throw TransferException.permanent(ReservedKeys.UNFINISHED_RESTORE_REASON);
        } else if (first.replica() && !first.linked() && !first.hasData()) {
            throw TransferException.permanent("the replica has no keys and is not in sync with its master");
        }
    }
}
