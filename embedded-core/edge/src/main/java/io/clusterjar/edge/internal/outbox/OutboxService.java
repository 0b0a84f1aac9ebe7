package io.clusterjar.edge.internal.outbox;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.OutboxFullException;
import io.clusterjar.edge.internal.client.CallOptions;
import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.config.QueueLimits;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.site.events.EventBacklog;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.runtime.os.FileAccess;
import io.clusterjar.runtime.os.FileDisk;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** A running outbox: its queue, its forwarder, and their health and meters. Thread-safe. */
public final class OutboxService implements AutoCloseable {
    public static final int MAX_EVENT_BYTES = 256 * 1024;
    /** Keeps an event below the number of arguments that a Lua script can pass to a command. */
    public static final int MAX_EVENT_FIELDS = 1000;

    private static final String FULL = "outbox-full";
    private static final long POLL_MS = 60_000;
    private static final long AWAIT_POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final OutboxStorage storage;
    private final Monitor monitor;
    private final EventQueue queue;
    private final GroupWriter writer;
    private final CentralNodes centralNodes;
    private final List<KeyQueue> keyQueues;
    private final List<DeliveredLog> logs;
    private final KeyEventDelivery besideKeys;
    private final List<Delivery> deliveries;
    private final Forwarder forwarder;
    private final Forwarder keyForwarder;
    private final LongSupplier lostOnNodes;
    /** The local losses that {@link #awaitDelivery} has reported. */
    private final AtomicLong awaitedLosses = new AtomicLong();

    private final CountDownLatch closed = new CountDownLatch(1);
    /** Whether the last event was refused. Guarded by {@code this}. */
    private boolean full;

    /** Creates an outbox for the queue in {@code storage}, and for the events beside the keys of the machine's nodes. */
    private OutboxService(Machine machine, OutboxStorage storage, OutboxSettings settings) {
        this.storage = storage;
        monitor = machine.monitor();
        lostOnNodes = machine::lostEvents;
        Path directory = OutboxStorage.settingsOf(machine.settings()).directory();
        NameResolver names = machine.names();
        queue = new EventQueue(storage, settings);
        writer = new GroupWriter(queue, monitor);
        DiskBudget budget = machine.settings().diskBudget();
        centralNodes = new CentralNodes(settings);
        keyQueues = machine.nodes().stream().map(KeyQueue::new).toList();
        CentralStream first = new CentralStream(settings, centralNodes, names);
        CentralStream second = new CentralStream(settings, centralNodes, names);
        DeliveredLog ownLog = newLog(directory.resolve("delivered"), settings, budget);
        DeliveredLog keyLog = newLog(directory.resolve("delivered-with-writes"), settings, budget);
        logs = List.of(ownLog, keyLog);
        QueueDelivery own =
                new QueueDelivery(queue, ownLog, first, POLL_MS, OutboxService::clockMs, this::warnOfAnomaly, () -> {
                    clearFull();
                    storage.recheckDamage();
                });
        besideKeys = new KeyEventDelivery(
                keyQueues, keyLog, settings.stream(), second, OutboxService::clockMs, this::warnOfAnomaly);
        deliveries = List.of(own, besideKeys);
        CertificateCheck certificates = new CertificateCheck(settings.central().tls(), monitor, System.nanoTime());
        forwarder =
                new Forwarder("clusterjar-outbox", own, first, monitor, () -> certificates.runIfDue(System.nanoTime()));
        keyForwarder = new Forwarder("clusterjar-outbox-keys", besideKeys, second, monitor, () -> {});
        monitor.addReasons(Impact.DEGRADED, ReasonCode.OUTBOX_UNDELIVERED, own::idleProblems);
        keyQueues.forEach(keys -> monitor.addReasons(Impact.DEGRADED, ReasonCode.MISCONFIGURED, keys::problems));
        monitor.addGauge("outbox.depth", "events", "Events that wait for delivery", this::pending);
        monitor.addGauge("outbox.lost", "events", "Events that this machine or the central server lost", this::lost);
    }

    private DeliveredLog newLog(Path directory, OutboxSettings settings, DiskBudget budget) {
        return new DeliveredLog(
                () -> new FileDisk(directory, FileAccess.OWNER_ONLY, null),
                settings.stream(),
                new QueueLimits(settings.maxEvents(), settings.maxBytes()),
                budget,
                OutboxService::clockMs,
                System::currentTimeMillis,
                this::warnOfAnomaly);
    }

    private static long clockMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Names the outbox's node, which has its own rate limit, so that a flapping link cannot suppress the warning. */
    private void warnOfAnomaly(String message) {
        monitor.warn(EdgeEvent.Type.OUTBOX, "outbox", message);
    }

