package io.clusterjar.cli.support;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Turns Ctrl-C and SIGTERM into an orderly stop. When the JVM shuts down, the guard counts down a latch and delays the
 * exit until it is closed. Open it before the resources that it protects, so that it is closed after them.
 */
public final class ShutdownGuard implements AutoCloseable {
    /** The longest time for which a command's clean-up can delay the exit. */
    private static final int MAX_CLEANUP_SECONDS = 30;

    private final CountDownLatch stop;
    private final Runnable onSignal;
    private final int limitSeconds;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook = new Thread(this::stopAndWait, "clusterjar-shutdown");
    private volatile boolean signalled;

    private ShutdownGuard(CountDownLatch stop, Runnable onSignal, int limitSeconds) {
        this.onSignal = onSignal;
        this.limitSeconds = limitSeconds;
        this.stop = stop;
    }

    /** Installs a guard that counts down {@code stop} when the JVM shuts down. */
    public static ShutdownGuard install(CountDownLatch stop) {
        return install(stop, () -> {}, MAX_CLEANUP_SECONDS);
    }

    /** Installs a guard that also runs {@code onSignal}, and allows another time for the clean-up. */
    public static ShutdownGuard install(CountDownLatch stop, Runnable onSignal, int limitSeconds) {
        ShutdownGuard guard =
                new ShutdownGuard(requireNonNull(stop, "stop"), requireNonNull(onSignal, "onSignal"), limitSeconds);
        try {
            Runtime.getRuntime().addShutdownHook(guard.hook);
        } catch (IllegalStateException alreadyShuttingDown) {
            stop.countDown();
        }
        return guard;
    }

    /** Blocks until the command must stop. An interrupt of the thread also ends the wait. */
    public void awaitStop() {
        try {
            stop.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Like {@link #awaitStop()}, but returns false if the command can continue after this time. */
    public boolean awaitStop(Duration limit) {
        try {
            return stop.await(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Returns true if the JVM is shutting down, as after Ctrl-C or SIGTERM. */
    public boolean isSignalled() {
        return signalled;
    }

    private void stopAndWait() {
        signalled = true;
        onSignal.run();
        stop.countDown();
        try {
            if (!closed.await(limitSeconds, TimeUnit.SECONDS)) {
                System.err.println(
                        "clusterjar: exiting, although the clean-up did not finish in " + limitSeconds + "s");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets the JVM exit. */
    @Override
    public void close() {
        closed.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException alreadyShuttingDown) {
            // The hook is running and has just been released.
            return;
        }
    }
}
