package io.clusterjar.edge.internal.remote;

import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.backup.BackupTarget;
import io.clusterjar.edge.internal.cluster.TransferCalls;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.edge.internal.transfer.LiveBackup;
import io.clusterjar.edge.internal.transfer.LiveRestore;
import io.clusterjar.internal.data.RdbFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Backs up and restores a running machine or site from another process. */
public final class RemoteData {
    /** The outcome of a restore, as {@link LiveRestore.Result} describes it. */
    public record Restored(long keys, @Nullable Path oldData, List<String> warnings) {}

    private RemoteData() {}

    /** Runs {@link LiveBackup#write}. */
    public static long backUp(Upstream member, Path file, boolean portable) {
        BackupTarget.check(file);
        return TransferCalls.fromOutside(
                EdgeHandles.settings(member), calls -> LiveBackup.write(calls, file, portable));
    }

    /** Runs {@link LiveRestore#run}. */
    public static Restored restore(Upstream member, Path file, @Nullable Path oldData) {
        if (oldData != null && Files.notExists(oldData)) { // the restore refuses one that exists
            BackupTarget.check(oldData);
        }
        LiveRestore.Result result =
                TransferCalls.fromOutside(EdgeHandles.settings(member), calls -> LiveRestore.run(calls, file, oldData));
        return new Restored(result.keys(), result.oldData(), result.warnings());
    }

    /** Returns the file that holds the definitions of a portable backup. */
    public static Path commandsOf(Path file) {
        return RdbFiles.commandsOf(file);
    }
}
