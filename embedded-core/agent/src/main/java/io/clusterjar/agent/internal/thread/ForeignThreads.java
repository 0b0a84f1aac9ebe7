package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.process.Stacks;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.runtime.simthread.SimThreadStuckException;

/** Fails a run that depends on a thread outside the simulation, whose timing the seed does not control. */
final class ForeignThreads {
    static final String ADVICE = ", which is outside the simulation. Start that thread from the application and not"
            + " from an enum constant. If a library's static initializer starts it, add the library's package to the"
            + " attribute packages, or replace its component with a fake";

    private ForeignThreads() {}

    /** Fails the run of a task on which the calling foreign thread has acted. */
    static void report(Task target, String verb) {
        Thread foreign = Thread.currentThread();
        String message = Stacks.describe(target, "was " + verb + " by thread " + foreign.getName() + ADVICE)
                + "\nThread " + foreign.getName() + Stacks.of(foreign);
        target.process().scheduler().runtime().threads().reportForeignFailure(new SimThreadStuckException(message));
    }

    /** Checks an unpark by the calling foreign thread. It may pass on a lock that the whole JVM shares. */
    static void checkUnpark(Task target) {
        boolean releasesLock = hasFrame(Thread.currentThread(), "java.util.concurrent.locks.Reentrant", "unlock");
        boolean harmless = releasesLock
                ? target.permit().expectsForeignUnpark() || !target.permit().isAwaited()
                : target.permit().expectsForeignUnpark() && !target.permit().isAwaited();
        if (!harmless) {
            report(target, "woken");
        }
    }

    /**
     * Checks a task that wakes a foreign thread. Only work for an executor fails the run, because build tools forward
     * {@code System.out} through a thread of their own.
     */
    static void checkWakeUp(Task caller, Thread foreign) {
        Task task = Task.leave();
        try {
            if (hasFrame(foreign, "java.util.concurrent.ThreadPoolExecutor", "getTask")
                    || hasFrame(foreign, "java.util.concurrent.ForkJoinPool", "awaitWork")) {
                // The caller is inside a lock of the foreign executor, so it unwinds only when it next blocks.
                caller.failLater("passed work to thread " + foreign.getName() + ADVICE, SimThreadStuckException::new);
            }
        } finally {
            Task.reenter(task);
        }
    }

    private static boolean hasFrame(Thread thread, String classPrefix, String method) {
        for (StackTraceElement frame : thread.getStackTrace()) {
            if (frame.getClassName().startsWith(classPrefix)
                    && frame.getMethodName().equals(method)) {
                return true;
            }
        }
        return false;
    }
}
