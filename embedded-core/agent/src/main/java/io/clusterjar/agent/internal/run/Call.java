package io.clusterjar.agent.internal.run;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.agent.InstanceDownException;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.internal.simulation.app.RequestCoverage;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A task that runs on a new thread of an instance, and its outcome. Used only by the thread that has control. */
final class Call<T extends @Nullable Object> {
    /** Numbers the threads of one process, so that a report can tell concurrent tasks apart. */
    private static final class Numbers {
        int last;
    }

    private final SimProcess process;
    private final RequestCoverage coverage;
    private boolean ended;
    private @Nullable T result;
    private @Nullable Throwable failure;

    Call(SimProcess process, Callable<T> task) {
        this.process = process;
        this.coverage = AppWorkload.instancesOf(process.scheduler().run()).coverage();
        coverage.onRequestStarted(process.name());
        process.start("call-" + ++process.attachment(Numbers.class, _ -> new Numbers()).last, () -> run(task));
    }

    private void run(Callable<T> task) {
        try {
            result = task.call();
        } catch (Exception | Error e) {
            if (!process.isAlive()) {
                return; // The kill has unwound the task.
            }
            failure = e;
        }
        ended = process.isAlive();
    }

    /** Blocks until the task has ended or its instance has been killed. */
    void await(ApplicationRun application) {
        try {
            application.await(this::isDone);
        } finally {
            coverage.onRequestEnded(process.name());
        }
    }

    private boolean isDone() {
        return ended || !process.isAlive();
    }

    /** Returns the result of a call that is done, or throws its failure. */
    @SuppressWarnings("NullAway") // The result is null only if the task returned null.
    T get() {
        Throwable thrown = failure();
        if (thrown instanceof Error error) {
            throw error;
        }
        if (thrown != null) {
            throw unchecked(thrown);
        }
        return result;
    }

    /** Completes a future with the outcome of a call that is done. Rethrows an error, so that it fails the run. */
    void complete(CompletableFuture<T> future) {
        Throwable thrown = failure();
        if (thrown == null) {
            future.complete(result);
        } else {
            future.completeExceptionally(thrown);
        }
        if (thrown instanceof Error error) {
            throw error;
        }
    }

    private @Nullable Throwable failure() {
        return ended ? failure : new InstanceDownException(process.name() + " was killed during the call");
    }

    static RuntimeException unchecked(Throwable thrown) {
        return thrown instanceof RuntimeException unchecked ? unchecked : new CompletionException(thrown);
    }
}
