package io.clusterjar.edge.internal.backup;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.internal.data.NodeBackup;
import io.clusterjar.internal.settings.NodeDirectories;
import io.clusterjar.internal.settings.UserFile;
import java.nio.file.Path;

/** Writes the backup of a running machine. */
public final class Backup {
    private static final String OUTBOX_DIRECTORY = "outbox";

    private Backup() {}

    /** Implements {@link io.clusterjar.edge.EdgeRedis#backup}. */
    public static void write(Machine machine, Path file) {
        if (machine.deployment().topology().isCluster()) {
            throw new IllegalStateException("Cannot back up " + machine.name()
                    + ": a machine of a cluster has no snapshot of all slots. Save each master with"
                    + " redis-cli --cluster backup");
        }
        Path directory = machine.settings().directory();
        UserFile target = UserFile.of(file);
        if (NodeDirectories.contain(directory, target)
                || NodeDirectories.contain(directory.resolve(OUTBOX_DIRECTORY), target)) {
            throw new IllegalArgumentException("file=" + file
                    + " is inside the directory of a node, which replaces and deletes files there. Use another place");
        }
        try {
            NodeBackup.write(machine.nodes().get(0), file);
        } catch (RuntimeException e) {
            machine.monitor().warn(EdgeEvent.Type.BACKUP, null, "the backup to " + file + " failed: " + e.getMessage());
            throw e;
        }
        machine.monitor().info(EdgeEvent.Type.BACKUP, null, "wrote a backup to " + file);
    }
}
