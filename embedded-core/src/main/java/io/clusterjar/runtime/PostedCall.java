package io.clusterjar.runtime;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A call posted to a node's loop, and its result. Completing it allocates nothing, so the caller is always released.
 */
final class PostedCall<T extends @Nullable Object> implements Runnable {
    private final NodeHost host;
    private final Callable<T> question;
    private @Nullable T answer;
    private @Nullable Throwable failure;
    private boolean done;

    PostedCall(NodeHost host, Callable<T> question) {
        this.host = host;
        this.question = question;
    }

    @Override
    public void run() {
        try {
            host.touch();
            done(question.call(), null);
        } catch (Exception | Error e) {
            done(null, e);
        }
    }

    /** Fails the call because the runtime has closed. */
    void abandon() {
        done(null, new WorldClosedException("The deployment is closed"));
    }

    private synchronized void done(@Nullable T found, @Nullable Throwable thrown) {
        if (!done) {
            done = true;
            answer = found;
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
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        Calls.rethrow(failure);
        return answer;
    }
}
