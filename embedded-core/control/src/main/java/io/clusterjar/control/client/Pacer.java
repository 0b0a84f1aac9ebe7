package io.clusterjar.control.client;

import io.clusterjar.control.session.ApiException;
import java.time.Duration;

/**
 * Keeps an advance in step with the thread of a continuous writer. After each step of the clock, the advance waits
 * until the writer confirms that it can do nothing more at that time. Thread-safe.
 */
final class Pacer {
    private long step;
    private long confirmed;
    private boolean stopped;

    /** Announces a step of the clock, and waits until the writer has confirmed it or is stopped. */
    synchronized void awaitWriter() {
        long announced = ++step;
        notifyAll();
        try {
            while (confirmed < announced && !stopped) {
                wait();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ApiException.conflict("The request was interrupted while the clock was being advanced");
        }
    }

    /** Waits in the writer's thread for an unconfirmed step. It can return early, and an interrupt stops the writer. */
    @SuppressWarnings("WaitNotInLoop") // the writer's loop calls it again
    synchronized void awaitStep(Duration atMost) {
        try {
            if (!isAwaited() && !stopped) {
                wait(atMost.toMillis());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            stop();
        }
    }

    /** Returns the number of the latest step. */
    synchronized long step() {
        return step;
    }

    /** Returns true if an advance waits for the writer. */
    synchronized boolean isAwaited() {
        return confirmed < step;
    }

    /** Lets the advance continue after the steps up to this number. */
    synchronized void confirm(long number) {
        confirmed = Math.max(confirmed, number);
        notifyAll();
    }

    synchronized void stop() {
        stopped = true;
        notifyAll();
    }

    synchronized boolean isStopped() {
        return stopped;
    }
}
