package io.clusterjar.agent.internal.process;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Operations on real threads. */
final class JdkThreads {
    private JdkThreads() {}

    static void start(Thread thread) {
        thread.start();
    }

    static boolean isAlive(Thread thread) {
        return thread.isAlive();
    }

    /** Parks the calling thread. Zero means no timeout. */
    static void park(long timeoutNs) {
        LockSupport.parkNanos(timeoutNs == 0 ? Long.MAX_VALUE : timeoutNs);
    }

    static void unpark(Thread thread) {
        LockSupport.unpark(thread);
    }

    static void interrupt(Thread thread) {
        thread.interrupt();
    }

    static void setInterrupted(Thread thread) {
        thread.interrupt();
    }

    static @Nullable Thread owner(@Nullable Object blocker) {
        return null;
    }
}
