package io.clusterjar.edge.internal.outbox;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.monitor.EdgeThread;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The thread that sends batches, and deletes the events that the central cursor confirms. */
final class Forwarder implements AutoCloseable {
    private static final String CONDITION = "outbox";
    private static final long MIN_BACKOFF_MS = 50;
    private static final long MAX_BACKOFF_MS = 5000;
    /** The pause after a small batch. Without it, a steady writer would pay a second fsync for each event. */
    private static final long LINGER_MS = 20;
    /** An idle connection is closed after this time, before a firewall drops it silently. */
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(60);

    private final EventQueue queue;
    private final CentralStream central;
    private final CertificateCheck certificates;
    private final Monitor monitor;
    private final String target;
    private final long pollMs;
    private final Runnable onDelivery;
    private final EdgeThread thread;
    private final Semaphore work = new Semaphore(0);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicLong lost = new AtomicLong();
    private long backoffMs = MIN_BACKOFF_MS;
    private long lastSendNs = System.nanoTime();
    /** Identifies the failure that was logged last, or is empty while delivery works. */
    private String failure = "";

    private String copiedSender = "";

    /** Creates a forwarder that reads an empty queue again after {@link #wake()} or {@code pollMs}. */
    Forwarder(
            EventQueue queue,
            OutboxSettings settings,
            NameResolver names,
            Monitor monitor,
            long pollMs,
            Runnable onDelivery) {
        this.queue = queue;
        this.monitor = monitor;
        this.pollMs = pollMs;
        this.onDelivery = onDelivery;
        central = new CentralStream(settings, names);
        certificates = new CertificateCheck(settings.central().tls(), monitor, System.nanoTime());
        target = settings.stream() + " on " + settings.central();
        thread = monitor.newThread("clusterjar-outbox", this::run);
    }

    void start() {
        thread.start();
    }

    void wake() {
        if (work.availablePermits() == 0) {
            work.release();
        }
    }

    long lost() {
        return lost.get();
    }

    private void run() throws InterruptedException {
        try {
            while (closed.getCount() > 0) {
                try {
                    step();
                } catch (IOException | RuntimeException | OutOfMemoryError e) {
                    thread.onHandled(e);
                    backOff(e);
                }
            }
        } finally {
            central.disconnect();
        }
    }

    private void step() throws IOException, InterruptedException {
        certificates.runIfDue(System.nanoTime());
        Optional<Batch> batch = queue.nextBatch();
        if (batch.isPresent()) {
            deliver(batch.get());
            lastSendNs = System.nanoTime();
            onDelivery.run();
        }
        backoffMs = MIN_BACKOFF_MS;
        monitor.clearCondition(CONDITION);
        if (!failure.isEmpty()) {
            monitor.info(EdgeEvent.Type.OUTBOX, null, "The outbox delivers to " + target + " again");
            failure = "";
        }
        if (batch.isEmpty()
                && !work.tryAcquire(pollMs, TimeUnit.MILLISECONDS)
                && System.nanoTime() - lastSendNs >= IDLE_NS) {
            central.disconnect();
        }
        if (batch.isPresent() && !batch.get().isFull()) {
            closed.await(LINGER_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void deliver(Batch batch) throws IOException {
        Cursor expected = batch.lastCursor();
        if (!batch.sender().equals(batch.lastSender())) {
            if (expected.count() > 0) {
                checkPreviousSender(batch.lastSender(), expected);
            }
            expected = Cursor.START;
            queue.remove(batch, 0, expected);
        }
        reconcile(batch, expected, central.append(batch.sender(), expected, batch.events()));
    }

    private void checkPreviousSender(String sender, Cursor expected) throws IOException {
        Cursor stored = central.append(sender, expected, List.of());
        if (stored.count() < expected.count()) {
            reportLoss(expected, stored);
        } else if (!stored.equals(expected)) {
            reportCopy(sender);
        }
    }

    /** Deletes the events that {@code stored} proves to be delivered. */
    private void reconcile(Batch batch, Cursor expected, Cursor stored) {
        List<Event> events = batch.events();
        if (stored.count() < expected.count()) {
            reportLoss(expected, stored);
            queue.remove(batch, 0, stored);
            return;
        }
        for (int i = events.size() - 1; i >= 0; i--) {
            if (stored.endsWith(events.get(i))) {
                queue.remove(batch, i + 1, stored);
                return;
            }
        }
        // An earlier sender queues nothing more, so a copy of this disk has the same events under the same IDs.
        String lastId = events.get(events.size() - 1).id();
        if (!batch.isCurrent() && Event.compareIds(stored.lastId(), lastId) > 0) {
            reportCopy(batch.sender());
            queue.remove(batch, events.size(), expected);
            return;
        }
        warnOfAnomaly("Another process has sent events to " + target
                + " as this outbox, as happens when a virtual machine " + "resumes from a snapshot. All " + queue.size()
                + " queued events are sent; some may arrive twice");
        copiedSender = batch.sender();
        queue.replaceSender(batch);
    }

    private void reportLoss(Cursor expected, Cursor stored) {
        long count = expected.count() - stored.count();
        lost.addAndGet(count);
        warnOfAnomaly("The central server has lost at least " + count + " events that it had acknowledged for " + target
                + ", or their record was deleted. They cannot be sent again. To reduce such losses, use "
                + "outboxWaitForReplicas(..) or outboxWaitForFsync(..)");
    }

    private void reportCopy(String sender) {
        if (!sender.equals(copiedSender)) {
            copiedSender = sender;
            warnOfAnomaly("The outbox directory is a clone or an old image: " + target + " has later events from it. "
                    + "Queued events that were already delivered are skipped");
        }
    }

    private void backOff(Throwable cause) throws InterruptedException {
        central.disconnect();
        if (closed.getCount() == 0) {
            return;
        }
        report(cause);
        long delayMs = ThreadLocalRandom.current().nextLong(backoffMs / 2, backoffMs + 1);
        backoffMs = Math.min(2 * backoffMs, MAX_BACKOFF_MS);
        closed.await(delayMs, TimeUnit.MILLISECONDS);
    }

    /** Adds a failure to the health until a step succeeds. Other threads may call it before {@link #start}. */
    void report(Throwable cause) {
        boolean isLocal = cause instanceof ClusterjarException;
        String reason = describe(cause);
        String message = isLocal ? reason : "The outbox cannot deliver to " + target + ": " + reason;
        monitor.setCondition(CONDITION, isLocal ? Impact.NOT_READY : Impact.DEGRADED, message);
        // Network errors vary during one outage, so they count as one failure.
        String kind = isLocal ? "storage" : cause instanceof CentralStream.RejectedException ? reason : "network";
        if (!kind.equals(failure)) {
            monitor.warn(EdgeEvent.Type.OUTBOX, null, message + ". It keeps " + queue.size() + " events and retries");
            failure = kind;
        }
    }

    /** Returns the cause without a final full stop. */
    private static String describe(Throwable cause) {
        String text = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        if (text.startsWith("NOAUTH")) {
            return "the server requires a password. Set password(..) on the outbox's Upstream";
        }
        return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    }

    /** Names the outbox's node, which has its own rate limit, so that a flapping link cannot suppress the warning. */
    private void warnOfAnomaly(String message) {
        monitor.warn(EdgeEvent.Type.OUTBOX, "outbox", message);
    }

    /** Stops the thread without waiting for the central server. A batch in flight is settled after the next start. */
    @Override
    public void close() {
        closed.countDown();
        work.release();
        central.abort();
        thread.join();
    }
}
