package io.clusterjar.runtime;

/** Waits without reacting to interrupts, and restores the interrupt flag afterwards. */
public final class Uninterruptibly {
    private Uninterruptibly() {}

    /** A blocking operation that can be retried. */
    public interface Wait {
        void run() throws InterruptedException;
    }

    public static void await(Wait wait) {
        boolean interrupted = false;
        while (true) {
            try {
                wait.run();
                break;
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until {@code thread} has ended. */
    public static void join(Thread thread) {
        await(new Wait() {
            @Override
            public void run() throws InterruptedException {
                thread.join();
            }
        });
    }
}
