package io.clusterjar.edge.internal.outbox;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.StartFailedException;
import io.clusterjar.Storage;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.machine.DamageReporter;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.machine.MachineLauncher;
import io.clusterjar.edge.internal.machine.MachineSettings;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The private node of an outbox. It opens no port. It starts on first use, and a failed start is repeated by a later
 * use. After damage it starts with the events before it, and the health has a reason for as long as the damaged files
 * exist. Thread-safe.
 */
final class OutboxStorage implements EventQueue.Storage, AutoCloseable {
    static final String NODE = "node-1";

    private static final String DIRECTORY = "outbox";
    private static final String DAMAGED = "outbox-damaged";
    private static final String SET_ASIDE = "damaged-";
    /** The minimum time between two attempts to start the node. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final MachineSettings settings;
    private final Monitor monitor;
    private final Path nodeDirectory;
    private final AtomicInteger losses = new AtomicInteger();
    private volatile boolean damaged;

    // Guarded by this.
    private @Nullable Machine machine;
    private @Nullable StartFailedException failure;
    private long failedNs;

    OutboxStorage(MachineSettings owner, Monitor monitor) {
        this.monitor = monitor;
        settings = settingsOf(owner);
        nodeDirectory = settings.directory().resolve(NODE);
    }

    static MachineSettings settingsOf(MachineSettings owner) {
        Path directory = owner.directory().resolve(DIRECTORY);
        return new MachineSettings(
                owner.name() + "-outbox",
                directory,
                Storage.directory(directory),
                null,
                0,
                null,
                null,
                owner.version(),
                List.of(),
                List.of(Map.entry("appendfsync", "always")),
                List.of(),
                null,
                null,
                null,
                false,
                List.of(),
                owner.diskBudget());
    }

    @Override
    public synchronized ClusterNode node() {
        Machine running = machine;
        return (running != null ? running : start()).nodeHandles().getFirst();
    }

    private synchronized Machine start() {
        if (failure != null && System.nanoTime() - failedNs < RETRY_NS) {
            throw new ClusterjarException(String.valueOf(failure.getMessage()), failure);
        }
        Machine started;
        try {
            started = MachineLauncher.startOutbox(settings);
        } catch (StartFailedException e) {
            monitor.outboxCount().setUnreadable(true);
            failure = e;
            failedNs = System.nanoTime();
            throw e;
        }
        machine = started;
        monitor.outboxCount().setUnreadable(false);
        monitor.liveness().include(started.monitor().liveness());
        monitor.addReasons(
                Impact.NOT_READY,
                ReasonCode.DISK_FAILING,
                () -> started.monitor().diskOutages().stream()
                        .map(text -> DIRECTORY + " " + text)
                        .toList());
        if (hasDamagedFiles()) {
            reportDamage();
        }
        DamageReporter.start(started, (_, report) -> {
            losses.incrementAndGet();
            reportDamage();
            monitor.warn(EdgeEvent.Type.FILES_DAMAGED, DIRECTORY, report);
        });
        return started;
    }

    @Override
    public int losses() {
        return losses.get();
    }

    @Override
    public long countDamaged(long intactEvents) {
        try {
            return DamagedEvents.count(nodeDirectory, intactEvents);
        } catch (UncheckedIOException e) { // the intact events must still be delivered
            monitor.warn(EdgeEvent.Type.OUTBOX, DIRECTORY, "Cannot count the damaged events: " + Forwarder.describe(e));
            return 0;
        }
    }

    private boolean hasDamagedFiles() {
        String[] names = nodeDirectory.toFile().list((_, name) -> name.startsWith(SET_ASIDE));
        return names == null || names.length > 0; // a directory that cannot be listed may still have them
    }

    private void reportDamage() {
        monitor.setCondition(
                DAMAGED,
                Impact.DEGRADED,
                ReasonCode.OUTBOX_DAMAGED.because(
                        "The outbox was damaged, and the events from the damage on are not delivered. They are in "
                                + nodeDirectory + "/" + SET_ASIDE + "*. Move those directories away to accept that"));
        damaged = true;
    }

    /** Removes the reason from the health if an operator has removed the damaged files. */
    void recheckDamage() {
        int before = losses.get();
        if (damaged && !hasDamagedFiles()) {
            damaged = false;
            monitor.clearCondition(DAMAGED);
            if (losses.get() != before) {
                reportDamage();
            }
        }
    }

    @Override
    public synchronized void close() {
        if (machine != null) {
            machine.close();
        }
    }
}
