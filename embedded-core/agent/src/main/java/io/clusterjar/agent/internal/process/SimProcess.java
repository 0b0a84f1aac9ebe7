package io.clusterjar.agent.internal.process;

import io.clusterjar.agent.internal.entropy.ObjectHeaders;
import io.clusterjar.runtime.simthread.SimThread;
import io.clusterjar.runtime.simthread.VirtualClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One incarnation of an application instance: its threads, clock, network endpoint and attachments. */
public final class SimProcess {
    /** Exceeds every real reading, because libraries subtract a start time that a static initializer has read. */
    private static final long NANO_TIME_ORIGIN = 1L << 60;

    /** An attachment that the process releases when it is killed. */
    public interface Resource {
        /** Called once, before the threads of the process unwind. */
        void onKill();
    }

    private final Scheduler scheduler;
    private final String name;
    private final int incarnation;
    private final VirtualClient client;
    private final List<Task> tasks = new ArrayList<>();
    /** Alternating types and values. Hooks in the JDK's hash maps look up attachments, so this is not a map. */
    private final List<Object> attachments = new ArrayList<>();

    private final List<Resource> resources = new ArrayList<>();
    private @Nullable ClassLoader contextClassLoader;
    private @Nullable Object statics;
    private long clockSkewNs;
    private int startedThreads;
    private boolean paused;
    private boolean alive = true;

    SimProcess(Scheduler scheduler, String name, int incarnation) {
        this.scheduler = scheduler;
        this.name = name;
        this.incarnation = incarnation;
        this.client = scheduler.runtime().client(name);
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public String name() {
        return name;
    }

    /** Returns 1 for the first process of this name, 2 after a restart, and so on. */
    public int incarnation() {
        return incarnation;
    }

    /** Returns the network endpoint, which all incarnations share. */
    public VirtualClient client() {
        return client;
    }

    /** Returns the attachment of this type, creating it on first use. Attachments remain readable after a kill. */
    public <T> T attachment(Class<T> type, Function<SimProcess, ? extends T> factory) {
        for (int i = 0; i < attachments.size(); i += 2) {
            if (attachments.get(i) == type) {
                return type.cast(attachments.get(i + 1));
            }
        }
        T created = factory.apply(this);
        attachments.add(type);
        attachments.add(created);
        if (created instanceof Resource resource) {
            resources.add(resource);
        }
        return created;
    }

    /** Returns the values of the static fields, which are read too often to be an attachment. */
    public @Nullable Object statics() {
        return statics;
    }

    public void setStatics(Object values) {
        statics = values;
    }

    // ---- threads

    /** Sets the context class loader of this process' threads, which replaces the system class loader. */
    public void setContextClassLoader(ClassLoader loader) {
        contextClassLoader = loader;
    }

    /** Starts a thread at the current instant. An exception from the body fails the run. A dead process runs nothing. */
    public Task start(String threadName, SimThread.Body body) {
        Task caller = Task.leave();
        try {
            Thread thread = new Thread(null, () -> TaskExit.runToEnd(body), threadName, 0, false);
            if (contextClassLoader != null) {
                thread.setContextClassLoader(contextClassLoader);
            }
            return adopt(thread);
        } finally {
            Task.reenter(caller);
        }
    }

    /** Makes an unstarted thread a thread of this process. It really starts when the scheduler first picks it. */
    public Task adopt(Thread thread) {
        if (contextClassLoader != null && ClassLoader.getSystemClassLoader().equals(thread.getContextClassLoader())) {
            thread.setContextClassLoader(contextClassLoader); // for example, a worker of a ForkJoinPool
        }
        ObjectHeaders.assignHash(thread, ++startedThreads);
        Task task = new Task(this, thread, startedThreads);
        tasks.add(task);
        scheduler.add(task);
        if (!alive) {
            task.kill();
        }
        return task;
    }

    /** Returns the unfinished threads in start order. */
    public List<Task> tasks() {
        return List.copyOf(tasks);
    }

    void remove(Task task) {
        tasks.remove(task);
    }

    // ---- faults

    public boolean isAlive() {
        return alive;
    }

    public boolean isPaused() {
        return paused;
    }

    /** Stops all threads, while the clock runs on. A thread that pauses its own process runs until it blocks. */
    public void pause() {
        paused = alive;
    }

    public void resume() {
        paused = false;
        scheduler.requestDispatch();
    }

    /**
     * Releases the resources, and unwinds all threads at the current instant. A thread that kills its own process
     * unwinds when it next blocks.
     */
    public void kill() {
        if (!alive) {
            return;
        }
        alive = false;
        paused = false;
        scheduler.remove(this);
        tasks().forEach(Task::kill);
        scheduler.requestDispatch(); // for tasks that became ready during a pause
        List.copyOf(resources).forEach(Resource::onKill);
    }

    // ---- clocks

    /** Sets the offset of the wall clock from the cluster's clock. It does not affect {@link #nanoTime}. */
    public void setClockSkewNs(long skewNs) {
        clockSkewNs = skewNs;
    }

    /** Returns the monotonic clock of timeouts. What an application reads is slightly ahead of it. */
    public long nanoTime() {
        return NANO_TIME_ORIGIN + scheduler.nowNs();
    }

    /** Returns the wall clock in epoch nanoseconds. */
    public long wallTimeNs() {
        return scheduler.runtime().time().epochNs() + scheduler.nowNs() + clockSkewNs;
    }

    @Override
    public String toString() {
        return name;
    }
}
