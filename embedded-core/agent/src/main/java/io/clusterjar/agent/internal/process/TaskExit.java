package io.clusterjar.agent.internal.process;

import io.clusterjar.runtime.simthread.SimThread;

/** Ends the task of the calling thread. Any thread may call these methods. */
public final class TaskExit {
    private TaskExit() {}

    static void runToEnd(SimThread.Body body) {
        Task task = Task.running();
        try {
            body.run();
        } catch (Throwable e) {
            if (task != null) {
                task.failWith(e);
            }
        } finally {
            exit();
        }
    }

    /** Ends the task, if there is one, and passes control on. */
    public static void exit() {
        Task ending = Task.current();
        if (ending != null) {
            try {
                JdkThreads.leaveContainer();
            } catch (RuntimeException | Error e) {
                ending.failWith(e);
            }
        }
        Task task = Task.leave();
        if (task != null) {
            Scheduler scheduler = task.process().scheduler();
            task.end();
            scheduler.handoff().passTo(scheduler.next());
            return;
        }
        task = Task.of(Thread.currentThread());
        if (task != null && task.isAbandoned()) {
            TaskLookup.remove(task);
            TaskLookup.addSuspects(-1);
        }
    }

    /** Throws {@link KilledError} if the watchdog took control from the calling thread. */
    public static void throwIfAbandoned() {
        Task task = Task.of(Thread.currentThread());
        if (task != null && task.isAbandoned()) {
            throw new KilledError();
        }
    }
}
