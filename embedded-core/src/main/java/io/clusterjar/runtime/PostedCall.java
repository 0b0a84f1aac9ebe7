package io.clusterjar.runtime;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A question on its way to a loop, and whoever waits for the answer. Giving it needs no memory, so that nobody waits in
 * vain.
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

    /** Nobody will answer it any more. */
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

    /** Waits for the answer; what the question threw, this throws. */
    @SuppressWarnings("NullAway") // Without a failure the answer is what the question gave.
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
