package io.clusterjar.frameworks.recovery;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Waits in real time for a client library, which reports no event for the states that a recovery needs. */
public final class Polling {
    private static final long INTERVAL_MS = 5;

    private Polling() {}

    /** Waits until the condition holds, and throws when {@link ClientRecovery} interrupts the thread. */
    public static void until(String description, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            try {
                Thread.sleep(INTERVAL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Timed out waiting until " + description, e);
            }
        }
    }

    /** Like {@link #until}, for a future. */
    static <T> T resultOf(String description, Future<T> future) {
        return resultOf(description, future, Duration.ofMillis(Long.MAX_VALUE));
    }

    /** Also throws after {@code limit}, for a thread that nothing interrupts. */
    static <T> T resultOf(String description, Future<T> future, Duration limit) {
        try {
            return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException("Timed out waiting until " + description, e);
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Timed out waiting until " + description, e);
        }
    }

    /** Like {@link #until}, but returns false after {@code limit}. */
    public static boolean atMost(Duration limit, String description, BooleanSupplier condition) {
        long startNs = System.nanoTime();
        until(description, () -> condition.getAsBoolean() || System.nanoTime() - startNs > limit.toNanos());
        return condition.getAsBoolean();
    }
}
