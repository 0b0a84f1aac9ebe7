package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.site.backup.RestoreNote;
import io.clusterjar.engine.site.backup.TransferRequest;
import io.clusterjar.runtime.os.ConfigFiles;
import io.clusterjar.runtime.os.FileUnlinker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The files in which one restore saves the data that it deletes. Used by one thread, while it holds the masters. */
final class SavedData {
    private final Requests requests;
    private final Path backup;
    private final @Nullable Path oldDataName;
    private final List<String> interim = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();
    private @Nullable Path oldData;
    private long oldKeys;
    private @Nullable RestoreNote earlier;

    SavedData(Requests requests, Path backup, @Nullable Path oldDataName) {
        this.requests = requests;
        this.backup = backup;
        this.oldDataName = oldDataName;
    }

    /** Returns the file with the old data, or null if there was none. */
    @Nullable
    Path oldData() {
        return oldData;
    }

    long oldKeys() {
        return oldKeys;
    }

    /** Returns true if the old data was that of an unfinished restore. */
    boolean wasUnfinished() {
        return earlier != null;
    }

    /** Saves the data before the first change, and throws if the masters could not load it again. */
    void saveOldData(Masters masters, @Nullable RestoreNote unfinished) {
        earlier = unfinished;
        if (oldDataName == null || (oldData == null && !masters.hasData())) {
            return;
        }
        try {
            oldKeys = write(masters, oldDataName);
        } catch (UncheckedIOException e) {
            throw TransferException.permanent("cannot save the old data to " + oldDataName + ": " + e.getMessage()
                    + ". Choose another file with --old-data");
        }
        oldData = oldDataName;
        try {
            BackupCheck.of(oldDataName, masters, requests::keepAlive);
        } catch (TransferException e) {
            throw new TransferException(e.kind(), "the old data could not be loaded again: " + e.getMessage());
        }
    }

    /** Deletes the file of a restore that has changed nothing, and returns a remark if that fails. */
    String discard() {
        try {
            if (oldData != null) {
                FileUnlinker.SYSTEM.delete(oldData);
            }
            return "";
        } catch (IOException e) {
            return ". Cannot delete its copy " + oldData + ": " + ConfigFiles.reason(e);
        }
    }

    /** Saves the data after clients had access to it. If that is impossible, a complete data set matters more. */
    void saveInterim(Masters masters) {
        if (!masters.hasData()) {
            return;
        }
        Path sibling = oldDataName == null ? backup : oldDataName;
        String stem = String.valueOf(sibling.getFileName()).replaceFirst("\\.rdb$", "") + "-interim-";
        Path file = sibling.resolveSibling(stem + "1.rdb");
        for (int number = 2; Files.exists(file); number++) {
            file = sibling.resolveSibling(stem + number + ".rdb");
        }
        try {
            write(masters, file);
            interim.add(file.toString());
        } catch (RuntimeException | Error e) {
            TransferException failure = TransferException.of(e);
            if (failure.kind() != TransferException.Kind.PERMANENT
                    || Thread.currentThread().isInterrupted()) {
                throw failure;
            }
            losses.add("Any writes that clients made while the restore was interrupted are LOST, because " + file
                    + " could not be written: " + failure.getMessage());
        }
    }

    private long write(Masters masters, Path file) {
        masters.sendToAll(TransferRequest.SNAPSHOT);
        masters.requireCurrent();
        return SnapshotMerger.write(requests, masters, file, false, () -> {});
    }

    /** Returns the note for the marker. After an unfinished restore, only its file has the complete old data. */
    RestoreNote note() {
        String complete = oldData == null ? "" : oldData.toString();
        List<String> partial = new ArrayList<>();
        if (earlier != null && !earlier.file().isEmpty()) {
            partial.addAll(earlier.interim());
            if (oldData != null) {
                partial.add(complete);
            }
            complete = earlier.oldData();
        }
        partial.addAll(interim);
        return new RestoreNote(
                backup.toString(), complete, requests.seeds().getFirst().toBracketedString(), partial);
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>(losses);
        if (earlier != null && oldData != null) {
            warnings.add(oldData + " has only the data of a restore that had not finished, and clients' later writes"
                    + (earlier.oldData().isEmpty() ? "" : ". The data before that restore is in " + earlier.oldData())
                    + earlier.describeInterim());
        }
        interim.forEach(file -> warnings.add("The restore was interrupted, and has replaced any writes that clients"
                + " made meanwhile. The data with those writes is in " + file));
        return warnings;
    }
}
