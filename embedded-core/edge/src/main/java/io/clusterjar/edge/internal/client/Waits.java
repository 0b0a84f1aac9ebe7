package io.clusterjar.edge.internal.client;

import io.clusterjar.runtime.NodeRuntime;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The clock of the client's time limits: real time, or virtual time in a simulation. Thread-safe. */
final class Waits {
    private final NodeRuntime runtime;
    private final boolean realTime;

    Waits(NodeRuntime runtime) {
        this.runtime = runtime;
        this.realTime = runtime.followsRealTime();
    }

    long nowNs() {
        return realTime ? System.nanoTime() : runtime.time().nowNs();
    }

    /** Takes a permit, or returns false after {@code limitNs}. Throws if the caller has stopped the nodes. */
    boolean acquire(Semaphore permits, long limitNs) throws InterruptedException {
        if (permits.tryAcquire()) {
            return true;
        }
        if (limitNs <= 0) {
            return false;
        }
        return realTime && runtime.canBlock()
                ? permits.tryAcquire(limitNs, TimeUnit.NANOSECONDS)
                : runtime.await(() -> permits.availablePermits() > 0, Duration.ofNanos(limitNs), Duration.ZERO)
                        && permits.tryAcquire();
    }

    void sleep(long durationNs) throws InterruptedException {
        if (realTime) {
            TimeUnit.NANOSECONDS.sleep(durationNs);
        } else {
            runtime.await(() -> false, Duration.ofNanos(durationNs), Duration.ZERO);
        }
    }
}
