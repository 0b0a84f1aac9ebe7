package io.clusterjar.agent.internal.process;

/** A platform thread in place of a virtual one, because the JDK's carrier threads are shared by the whole JVM. */
public final class SimVirtualThread extends Thread {
    @SuppressWarnings("ThreadPriorityCheck") // A virtual thread does not inherit its priority.
    public SimVirtualThread(Runnable body, String name, boolean inheritsLocals) {
        super(JdkThreads.virtualThreadGroup(), body, name, 0, inheritsLocals);
        setDaemon(true);
        setPriority(NORM_PRIORITY);
    }
}
