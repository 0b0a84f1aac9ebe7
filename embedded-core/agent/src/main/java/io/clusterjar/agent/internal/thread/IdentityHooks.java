package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.boot.JdkAccess;
import io.clusterjar.agent.internal.process.SimVirtualThread;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.process.ThreadIds;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** Numbers threads, timers and pools per process. As in real JVMs, different instances use the same thread IDs. */
public final class IdentityHooks {

    private static final Object POOL_COUNTER = poolCounter();

    private IdentityHooks() {}

    /** The counters of one process. */
    private static final class Counters {
        int threads;
        int timers;
        int pools;
        int forkJoinPools;

        static Counters of(Task task) {
            return task.process().attachment(Counters.class, _ -> new Counters());
        }

        static Counters current() {
            return of(Objects.requireNonNull(Task.current()));
        }
    }

    private static Object poolCounter() {
        try {
            Class<?> factory = Class.forName("java.util.concurrent.Executors$DefaultThreadFactory");
            return JdkAccess.lookupIn(factory)
                    .findStaticVarHandle(factory, "poolNumber", AtomicInteger.class)
                    .get();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot access the JDK's default thread factory", e);
        }
    }

    public static boolean isSimulated() {
        return Task.current() != null;
    }

    public static long threadId(Thread thread) {
        Task caller = Task.running();
        return caller == null ? thread.threadId() : ThreadIds.simulated(caller, thread);
    }

    /** Replaces {@code Thread.toString}, which has the real ID. */
    public static String describe(Thread thread) {
        String name = thread.getName();
        if (thread instanceof SimVirtualThread) {
            return "VirtualThread[#" + threadId(thread) + (name.isEmpty() ? "" : "," + name) + "]/"
                    + thread.getState().name().toLowerCase(Locale.ROOT);
        }
        ThreadGroup group = thread.getThreadGroup();
        return "Thread[#" + threadId(thread) + "," + name + "," + thread.getPriority() + ","
                + (group == null ? "" : group.getName()) + "]";
    }

    public static int nextForkJoinNumber() {
        return Counters.current().forkJoinPools++;
    }

    public static int nextThreadNumber() {
        return Counters.current().threads++;
    }

    public static int nextTimerNumber() {
        return Counters.current().timers++;
    }

    public static int nextFactoryNumber(AtomicInteger counter) {
        return counter == POOL_COUNTER && isSimulated() ? ++Counters.current().pools : counter.getAndIncrement();
    }
}
