package io.clusterjar.control.export;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.SessionState;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Delays changes while the clock is being advanced, so that the action log has the order in which they took effect. An
 * advance does not wait for other kinds of requests, because they may need it to complete. Thread-safe.
 */
final class AdvanceGate implements SessionState {
    /** The real time for which a request waits for a running advance. */
    static final Duration MAX_DELAY = Duration.ofSeconds(15);

    private final ReentrantLock advancing = new ReentrantLock(true);
    private final Duration maxDelay;

    AdvanceGate(Duration maxDelay) {
        this.maxDelay = maxDelay;
    }

    /** Runs an advance after the earlier ones. */
    <T> T advance(Supplier<T> request) {
        acquire();
        try {
            return request.get();
        } finally {
            advancing.unlock();
        }
    }

    /** Runs any other request after the earlier advances. */
    <T> T change(Supplier<T> request) {
        acquire();
        advancing.unlock();
        return request.get();
    }

    private void acquire() {
        try {
            if (!advancing.tryLock(maxDelay.toNanos(), TimeUnit.NANOSECONDS)) {
                throw ApiException.conflict("The clock is still being advanced after " + Durations.cli(maxDelay)
                        + ". Retry when that request has ended");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ApiException.conflict("The request was interrupted while the clock was being advanced");
        }
    }
}
