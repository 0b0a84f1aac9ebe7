package io.clusterjar.edge.internal.backup;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.internal.settings.NodeDirectories;
import io.clusterjar.internal.settings.UserFile;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Checks the place of a machine's backup, and reports the outcome as an event. */
public final class Backup {
    private static final String OUTBOX_DIRECTORY = "outbox";

    private Backup() {}

    /** Implements {@link io.clusterjar.edge.EdgeRedis#backup}. {@code writer} replaces the file. */
    public static void write(Machine machine, Path file, Consumer<Path> writer) {
        requireOutsideNodes(machine, file, "file=" + file);
        try {
            writer.accept(file);
        } catch (RuntimeException e) {
            machine.monitor().warn(EdgeEvent.Type.BACKUP, null, "the backup to " + file + " failed: " + e.getMessage());
            throw e;
        }
        machine.monitor().info(EdgeEvent.Type.BACKUP, null, "wrote a backup to " + file);
    }

    static void requireOutsideNodes(Machine machine, Path file, String subject) {
        Path directory = machine.settings().directory();
        UserFile target = UserFile.of(file);
        if (NodeDirectories.contain(directory, target)
                || NodeDirectories.contain(directory.resolve(OUTBOX_DIRECTORY), target)) {
            throw new IllegalArgumentException(subject
                    + " is inside the directory of a node, which replaces and deletes files there. Use another place");
        }
    }
}
