package io.clusterjar.agent.internal.process;

import java.util.IdentityHashMap;

/** The deterministic thread IDs of one process. Used by the task that has control. */
public final class ThreadIds {
    /** IDs of threads that are not started tasks begin here, so that they differ from the ordinals of tasks. */
    private static final long FIRST_RESERVED_ID = 1_000_000_000;

    private final IdentityHashMap<Thread, Long> reservedIds = new IdentityHashMap<>();

    private ThreadIds() {}

    private static ThreadIds of(Task task) {
        return task.process().attachment(ThreadIds.class, _ -> new ThreadIds());
    }

    /** Returns the ID that the application reads. */
    public static long simulated(Task caller, Thread thread) {
        Task target = caller.thread() == thread ? caller : Task.of(thread);
        IdentityHashMap<Thread, Long> reserved = of(target == null ? caller : target).reservedIds;
        Long id = reserved.isEmpty() ? null : reserved.get(thread);
        if (id == null && target != null) {
            return target.ordinal();
        }
        if (id == null) {
            id = FIRST_RESERVED_ID + reserved.size();
            reserved.put(thread, id);
        }
        return id;
    }

    /** Returns the JVM's ID for a simulated one. Keeps an unknown ID, which can come from a thread dump. */
    public static long real(Task caller, long id) {
        for (Task task : caller.process().tasks()) {
            if (simulated(caller, task.thread()) == id) {
                return JdkThreads.id(task.thread());
            }
        }
        return id;
    }
}
