package io.clusterjar.agent.internal.process;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the task of a real thread. Thread-safe. It uses no thread-local, because the JDK clears those of some pool
 * threads, and no lock or clock, because hooks in those classes call it.
 */
final class TaskLookup {
    /** By real thread ID. */
    private static final Map<Long, Task> TASKS = new ConcurrentHashMap<>();

    /** One element per run in progress. Copied on write. */
    private static volatile Handoff[] runs = new Handoff[0];

    /** The number of slow dispatches and abandoned threads in this JVM. */
    private static volatile int suspects;

    private TaskLookup() {}

    static boolean hasSuspects() {
        return suspects > 0;
    }

    static synchronized void addSuspects(int count) {
        suspects += count;
    }

    static boolean isActive() {
        return runs.length > 0;
    }

    /** Returns the task of the calling thread if it has control. */
    static @Nullable Task running() {
        for (Handoff run : runs) {
            Task task = run.running();
            if (task != null && task.thread() == Thread.currentThread()) {
                return task;
            }
        }
        return null;
    }

    static @Nullable Task of(Thread thread) {
        return TASKS.isEmpty() ? null : TASKS.get(JdkThreads.id(thread));
    }

    static Iterable<Task> all() {
        return TASKS.values();
    }

    static void add(Task task) {
        TASKS.put(JdkThreads.id(task.thread()), task);
    }

    static void remove(Task task) {
        TASKS.remove(JdkThreads.id(task.thread()));
    }

    static synchronized void add(Handoff run) {
        Handoff[] more = Arrays.copyOf(runs, runs.length + 1);
        more[runs.length] = run;
        runs = more;
    }

    static synchronized void remove(Handoff run) {
        runs = Arrays.stream(runs).filter(other -> other != run).toArray(Handoff[]::new);
    }
}
