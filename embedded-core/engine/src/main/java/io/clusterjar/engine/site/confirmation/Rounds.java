package io.clusterjar.engine.site.confirmation;

import io.clusterjar.engine.site.rules.Quorum;
import io.clusterjar.engine.util.Fifo;
import java.util.function.LongSupplier;

/**
 * The numbered rounds in which a master asks its replicas for acknowledgements. A command belongs to the first round
 * that starts after it has run. A round is complete when the earlier writes are confirmed, and a majority has
 * acknowledged a byte that was appended after its start. It then also completes all earlier rounds. Confined to the
 * node's thread.
 */
final class Rounds {
    /** Beyond this number of incomplete rounds, a new one replaces the last. */
    static final int MAX_RUNNING = 16;

    /** A round is overdue after this time, and the time for its writes on a slow link. */
    private static final long MIN_OVERDUE_MS = 100;

    private static final long MAX_OVERDUE_MS = 1000;
    private static final long SLOW_BYTES_PER_MS = 500;

    private record Round(long number, long writeOffset, long freshOffset, long writtenBytes) {}

    private final Quorum quorum;
    private final LongSupplier clockMs;
    private final Fifo<Round> running = new Fifo<>();
    private long next = 1;
    private long completed;
    private long writtenBytes;
    private long confirmedBytes;
    /** The start of the first round that is running, or the end of the previous one if that is later. */
    private long progressMs;

    private boolean stalled;

    Rounds(Quorum quorum, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.quorum = quorum;
    }

    /** Returns the number of the next round to start. */
    long next() {
        return next;
    }

    /** Returns the number of the last complete round, or 0. */
    long completed() {
        return completed;
    }

    /** Counts a write. The offset does not count bytes on a node without replicas. */
    void onWrite(long lengthBytes) {
        writtenBytes += lengthBytes;
    }

    /** Returns the size of the writes that no complete round covers. */
    long unconfirmedBytes() {
        return writtenBytes - confirmedBytes;
    }

    boolean isRunning() {
        return !running.isEmpty();
    }

    /** Returns the time for which rounds have been running without one completing, or 0. */
    long waitedMs() {
        return isRunning() ? clockMs.getAsLong() - progressMs : 0;
    }

    /** Returns true from when a round is overdue, or {@link #stall} is called, until a round is complete. */
    boolean isStalled() {
        return stalled
                || waitedMs() >= Math.min(MAX_OVERDUE_MS, MIN_OVERDUE_MS + unconfirmedBytes() / SLOW_BYTES_PER_MS);
    }

    void stall() {
        stalled = true;
    }

    /**
     * Starts a round, and returns its number.
     *
     * @param writeOffset the end of the last write
     * @param streamOffset the end of the stream
     */
    long start(long writeOffset, long streamOffset) {
        if (!isRunning()) {
            progressMs = clockMs.getAsLong();
        } else if (running.size() == MAX_RUNNING) {
            running.removeLast();
        }
        running.add(new Round(next, writeOffset, streamOffset + 1, writtenBytes));
        return next++;
    }

    /** Returns true if a further round is now complete. */
    boolean advance() {
        long before = completed;
        while (isRunning() && isComplete(running.get(0))) {
            Round round = running.remove();
            completed = round.number();
            confirmedBytes = round.writtenBytes();
            progressMs = clockMs.getAsLong();
            stalled = false;
        }
        return completed > before;
    }

    private boolean isComplete(Round round) {
        return quorum.isConfirmed(round.writeOffset()) && quorum.isAcknowledged(round.freshOffset());
    }

    /** Forgets the rounds and the writes of a term that has ended. */
    void reset() {
        running.clear();
        confirmedBytes = writtenBytes;
        stalled = false;
    }

    /** Forgets the rounds for which no client waits. */
    void cancel() {
        stalled = isStalled();
        running.clear();
    }
}
