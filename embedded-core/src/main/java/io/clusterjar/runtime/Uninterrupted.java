package io.clusterjar.runtime;

/** Waits without reacting to interrupts, and restores the interrupt flag afterwards. */
final class Uninterrupted {
    private Uninterrupted() {}

    /** A blocking operation that can be retried. */
    interface Wait {
        void begin() throws InterruptedException;
    }

    static void until(Wait wait) {
        boolean interrupted = false;
        while (true) {
            try {
                wait.begin();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
