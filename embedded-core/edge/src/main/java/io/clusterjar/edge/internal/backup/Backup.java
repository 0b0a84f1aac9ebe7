package io.clusterjar.edge.internal.backup;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.machine.Machine;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Checks the place of a machine's backup, and reports the outcome as an event. */
public final class Backup {
    private Backup() {}

    /** Implements {@link io.clusterjar.edge.EdgeRedis#backup}. {@code writer} replaces the file. */
    public static void write(Machine machine, Path file, Consumer<Path> writer) {
        BackupTarget.check(machine.settings(), file, "file=" + file);
        try {
            writer.accept(file);
        } catch (RuntimeException e) {
            machine.monitor().warn(EdgeEvent.Type.BACKUP, null, "the backup to " + file + " failed: " + e.getMessage());
            throw e;
        }
        machine.monitor().info(EdgeEvent.Type.BACKUP, null, "wrote a backup to " + file);
    }
}
