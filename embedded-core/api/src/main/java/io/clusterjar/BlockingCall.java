package io.clusterjar;

import io.clusterjar.internal.deployment.Waiter;
import io.clusterjar.runtime.BackgroundCall;
import org.jspecify.annotations.Nullable;

/**
 * A call that {@link Await#inBackground} has started. Thread-safe.
 *
 * @param <T> the type of the result
 * @since 0.1.0
 */
public final class BlockingCall<T extends @Nullable Object> {
    private final BackgroundCall<T> call;
    private final Waiter waiter;

    BlockingCall(BackgroundCall<T> call, Waiter waiter) {
        this.call = call;
        this.waiter = waiter;
    }

    /** Returns whether the call has returned, thrown or been cancelled. */
    public boolean isDone() {
        return call.isDone();
    }

    /**
     * Waits for the call and returns its result. If the call threw, this method throws the same exception, even a
     * checked one. If the call was started with {@link Await#fastForward()}, the clock advances until the call ends.
     *
     * @throws AwaitTimeoutException on timeout; the call is then interrupted, and the cause has its stack
     * @throws java.util.concurrent.CancellationException if the deployment was reset or closed during the call
     */
    public T result() {
        return waiter.resultOf(call);
    }
}
