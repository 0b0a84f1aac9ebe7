package io.clusterjar.edge.internal.monitor;

import io.clusterjar.engine.site.backup.ResyncBackupFile;
import java.nio.file.Path;
import java.util.List;

/** Names each backup that a node has written before a full resync, for as long as the file exists. Thread-safe. */
final class ResyncBackupReasons {
    private final String node;
    private final Path directory;
    private volatile List<String> texts = List.of();

    /** Lists the directory, and adds the reasons to the monitor. */
    ResyncBackupReasons(Monitor monitor, String node, Path directory) {
        this.node = node;
        this.directory = directory;
        refresh();
        monitor.addReasons(Impact.DEGRADED, ReasonCode.DATA_REPLACED, () -> texts);
    }

    /** Lists the directory again. If that fails, the reasons stay. */
    void refresh() {
        String[] names = directory.toFile().list();
        if (names != null) {
            texts = ResyncBackupFile.among(List.of(names)).stream()
                    .map(this::describe)
                    .toList();
        }
    }

    private String describe(ResyncBackupFile file) {
        return node + ": saved its data as " + directory.resolve(file.name()) + " before a full resync that removes "
                + (file.hasOwnWrites() ? "its own writes" : "most of its keys") + ". "
                + (file.events() > 0
                        ? "The file has " + OutboxCount.describe(file.events())
                                + ". To deliver them, restore it at the start of a master with the outbox. Then remove it"
                        : "Restore the file if you need that data, and then remove it");
    }
}
