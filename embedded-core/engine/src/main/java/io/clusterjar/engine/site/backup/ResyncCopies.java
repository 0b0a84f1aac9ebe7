package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.NodeLog;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Rotates the {@link ResyncBackupFile}s that have only data of the central server. Those with the machine's own writes are
 * never deleted. Confined to the node's thread.
 */
final class ResyncCopies {
    static final int MAX_FILES = 4;

    private record Copy(String name, long lengthBytes) {}

    private final Disk disk;
    private final NodeLog log;

    ResyncCopies(Disk disk, NodeLog log) {
        this.disk = disk;
        this.log = log;
    }

    /** Returns the copies in the order of their deletion: the smallest first, then the oldest, the newest and the largest. */
    private List<Copy> list() {
        List<Copy> copies = new ArrayList<>();
        for (ResyncBackupFile file : ResyncBackupFile.among(disk.list())) {
            try (ByteSource source = file.hasOwnWrites() ? null : disk.open(file.name())) {
                if (source != null) {
                    copies.add(new Copy(file.name(), source.lengthBytes()));
                }
            }
        }
        if (copies.isEmpty()) {
            return copies;
        }
        Comparator<Copy> bySize = Comparator.comparingLong(Copy::lengthBytes);
        List<Copy> last = List.of(copies.getFirst(), copies.getLast(), Collections.max(copies, bySize));
        copies.sort(Comparator.<Copy>comparingInt(last::lastIndexOf).thenComparing(bySize));
        return copies;
    }

    /** Deletes the copies beyond {@link #MAX_FILES}. */
    void limit() {
        List<Copy> copies = list();
        copies.subList(0, Math.max(0, copies.size() - MAX_FILES))
                .forEach(copy -> delete(copy, "only " + MAX_FILES + " such backups are kept"));
    }

    /** Deletes copies of this total size for a new backup, or none if they are too small. */
    void free(long bytes) {
        List<Copy> copies = list();
        long missingBytes = copies.stream().mapToLong(Copy::lengthBytes).sum() < bytes ? 0 : bytes;
        for (int i = 0; missingBytes > 0; i++) {
            delete(copies.get(i), "a newer backup needs its space");
            missingBytes -= copies.get(i).lengthBytes();
        }
    }

    /** Deletes one copy unless it is the last, and returns true if it has. */
    boolean deleteOne() {
        try {
            List<Copy> copies = list();
            if (copies.size() > 1) {
                delete(copies.getFirst(), "the data needs its space");
            }
            return copies.size() > 1;
        } catch (UncheckedIOException e) {
            log.warning("Cannot delete an old backup: " + e.getMessage());
            return false;
        }
    }

    private void delete(Copy copy, String reason) {
        disk.delete(copy.name());
        log.warning("Deleted " + copy.name() + ", because " + reason);
    }
}
