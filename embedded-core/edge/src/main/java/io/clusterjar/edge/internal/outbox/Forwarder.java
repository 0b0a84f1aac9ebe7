package io.clusterjar.edge.internal.outbox;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.monitor.EdgeThread;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The thread that runs a {@link Delivery}, retries after failures, and reports them. */
final class Forwarder implements AutoCloseable {
    private static final String STORAGE = "storage";
    private static final long MIN_BACKOFF_MS = 50;
    private static final long MAX_BACKOFF_MS = 5000;
    /** The pause after a small batch. Without it, a steady writer would pay a second fsync for each event. */
    private static final long LINGER_MS = 20;

    private final String name;
    private final Delivery delivery;
    private final CentralStream central;
    private final Monitor monitor;
    private final Runnable beforeBatch;
    private final EdgeThread thread;
    private final Semaphore work = new Semaphore(0);
    private final CountDownLatch closed = new CountDownLatch(1);
    private long backoffMs = MIN_BACKOFF_MS;
    /** Identifies the failure that was logged last, or is empty while delivery works. */
    private String failure = "";

    /** Creates a forwarder. {@code name} is that of its thread, and {@code central} is the delivery's connection. */
    Forwarder(String name, Delivery delivery, CentralStream central, Monitor monitor, Runnable beforeBatch) {
        this.name = name;
        this.delivery = delivery;
        this.central = central;
        this.monitor = monitor;
        this.beforeBatch = beforeBatch;
        thread = monitor.newThread(name, this::run);
    }

    void start() {
        thread.start();
    }

    void wake() {
        if (work.availablePermits() == 0) {
            work.release();
        }
    }

    private void run() throws InterruptedException {
        try {
            while (closed.getCount() > 0) {
                long delayMs = attempt();
                if (delayMs > 0) {
                    closed.await(delayMs, TimeUnit.MILLISECONDS);
                }
            }
        } finally {
            central.disconnect();
        }
    }

    /** Runs one step, and returns the delay before the next, which is 0 unless it has failed. */
    long attempt() throws InterruptedException {
        try {
            step();
            return 0;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            thread.onHandled(e);
            return backOff(e);
        }
    }

    private void step() throws IOException, InterruptedException {
        beforeBatch.run();
        Delivery.Result result = delivery.deliverBatch();
        String recovery = failure.isEmpty() ? "" : confirmRecovery(result);
        backoffMs = MIN_BACKOFF_MS;
        monitor.clearCondition(name);
        if (!failure.isEmpty()) {
            monitor.info(EdgeEvent.Type.OUTBOX, null, recovery);
            failure = "";
        }
        if (result == Delivery.Result.NOTHING_QUEUED && !work.tryAcquire(delivery.pollMs(), TimeUnit.MILLISECONDS)) {
            central.disconnectIfIdle();
        }
        if (result == Delivery.Result.SMALL_BATCH) {
            closed.await(LINGER_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns the message for the end of a failure. An empty queue does not prove that the link works. */
    private String confirmRecovery(Delivery.Result result) throws IOException {
        if (result != Delivery.Result.NOTHING_QUEUED) {
            return "The outbox delivers to " + central + " again";
        } else if (failure.equals(STORAGE)) {
            return "The storage of the outbox works again";
        }
        central.probe();
        return "The outbox reaches " + central + " again";
    }

    /** Returns true if the last step has failed. Called after {@link #close}. */
    boolean isFailing() {
        return !failure.isEmpty();
    }

    private long backOff(Throwable cause) {
        central.disconnect();
        if (closed.getCount() == 0) {
            return 0;
        }
        report(cause);
        long delayMs = ThreadLocalRandom.current().nextLong(backoffMs / 2, backoffMs + 1);
        backoffMs = Math.min(2 * backoffMs, MAX_BACKOFF_MS);
        return delayMs;
    }

    /** Adds a failure to the health until a step succeeds. Other threads may call it before {@link #start}. */
    void report(Throwable cause) {
        boolean isLocal = cause instanceof ClusterjarException;
        String reason = describe(cause);
        String message = isLocal ? reason : "The outbox cannot deliver to " + central + ": " + reason;
        ReasonCode code = isLocal ? ReasonCode.DISK_FAILING : ReasonCode.OUTBOX_UNDELIVERED;
        monitor.setCondition(name, isLocal ? Impact.NOT_READY : Impact.DEGRADED, code.because(message));
        // Network errors vary during one outage, so they count as one failure.
        String kind = isLocal ? STORAGE : cause instanceof CentralStream.RejectedException ? reason : "network";
        if (!kind.equals(failure)) {
            monitor.warn(
                    EdgeEvent.Type.OUTBOX, null, message + ". It keeps " + delivery.pending() + " events and retries");
            failure = kind;
        }
    }

    /** Returns the cause without a final full stop. */
    static String describe(Throwable cause) {
        String text = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        if (text.startsWith("NOAUTH")) {
            return "the server requires a password. Set password(..) on the outbox's Upstream";
        }
        return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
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
