package io.clusterjar.runtime;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A call posted to a node's loop, and its result. Completing it allocates nothing, so the caller is always released.
 */
final class PostedCall<T extends @Nullable Object> implements Runnable {
    private final NodeHost host;
    private final Callable<T> action;
    private @Nullable T result;
    private @Nullable Throwable failure;
    private boolean done;

    PostedCall(NodeHost host, Callable<T> action) {
        this.host = host;
        this.action = action;
    }

    @Override
    public void run() {
        try {
            host.markDirty();
            T value = action.call();
            host.loop().flushAndReplicate(); // the caller's next request may go to a replica
            complete(value, null);
        } catch (Exception | Error e) {
            complete(null, e);
        }
    }

    /** Fails the call because the runtime has closed. */
    void abandon() {
        complete(null, new RuntimeClosedException("The deployment is closed"));
    }

    private synchronized void complete(@Nullable T value, @Nullable Throwable thrown) {
        if (!done) {
            done = true;
            result = value;
            failure = thrown;
            notifyAll();
        }
    }

    /** Waits for the result, and rethrows the call's failure. */
    @SuppressWarnings("NullAway") // without a failure, the result is the call's return value
    synchronized T await() {
        boolean interrupted = false;
        while (!done) {
            try {
                wait();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        Callables.rethrow(failure);
        return result;
    }
}
