package io.clusterjar.edge.internal.outbox;

import io.clusterjar.edge.internal.outbox.CentralStream.RejectedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the events of a {@link DeliveredLog} again when the central server has lost them. The evidence is a central
 * cursor below one that was acknowledged, so a consumer that trims or deletes the stream causes no repetition. Used by the
 * thread of a {@link Forwarder}, except for {@link #lost}.
 */
final class Redelivery {
    /** The time between two comparisons of the cursors while delivered events are kept. */
    static final long CHECK_MS = 2000;
    /** That time grows to this while nothing is delivered, because the link may be metered. */
    static final long MAX_CHECK_MS = 30_000;

    private static final int IDLE_DIVISOR = 10;

    /** The cursors on the central server. */
    interface Target {
        /** Returns the central cursor of each sender in the log. It may make the log forget senders. */
        Map<String, Cursor> read(Map<String, Cursor> known) throws IOException;

        /**
         * Appends a batch, and sets its sender's cursor to the batch's end. Returns false, and changes nothing, unless
         * that cursor was {@code stored}.
         */
        boolean resend(Cursor stored, DeliveredBatch batch) throws IOException;
    }

    /** The counts of a sender from {@code from} to before {@code to}. */
    private record Gap(long from, long to) {
        long overlap(Gap other) {
            return Math.max(0, Math.min(to, other.to) - Math.max(from, other.from));
        }
    }

    private final DeliveredLog log;
    private final Target target;
    private final long gapWaitMs;
    private final LongSupplier clockMs;
    private final Consumer<String> warnings;
    private final AtomicLong lost = new AtomicLong();
    /** The events of each sender that {@link #lost} includes, so that a repeated loss does not count them again. */
    private final Map<String, Gap> counted = new HashMap<>();

    private long lastCheckMs = Long.MIN_VALUE;
    private boolean unfinished;
    private long resent;
    private String awaitedGap = "";
    private long awaitedSinceMs;

    /**
     * Creates the redelivery of one log.
     *
     * @param gapWaitMs the time in which another machine can send events that this log lacks
     */
    Redelivery(DeliveredLog log, Target target, long gapWaitMs, LongSupplier clockMs, Consumer<String> warnings) {
        this.log = log;
        this.target = target;
        this.gapWaitMs = gapWaitMs;
        this.clockMs = clockMs;
        this.warnings = warnings;
    }

    /** Returns true if the cursors should be compared, although no delivery has found a difference. */
    boolean isDue() {
        return unfinished || (log.hasEvents() && clockMs.getAsLong() >= lastCheckMs + periodMs());
    }

    private long periodMs() {
        return Math.clamp(log.idleMs() / IDLE_DIVISOR, CHECK_MS, MAX_CHECK_MS);
    }

    /**
     * Runs if that is due, for an outbox without queued events. Returns false if the cursors cannot be read, which is no
     * failure, because no event is known to be undelivered.
     */
    boolean runIfDue() throws IOException {
        try {
            if (isDue()) {
                run();
            }
            return true;
        } catch (IOException e) {
            if (unfinished) {
                throw e;
            }
            return false;
        }
    }

    /** Returns once the central server has every event that it had acknowledged, apart from those counted as lost. */
    void run() throws IOException {
        lastCheckMs = clockMs.getAsLong();
        for (Pass pass = new Pass(); pass.isNeeded(); pass = new Pass()) {
            unfinished = true;
            pass.run();
        }
        unfinished = false;
        awaitedGap = "";
        log.expire(DeliveredLog.KEEP_SENDER_MS); // only now, so that a long outage deletes nothing
        if (resent > 0) {
            warnings.accept("The central server had lost " + resent + " events. The outbox has sent them again");
            resent = 0;
        }
    }

    long lost() {
        return lost.get();
    }

    /** One comparison, and one reading of the log. It ends early if a central cursor changes meanwhile. */
    private final class Pass {
        private final Map<String, Cursor> stored;
        private final Map<String, Cursor> known;
        private @Nullable DeliveredBatch unsent;
        private boolean outdated;

        Pass() throws IOException {
            Map<String, Cursor> before = log.cursors();
            stored = before.isEmpty() ? Map.of() : new HashMap<>(target.read(before));
            known = log.cursors();
            counted.keySet().retainAll(known.keySet());
        }

        boolean isNeeded() {
            return known.entrySet().stream().anyMatch(sender -> lacks(sender.getKey(), sender.getValue()));
        }

        private boolean lacks(String sender, Cursor cursor) {
            return !outdated && known.containsKey(sender) && storedOf(sender).count() < cursor.count();
        }

        private Cursor storedOf(String sender) {
            return Objects.requireNonNull(stored.get(sender));
        }

        void run() throws IOException {
            log.read(this::add);
            flush();
            for (Map.Entry<String, Cursor> sender : known.entrySet()) {
                send(DeliveredBatch.empty(sender.getKey(), sender.getValue()));
            }
        }

        private void add(DeliveredBatch batch) throws IOException {
            if (unsent != null && unsent.canJoin(batch)) {
                unsent = unsent.join(batch);
            } else if (lacks(batch.sender(), batch.end())) {
                flush();
                unsent = batch;
            }
        }

        private void flush() throws IOException {
            if (unsent != null) {
                send(unsent);
                unsent = null;
            }
        }

        private void send(DeliveredBatch batch) throws IOException {
            if (!lacks(batch.sender(), batch.end())) {
                return;
            }
            Cursor cursor = storedOf(batch.sender());
            DeliveredBatch missing = batch.after(cursor.count());
            Gap gap = new Gap(cursor.count(), missing.from());
            if (gap.to() > gap.from()) {
                awaitOtherMachines(batch.sender(), gap);
            }
            outdated = !target.resend(cursor, missing);
            if (!outdated) {
                stored.put(batch.sender(), batch.end());
                resent += missing.events().size();
                count(batch.sender(), gap);
            }
        }
    }

    private void awaitOtherMachines(String sender, Gap gap) throws RejectedException {
        if (!awaitedGap.equals(sender + gap)) {
            awaitedGap = sender + gap;
            awaitedSinceMs = clockMs.getAsLong();
        }
        if (clockMs.getAsLong() - awaitedSinceMs < gapWaitMs) {
            throw new RejectedException("it has lost earlier events, which only another machine can send again");
        }
    }

    private void count(String sender, Gap gap) {
        if (gap.to() <= gap.from()) {
            return;
        }
        Gap earlier = counted.getOrDefault(sender, new Gap(0, 0));
        long events = gap.to() - gap.from() - gap.overlap(earlier);
        counted.put(
                sender,
                gap.overlap(earlier) == 0
                        ? gap
                        : new Gap(Math.min(gap.from(), earlier.from()), Math.max(gap.to(), earlier.to())));
        if (events > 0) {
            lost.addAndGet(events);
            warnings.accept("The central server has lost at least " + events + " events that it had acknowledged, or"
                    + " their record was deleted. The outbox no longer has them. It keeps delivered events for two"
                    + " hours, within outboxLimit(..) and while the disk has space");
        }
    }
}
