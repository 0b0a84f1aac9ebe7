package io.clusterjar.edge.internal.outbox;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.machine.CountingMemory;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.machine.MachineLauncher;
import io.clusterjar.edge.internal.machine.MachineSettings;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.OutboxCount;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.runtime.os.FileDisk;
import java.nio.file.Files;
import java.nio.file.Path;

/** The queue that an earlier start has left in the directory of a machine without an outbox. */
public final class UnusedQueue {
    private UnusedQueue() {}

    /** Counts the events, and reports them until the machine closes. A failure is reported, not thrown. */
    public static void report(Machine machine) {
        MachineSettings settings = OutboxStorage.settingsOf(machine.settings());
        Path directory = settings.directory();
        if (!Files.isDirectory(directory) || Files.notExists(directory.resolve(OutboxStorage.NODE))) {
            return;
        }
        Monitor monitor = machine.monitor();
        String remedy = ", but this machine has no outbox to deliver them. Start it with the outbox options";
        try {
            long events = count(settings);
            if (events > 0) {
                monitor.outboxCount().setSource(() -> events);
                warn(monitor, directory + " has " + OutboxCount.describe(events) + remedy);
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            monitor.outboxCount().setUnreadable(true);
            warn(
                    monitor,
                    directory + " may have undelivered events" + remedy + ". The queue cannot be read: "
                            + Forwarder.describe(e));
        }
    }

    /** Reads the files without a node, because the queue may exceed the heap. */
    private static long count(MachineSettings settings) {
        try (FileDisk disk = new FileDisk(settings.directory().resolve(OutboxStorage.NODE))) {
            return EventKeys.countStored(
                    EventQueue.EVENTS, disk, MachineLauncher.configOf(settings), CountingMemory.ofFreeHeap());
        }
    }

    private static void warn(Monitor monitor, String text) {
        monitor.setCondition("outbox-unused", Impact.DEGRADED, ReasonCode.MISCONFIGURED.because(text));
        monitor.warn(EdgeEvent.Type.OUTBOX, null, text);
    }
}
