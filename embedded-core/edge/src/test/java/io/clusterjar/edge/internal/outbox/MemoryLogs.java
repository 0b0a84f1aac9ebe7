package io.clusterjar.edge.internal.outbox;

import io.clusterjar.engine.config.QueueLimits;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.runtime.disk.MemoryDisk;
import java.util.function.LongSupplier;

/** Creates logs of delivered events that need no directory. */
public final class MemoryLogs {
    private MemoryLogs() {}

    public static DeliveredLog create(LongSupplier clockMs) {
        return on(newDisk(), clockMs);
    }

    public static Disk newDisk() {
        return new MemoryDisk("delivered");
    }

    public static DeliveredLog on(Disk disk, LongSupplier clockMs) {
        return new DeliveredLog(
                () -> disk,
                "events",
                new QueueLimits(1_000_000, 64 << 20),
                new DiskBudget(),
                clockMs,
                clockMs,
                text -> {
                    throw new AssertionError(text);
                });
    }
}
