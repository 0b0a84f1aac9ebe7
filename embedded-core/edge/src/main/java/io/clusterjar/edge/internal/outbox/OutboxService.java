package io.clusterjar.edge.internal.outbox;

import io.clusterjar.ClusterNode;
import io.clusterjar.Storage;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.OutboxFullException;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.machine.MachineLauncher;
import io.clusterjar.edge.internal.machine.MachineSettings;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A running outbox: its queue, its forwarder, and their health and meters. Thread-safe. */
public final class OutboxService implements AutoCloseable {
    public static final int MAX_EVENT_BYTES = 256 * 1024;
    /** Keeps an event below the number of arguments that a Lua script can pass to a command. */
    public static final int MAX_EVENT_FIELDS = 1000;

    private static final String DIRECTORY = "outbox";
    private static final String FULL = "outbox-full";
    private static final long PRIVATE_POLL_MS = 60_000;
    private static final long SHARED_POLL_MS = 200;

    private final ClusterNode node;
    private final Monitor monitor;
    private final EventQueue queue;
    private final Forwarder forwarder;
    /** Whether the last event was refused. Guarded by {@code this}. */
    private boolean full;

    private OutboxService(ClusterNode node, OutboxSettings settings, Monitor monitor, long pollMs) {
        this.node = node;
        this.monitor = monitor;
        queue = new EventQueue(node, settings);
        forwarder = new Forwarder(queue, settings, monitor, pollMs, this::clearFull);
        monitor.addGauge("outbox.depth", "events", "Events that wait for delivery", queue::size);
        monitor.addGauge("outbox.lost", "events", "Delivered events that the central server lost", forwarder::lost);
        forwarder.start();
    }

    /**
     * Starts an outbox that closes with the machine. It has a node of its own, because the machine's nodes may be
     * read-only or may not fsync each write. That node listens on loopback, with a password that is never revealed.
     */
    public static OutboxService start(Machine machine, OutboxSettings settings) {
        Path directory = machine.settings().directory().resolve(DIRECTORY);
        MachineSettings own = new MachineSettings(
                machine.name() + "-outbox",
                directory,
                Storage.directory(directory),
                null,
                0,
                UUID.randomUUID().toString(),
                null,
                machine.settings().version(),
                List.of(),
                List.of(Map.entry("appendfsync", "always")),
                List.of(),
                null,
                null,
                List.of());
        Machine storage = machine.closeLater(MachineLauncher.start(own));
        storage.removeShutdownHook(); // the machine closes it, after the forwarder
        machine.monitor().liveness().include(storage.monitor().liveness());
        return machine.closeLater(
                new OutboxService(storage.nodeHandles().get(0), settings, machine.monitor(), PRIVATE_POLL_MS));
    }

    /**
     * Starts an outbox on a node whose own clients queue events with {@code XADD events}. The limits do not apply to
     * them. The node needs {@code appendfsync always}, and the caller closes it after the outbox.
     */
    public static OutboxService onSharedNode(ClusterNode node, OutboxSettings settings, Monitor monitor) {
        return new OutboxService(node, settings, monitor, SHARED_POLL_MS);
    }

    /** Queues an event, given as names and values in turn. */
    public void add(List<byte[]> fields) {
        if (fields.isEmpty() || fields.size() > 2 * MAX_EVENT_FIELDS) {
            throw new IllegalArgumentException(
                    "event has " + fields.size() / 2 + " fields, but must have 1 to " + MAX_EVENT_FIELDS);
        }
        long lengthBytes = Event.lengthBytes(fields);
        if (lengthBytes > MAX_EVENT_BYTES) {
            throw new IllegalArgumentException(
                    "event has " + lengthBytes + " bytes, but the limit is " + MAX_EVENT_BYTES + ". Split it");
        }
        boolean interrupted = Thread.interrupted(); // it would abandon the reply to a write that succeeds
        try {
            queue.add(fields);
            clearFull();
        } catch (OutboxFullException e) {
            reportFull(e);
            throw e;
        } catch (LinkageError e) {
            monitor.liveness().checkLinkage("the outbox", e);
            throw e;
        } finally {
            forwarder.wake(); // after a failure, it reports the state of the storage
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized void reportFull(OutboxFullException refusal) {
        if (queue.size() > 0 && !full) {
            full = true;
            String message = String.valueOf(refusal.getMessage());
            monitor.setCondition(FULL, Impact.DEGRADED, message);
            monitor.warn(EdgeEvent.Type.OUTBOX, null, message);
        }
    }

    private synchronized void clearFull() {
        if (full) {
            full = false;
            monitor.clearCondition(FULL);
        }
    }

    public long pending() {
        return queue.size();
    }

    public long lost() {
        return forwarder.lost();
    }

    public boolean awaitDelivery(Duration timeout) throws InterruptedException {
        return queue.awaitRemoval(timeout);
    }

    /** Returns the node that stores the events. */
    public ClusterNode node() {
        return node;
    }

    @Override
    public void close() {
        forwarder.close();
        queue.close();
    }
}
