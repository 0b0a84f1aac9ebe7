package io.clusterjar.agent;

import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SimulatedThread;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a simulated application, comparable to a pod. It has its own threads, static fields, clock and
 * network endpoint. This handle remains valid across restarts. Use it only on the threads of its run.
 *
 * <pre>{@code
 * long total = instance.call(() -> instance.bean(Orders.class).place("book"));
 * }</pre>
 *
 * <p>Do not implement or extend this interface. Later versions may add methods.
 *
 * @since 0.1.0
 */
public interface Instance {
    /** Returns the name: {@code app-1}, {@code app-2} and so on. URLs, fault plans and the timeline use it. */
    String name();

    /** Returns the number of times that the instance has been started, beginning at 1. */
    int incarnation();

    /** Returns true if start-up has completed and the instance has not been killed since. It may be paused. */
    boolean isRunning();

    /** Returns the run. */
    Run run();

    /** Returns the addresses and credentials of the simulated deployment. */
    RedisAddresses redis();

    /** Returns the properties from the annotation or the workload, in their order. */
    Map<String, String> properties();

    /**
     * Runs a task on a new thread of this instance, as a request handler would, and waits for its result. The call also
     * waits while the instance is paused. On a thread of this instance, the task runs directly.
     *
     * <p>The task's unchecked exceptions are rethrown. Checked exceptions are wrapped in a
     * {@link java.util.concurrent.CompletionException}.
     *
     * @throws InstanceDownException if the instance is not running, or is killed before the task ends
     */
    <T extends @Nullable Object> T call(Callable<T> task);

    /** Runs a task that has no result. See {@link #call}. */
    void execute(SimulatedThread.Body task);

    /**
     * Runs a task on a new thread of this instance, without waiting. An exception from the task completes the future
     * and does not fail the run, but an {@link Error} such as a failed assertion does both.
     *
     * @return the result, or an {@link InstanceDownException} if the instance is not running or is killed first
     */
    <T extends @Nullable Object> CompletableFuture<T> submit(Callable<T> task);

    /**
     * Returns the bean of this type, or the {@code ApplicationContext} itself. The only bean of a plain application is its {@link Application} object.
     *
     * @throws IllegalStateException if the caller is not a thread of this instance, where the bean's code would escape
     *     the instance's faults; use {@link #call}, {@link #execute} or {@link #submit}
     */
    <T> T bean(Class<T> type);

    /** Returns the Spring bean with this name and type. See {@link #bean(Class)}. */
    <T> T bean(String name, Class<T> type);

    /**
     * Stops all threads of the instance, as a long garbage collection does. Its connections stay open and its clock
     * continues. The pause lasts until {@link #resume} or the end of the fault phase. Has no effect if the instance is
     * down.
     */
    void pause();

    /** Ends a {@link #pause}. */
    void resume();

    /**
     * Kills the instance, as {@code kill -9} does: its connections close, and no shutdown code reaches Redis. It stays
     * down until {@link #restart} or the end of the fault phase.
     */
    void kill();

    /** Kills the instance if it is up, starts it again, and waits until it is running. */
    void restart();
}
