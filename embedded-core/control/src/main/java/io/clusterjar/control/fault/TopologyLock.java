package io.clusterjar.control.fault;

import io.clusterjar.Await;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Serialises the requests that move slots or change the set of nodes, because migrations are not thread-safe. Faults
 * and queries do not take this lock, so they can hit a migration that is in progress.
 */
public final class TopologyLock implements SessionState {
    private static final Duration MAX_WAIT = Await.DEFAULT_DEADLINE;

    private final ReentrantLock lock = new ReentrantLock(true);

    private TopologyLock() {}

    /** Runs an operation once the earlier ones have ended, or throws a 409 error after {@link #MAX_WAIT}. */
    public static <T> T call(Session session, Supplier<T> operation) {
        ReentrantLock lock = session.state(TopologyLock.class, _ -> new TopologyLock()).lock;
        try {
            if (!lock.tryLock(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw ApiException.conflict(
                        "Another change of the topology is still running after " + Durations.cli(MAX_WAIT));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for another change of the topology", e);
        }
        try {
            return operation.get();
        } finally {
            lock.unlock();
        }
    }
}
