package io.clusterjar.edge.internal.backup;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.machine.CountingMemory;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.monitor.SyncRecord;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.runtime.os.FileDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The queued events in the data that a restore moves aside.
 *
 * @param failure the reason why they could not be counted, or null
 */
record ReplacedEvents(long count, Path aside, @Nullable String failure) {
    /** Reads the AOF of a stopped node, unless it has never had an outbox or holds a master's events as a replica. */
    static ReplacedEvents of(Path node, Path aside, ServerConfig config) {
        if (!Files.exists(node.resolveSibling("outbox")) || Files.exists(node.resolve(SyncRecord.FILE))) {
            return new ReplacedEvents(0, aside, null);
        }
        try (FileDisk disk = new FileDisk(node)) {
            return new ReplacedEvents(EventKeys.countStored(disk, config, CountingMemory.ofFreeHeap()), aside, null);
        } catch (RuntimeException | OutOfMemoryError e) { // damage is a usual reason for a restore
            return new ReplacedEvents(0, aside, String.valueOf(e.getMessage()));
        }
    }

    void report(Machine machine) {
        String node = machine.nodes().getFirst().name();
        String restore = "The restore, which has moved the previous data to " + aside + ",";
        if (failure != null) {
            machine.monitor()
                    .warn(
                            EdgeEvent.Type.OUTBOX,
                            node,
                            restore + " may have deleted undelivered events. They cannot be counted: " + failure);
        } else if (count > 0) {
            machine.reportLostEvents(node, count, restore);
        }
    }
}