    /**
     * Starts an outbox that closes with the machine. It has a node of its own, because the machine's nodes may be
     * read-only or may not fsync each write. If that node cannot start or write, the outbox reports it and retries.
     */
    public static OutboxService start(Machine machine, OutboxSettings settings) {
        OutboxStorage storage = machine.closeLater(new OutboxStorage(machine.settings(), machine.monitor()));
        OutboxService service = new OutboxService(machine, storage, settings);
        try {
            service.queue.open();
            service.queue.restore(service.centralNodes);
        } catch (ClusterjarException e) {
            service.forwarder.report(e);
        }
        service.forwarder.start();
        service.keyForwarder.start();
        return machine.closeLater(service);
    }

    /** Throws an {@link IllegalArgumentException} if an event, given as names and values in turn, exceeds a limit. */
    public static void check(List<byte[]> fields) {
        if (fields.isEmpty() || fields.size() > 2 * MAX_EVENT_FIELDS) {
            throw new IllegalArgumentException(
                    "event has " + fields.size() / 2 + " fields, but must have 1 to " + MAX_EVENT_FIELDS);
        }
        long lengthBytes = Event.lengthBytes(fields);
        if (lengthBytes > MAX_EVENT_BYTES) {
            throw new IllegalArgumentException(
                    "event has " + lengthBytes + " bytes, but the limit is " + MAX_EVENT_BYTES + ". Split it");
        }
    }

    /** Queues an event, given as names and values in turn. After an {@link UncheckedIOException}, it may be stored. */
    public void add(List<byte[]> fields) {
        check(fields);

        try {
            writer.add(fields);
            clearFull();
        } catch (OutboxFullException e) {
            reportFull(e);
            throw e;

        } finally {
            forwarder.wake(); // after a failure, it reports the state of the storage
        }
    }

    private synchronized void reportFull(OutboxFullException refusal) {
        if (queue.size() > 0 && !full) {
            full = true;
            String message = String.valueOf(refusal.getMessage());
            monitor.setCondition(FULL, Impact.DEGRADED, ReasonCode.OUTBOX_UNDELIVERED.because(message));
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
        return deliveries.stream().mapToLong(Delivery::pending).sum();
    }

    public long lost() {
        return deliveries.stream().mapToLong(Delivery::lost).sum() + lostOnNodes.getAsLong();
    }

    public boolean awaitDelivery(Duration timeout) throws InterruptedException {
        return queue.awaitRemoval(timeout);
    }

    /** Also waits for the events beside the keys. {@code sessions} reaches the masters of other machines. */
    public boolean awaitDelivery(Duration timeout, SessionPool sessions) throws InterruptedException {
        long startNs = System.nanoTime();
        long awaitedBefore = awaitedLosses.get();
        if (!awaitDelivery(timeout)) {
            return false;
        }
        while (hasKeyEvents(sessions)) {
            keyForwarder.wake();
            long leftNs = TimeUnit.NANOSECONDS.convert(timeout) - (System.nanoTime() - startNs);
            if (leftNs <= 0 || closed.await(Math.min(leftNs, AWAIT_POLL_NS), TimeUnit.NANOSECONDS)) {
                return false;
            }
        }
        long losses = lostOnNodes.getAsLong();
        awaitedLosses.accumulateAndGet(losses, Math::max);
        return losses == awaitedBefore;
    }

    /** Asks the other machines only if this one has sent them events. Without an answer, it assumes that there are some. */
    private boolean hasKeyEvents(SessionPool sessions) {
        if (!sessions.hasSentEvents()) {
            return keyQueues.stream().anyMatch(KeyQueue::hasEvents);
        }
        try {
            byte[][] request = RequestArgs.utf8(SiteRequest.EVENTS.command().toArray(String[]::new));
            Reply reply = new Reply(sessions.execute(request, CallOptions.DEFAULT.withTimeout(Duration.ofSeconds(1))));
            return (reply.type() == Reply.Type.ARRAY ? reply.elements() : List.of(reply))
                    .stream()
                            .anyMatch(master -> master.isError()
                                    || EventBacklog.parse(master.text()).events() > 0);
        } catch (IOException | ClusterjarException unknown) {
            return true;
        }
    }

    /** Returns the node that stores the events. */
    public ClusterNode node() {
        return storage.node();
    }

    @Override
    public void close() {
        closed.countDown();
        writer.close();
        forwarder.close();
        keyForwarder.close();
        try {
            logLeftEvents();
            besideKeys.logSharedBatches();
        } finally {
            logs.forEach(DeliveredLog::close);
            keyQueues.forEach(KeyQueue::close);
            queue.close();
        }
    }

    /** A busy machine always leaves a few events, so only a failing delivery causes a warning. */
    private void logLeftEvents() {
        keyQueues.forEach(KeyQueue::refresh);
        long left = pending();
        String message = "The outbox closes with " + left
                + " undelivered events. Keep this machine's directory: its next start with the outbox delivers them";
        if (left > 0 && (forwarder.isFailing() || keyForwarder.isFailing())) {
            warnOfAnomaly(message);
        } else if (left > 0) {
            monitor.info(EdgeEvent.Type.OUTBOX, "outbox", message);
        }
    }
}
