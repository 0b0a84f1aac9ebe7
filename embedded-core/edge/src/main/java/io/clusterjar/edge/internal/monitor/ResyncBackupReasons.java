package io.clusterjar.edge.internal.monitor;

import io.clusterjar.engine.site.backup.ResyncBackupFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Names each backup that a node has written before a full resync, and its own writes that it has set aside as damaged,
 * for as long as the files exist. Thread-safe.
 */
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
            Stream<String> saved =
                    ResyncBackupFile.among(List.of(names)).stream().map(this::describe);
            Stream<String> damaged = Stream.of(names)
                    .filter(name -> name.matches("damaged-\\d+"))
                    .sorted()
                    .map(directory::resolve)
                    .filter(ResyncBackupReasons::hasOwnWrites)
                    .map(set -> node + ": has set damaged files aside as " + set + " and " + set.getFileName()
                            + ".*, which can have writes that its master lacks. Move them out of the directory");
            texts = Stream.concat(saved, damaged).toList();
        }
    }

    private static boolean hasOwnWrites(Path set) {
        return Files.exists(set.resolve(ResyncBackupFile.OWN_WRITES)) || Files.notExists(set.resolve(SyncRecord.FILE));
    }

    private String describe(ResyncBackupFile file) {
        return node + ": saved its data as " + directory.resolve(file.name()) + " before a full resync that removes "
                + (file.hasOwnWrites() ? "its own writes" : "most of its keys") + ". "
                + (file.events() > 0
                        ? "The file has " + OutboxCount.describe(file.events())
                                + ". To deliver them, restore it at the start of a master with the outbox"
                        : "To read it, start a machine with a new directory, no upstream, and restoreFrom(..) or"
                                + " --restore-from")
                + ". Then remove it";
    }
}
