package io.clusterjar.edge.internal.outbox;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.OutboxFullException;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.runtime.os.NameResolver;
import java.time.Duration;
import java.util.List;

/** A running outbox: its queue, its forwarder, and their health and meters. Thread-safe. */
public final class OutboxService implements AutoCloseable {
    public static final int MAX_EVENT_BYTES = 256 * 1024;
    /** Keeps an event below the number of arguments that a Lua script can pass to a command. */
    public static final int MAX_EVENT_FIELDS = 1000;

    private static final String FULL = "outbox-full";
    private static final long PRIVATE_POLL_MS = 60_000;
    private static final long SHARED_POLL_MS = 200;

    private final EventQueue.NodeSource source;
    private final Monitor monitor;
    private final EventQueue queue;
    private final Forwarder forwarder;
    /** Whether the last event was refused. Guarded by {@code this}. */
    private boolean full;

    private OutboxService(
            EventQueue.NodeSource source,
            OutboxSettings settings,
            NameResolver names,
            Monitor monitor,
            long pollMs,
            Runnable onDelivery) {
        this.source = source;
        this.monitor = monitor;
        queue = new EventQueue(source, settings);
        forwarder = new Forwarder(queue, settings, names, monitor, pollMs, () -> {
            clearFull();
            onDelivery.run();
        });
        monitor.addGauge("outbox.depth", "events", "Events that wait for delivery", queue::size);
        monitor.addGauge("outbox.lost", "events", "Delivered events that the central server lost", forwarder::lost);
    }

    /**
     * Starts an outbox that closes with the machine. It has a node of its own, because the machine's nodes may be
     * read-only or may not fsync each write. If that node cannot start or write, the outbox reports it and retries.
     */
    public static OutboxService start(Machine machine, OutboxSettings settings) {
        OutboxStorage storage = machine.closeLater(new OutboxStorage(machine.settings(), machine.monitor()));
        OutboxService service = new OutboxService(
                storage, settings, machine.names(), machine.monitor(), PRIVATE_POLL_MS, storage::recheckDamage);
        try {
            service.queue.open();
        } catch (ClusterjarException e) {
            service.forwarder.report(e);
        }
        service.forwarder.start();
        return machine.closeLater(service);
    }

    /**
     * Starts an outbox on a node whose own clients queue events with {@code XADD events}. The limits do not apply to
     * them. The node needs {@code appendfsync always}, and the caller closes it after the outbox.
     */
    public static OutboxService onSharedNode(ClusterNode node, OutboxSettings settings, Monitor monitor) {
        NameResolver names =
                Handles.server(node).deployment().launcher().runtime().names();
        OutboxService service = new OutboxService(() -> node, settings, names, monitor, SHARED_POLL_MS, () -> {});
        service.queue.open();
        service.forwarder.start();
        return service;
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
        return source.node();
    }

    @Override
    public void close() {
        forwarder.close();
        queue.close();
    }
}
