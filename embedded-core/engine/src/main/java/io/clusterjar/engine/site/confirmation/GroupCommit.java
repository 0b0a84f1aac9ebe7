package io.clusterjar.engine.site.confirmation;

import io.clusterjar.engine.port.time.Timers;
import java.util.function.LongSupplier;

/**
 * Delays a round until the clients of the previous one have sent their next commands. Busy clients otherwise split into
 * two groups that take turns, so that each write waits for two fsyncs. If the clients do not return in time, the next
 * rounds are not delayed. Confined to the node's thread.
 */
final class GroupCommit {
    private static final long MAX_DELAY_MS = 1;
    private static final long MAX_DELAY_NS = MAX_DELAY_MS * 1_000_000;

    /** The fsync of this much data takes so long that the other clients should send theirs meanwhile. */
    private static final long FULL_GROUP_BYTES = 48 * 1024;

    /** Each delay in vain doubles the number of rounds without one, up to this number. */
    private static final int MAX_SKIPPED_ROUNDS = 256;

    private final LongSupplier clockNs;
    private final Timers timers;
    private int expectedClients;
    private long endNs;
    private boolean delayed;
    private boolean hasTimer;
    private int backoff;
    private int skippedRounds;

    GroupCommit(LongSupplier clockNs, Timers timers) {
        this.clockNs = clockNs;
        this.timers = timers;
    }

    /** Begins to wait for as many clients as were waiting when a round with writes completed. */
    void onRoundCompleted(int clients) {
        expectedClients = skippedRounds > 0 ? 0 : clients;
        skippedRounds = Math.max(0, skippedRounds - 1);
        endNs = clockNs.getAsLong() + MAX_DELAY_NS;
    }

    /** Returns true if the next round should wait for further clients. An iteration then follows within the delay. */
    boolean delays(int waitingClients, long writtenBytes) {
        boolean isComplete = waitingClients >= expectedClients || writtenBytes >= FULL_GROUP_BYTES;
        if (!isComplete && clockNs.getAsLong() < endNs) {
            delayed = true;
            if (!hasTimer) { // it is not cancelled, because each new timer can cost a wake-up of the loop
                hasTimer = true;
                timers.after(MAX_DELAY_MS, () -> hasTimer = false);
            }
            return true;
        }
        if (delayed) {
            backoff = isComplete ? backoff / 2 : Math.min(MAX_SKIPPED_ROUNDS, 2 * backoff + 1);
            skippedRounds = isComplete ? 0 : backoff - 1;
        }
        delayed = false;
        expectedClients = 0;
        return false;
    }

    boolean isDelaying() {
        return delayed;
    }
}
