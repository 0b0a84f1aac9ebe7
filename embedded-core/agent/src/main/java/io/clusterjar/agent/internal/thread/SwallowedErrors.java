package io.clusterjar.agent.internal.thread;

import io.clusterjar.access.simulation.RunEvidence;
import io.clusterjar.agent.internal.process.KilledError;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SanityCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RunnableScheduledFuture;
import org.jspecify.annotations.Nullable;

/**
 * Hooks for {@link SanityCheck#ERRORS}. A future keeps the {@link Error} of its task, such as a failed assertion. The run
 * fails if nothing has retrieved that by its end. An object of this class holds those errors of one run.
 */
public final class SwallowedErrors {
    private static final int MAX_PENDING = 100;

    private record Pending(Error error, String thread) {}

    private final List<Pending> pending = new ArrayList<>();

    private SwallowedErrors() {}

    static void register(Rules rules) {
        Class<?> hooks = SwallowedErrors.class;
        String task = "java/util/concurrent/FutureTask.";
        String forked = "java/util/concurrent/ForkJoinTask.";
        String future = "java/util/concurrent/CompletableFuture.";
        String throwable = "Ljava/lang/Throwable;";
        String object = "Ljava/lang/Object;";
        rules.onEntry(task + "setException(" + throwable + ")V", hooks, "onStored");
        rules.onEntry(task + "report(I)" + object, hooks, "onRead");
        rules.onEntry(task + "exceptionNow()" + throwable, hooks, "onRead");
        rules.onEntry(forked + "trySetException(" + throwable + ")V", hooks, "onStored");
        rules.onEntry(forked + "getException(Z)" + throwable, hooks, "onForkedRead");
        rules.onEntry(
                future + "encodeThrowable(" + throwable + ")Ljava/util/concurrent/CompletableFuture$AltResult;",
                hooks,
                "onEncoded");
        rules.onEntry(future + "exceptionNow()" + throwable, hooks, "onRead");
        for (String method : List.of("reportGet", "reportJoin")) {
            rules.onEntry(future + method + "(" + object + "Ljava/lang/String;)" + object, hooks, "onResultRead");
        }
        String stage = "Ljava/util/concurrent/CompletableFuture$Uni";
        String function = "(" + object + "Ljava/util/function/";
        rules.onEntry(future + "uniHandle" + function + "BiFunction;" + stage + "Handle;)Z", hooks, "onHandled");
        rules.onEntry(
                future + "uniWhenComplete" + function + "BiConsumer;" + stage + "WhenComplete;)Z", hooks, "onHandled");
        rules.onEntry(
                future + "uniExceptionally" + function + "Function;" + stage + "Exceptionally;)Z", hooks, "onHandled");
        rules.onEntry(
                        "org/springframework/aop/interceptor/SimpleAsyncUncaughtExceptionHandler.handleUncaughtException("
                                + throwable + "Ljava/lang/reflect/Method;[" + object + ")V",
                        hooks,
                        "onLogged")
                .optional();
    }

    private static SwallowedErrors of(Run run) {
        return run.shared(SwallowedErrors.class, SwallowedErrors::new);
    }

    private static boolean counts(Task task, @Nullable Throwable failure) {
        return failure instanceof Error
                && !(failure instanceof KilledError)
                && !task.isKilled()
                && !RunEvidence.of(task.process().scheduler().run()).isWaived(SanityCheck.ERRORS);
    }

    public static void onEncoded(Throwable failure) {
        onStored(null, failure);
    }

    public static void onStored(@Nullable Object future, Throwable failure) {
        Task task = Task.current();
        if (task == null) {
            return;
        }
        Task.leave();
        try {
            boolean isPeriodic = future instanceof RunnableScheduledFuture<?> scheduled && scheduled.isPeriodic();
            if (isPeriodic) {
                JobHooks.onThrown(failure);
            } else if (counts(task, failure)) {
                List<Pending> pending = of(task.process().scheduler().run()).pending;
                if (pending.size() < MAX_PENDING) {
                    pending.add(new Pending(
                            (Error) failure,
                            task.label() + " of " + task.process().name()));
                }
            }
        } finally {
            Task.reenter(task);
        }
    }

    /** Fails the run at once if a scheduler or an executor only logs an error, or ends a periodic task after it. */
    public static void onLogged(Object handler, Throwable failure) {
        Task task = Task.leave();
        try {
            if (task != null && counts(task, failure)) {
                Pending error = new Pending(
                        (Error) failure, task.label() + " of " + task.process().name());
                task.failWith(failureFor(error));
            }
        } finally {
            Task.reenter(task);
        }
    }

    public static void onRead(Object future) {
        if (Task.current() != null) {
            forget(JdkTasks.failureOf(future));
        }
    }

    public static void onForkedRead(ForkJoinTask<?> work) {
        if (Task.current() != null && work.isCompletedAbnormally()) {
            Task task = Task.leave();
            Throwable failure;
            try {
                failure = work.getException();
            } finally {
                Task.reenter(task);
            }
            forget(failure);
        }
    }

    public static void onResultRead(@Nullable Object result) {
        if (Task.current() != null) {
            forget(JdkTasks.failureIn(result));
        }
    }

    public static void onHandled(Object future, @Nullable Object result) {
        onResultRead(result);
    }

    /** Also forgets the causes, because futures wrap and copy their exceptions. */
    private static void forget(@Nullable Throwable failure) {
        Task task = failure == null ? null : Task.leave();
        if (task == null) {
            return;
        }
        try {
            JobHooks.onRetrieved(task.process().scheduler().run(), Objects.requireNonNull(failure));
            List<Pending> pending = of(task.process().scheduler().run()).pending;
            Throwable cause = failure;
            for (int depth = 0; cause != null && !pending.isEmpty() && depth < MAX_PENDING; depth++) {
                Throwable read = cause;
                pending.removeIf(each -> each.error().equals(read));
                cause = cause.getCause();
            }
        } finally {
            Task.reenter(task);
        }
    }

    /** Throws if an error of the run has not been retrieved. */
    public static void check(Run run) {
        List<Pending> pending = of(run).pending;
        if (!pending.isEmpty()) {
            throw failureFor(pending.getFirst());
        }
    }

    private static AssertionError failureFor(Pending swallowed) {
        AssertionError failure = new AssertionError(
                "An executor or a scheduler swallowed an error of thread " + swallowed.thread() + ": "
                        + swallowed.error() + "\nCorrect its cause, or retrieve it from the task's future. "
                        + RunEvidence.howToWaive(SanityCheck.ERRORS),
                swallowed.error());
        failure.setStackTrace(swallowed.error().getStackTrace());
        return failure;
    }
}
