package io.clusterjar.runtime.simthread;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.runtime.virtualnet.NetworkLoop;
import io.clusterjar.runtime.virtualnet.SkipPolicy;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A simulated thread that returns control to the runtime's thread whenever it waits. The loop's event order decides
 * which thread is next.
 *
 * <pre>
 *   runtime ── iteration ──┐ blocked           ┌── iteration ── …
 *                          │ resumed.release   │ yielded.release
 *   thread     (parked)    └── runs ── waits ──┘ (parked)
 * </pre>
 *
 * <p>{@link #park} is called on this thread, and {@link #wake} by the thread that has control.
 */
final class PlainThread extends SimThread {
    private static final long POLL_MS = 200;
    private static final int MAX_STOP_REQUESTS = 1_000;

    private enum State {
        NEW,
        RUNNING,
        PARKED,
        ENDED,
        /** Abandoned, because it did not return control or refused to stop. */
        ABANDONED
    }

    private final SimThreads owner;
    private final String name;
    private final Thread thread;
    private final Semaphore resumed = new Semaphore(0);
    private final Semaphore yielded = new Semaphore(0);
    private volatile State state = State.NEW;
    private volatile boolean stopping;
    /** True once the thread has woken. Scheduling delays before that do not count as being stuck. */
    private volatile boolean acquired;

    private boolean woken;
    private int stopRequests;
    private @Nullable Throwable failure;

    PlainThread(SimThreads owner, String name, Body body) {
        super(owner);
        this.owner = owner;
        this.name = name;
        this.thread = new Thread(() -> runBody(body), name);
        thread.setDaemon(true);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean isDone() {
        return state == State.ENDED || state == State.ABANDONED;
    }

    @Override
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public Thread thread() {
        return thread;
    }

    // ---- called on this thread

    private void runBody(Body body) {
        awaitControl();
        try {
            if (!stopping) {
                body.run();
            }
        } catch (SimThreadStopError _) {
            state = State.ENDED; // stopped on request
        } catch (Throwable e) {
            failure = e;
        } finally {
            if (state != State.ABANDONED) {
                state = State.ENDED;
            }
            yielded.release();
        }
    }

    private void awaitControl() {
        resumed.acquireUninterruptibly();
        acquired = true;
    }

    @Override
    protected void park(long untilNs) {
        throwIfStopping();
        woken = false;
        NetworkLoop loop = owner.loop();
        Timers.Timer timer =
                untilNs == NEVER ? null : loop.schedule(untilNs - loop.skippedNs(), SkipPolicy.PREVENT, this::wakeNow);
        state = State.PARKED;
        yielded.release();
        awaitControl();
        Timers.cancel(timer);
        throwIfStopping();
    }

    /**
     * Throws if the thread must stop. Escalates to an exception if the body keeps catching the error, and finally parks
     * the thread for ever.
     */
    private void throwIfStopping() {
        if (stopping) {
            if (++stopRequests > 2 * MAX_STOP_REQUESTS) {
                parkForever();
            }
            if (stopRequests > MAX_STOP_REQUESTS) {
                throw new IllegalStateException("Simulated thread " + name + " ignored " + MAX_STOP_REQUESTS
                        + " requests to stop. Do not catch Error or Throwable in a loop");
            }
            throw new SimThreadStopError();
        }
    }

    /** Returns control permanently. The thread stays blocked until the JVM exits. */
    private void parkForever() {
        state = State.ABANDONED;
        yielded.release();
        while (true) {
            resumed.acquireUninterruptibly();
        }
    }

    // ---- called by the thread that has control

    /** Schedules the thread for the loop's next iteration. */
    @Override
    public void wake() {
        if (state == State.PARKED && !woken) {
            woken = true;
            owner.loop().submit(owner.loop(), this::run);
        }
    }

    private void wakeNow() {
        if (state == State.PARKED && !woken) {
            woken = true;
            run();
        }
    }

    /** Passes control to this thread and waits for its return. Called on the runtime's thread. */
    void run() {
        if (state == State.NEW) {
            thread.start();
        } else if (state != State.PARKED) {
            return;
        }
        state = State.RUNNING;
        owner.setRunning(this);
        acquired = false;
        resumed.release();
        try {
            awaitYield();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            abandon("The simulation was interrupted while simulated thread " + name + " was running");
        } finally {
            owner.setRunning(null);
        }
        if (state == State.ENDED) {
            owner.onEnded(this, failure);
        }
    }

    /** Counts poll intervals instead of elapsed time, so that a debugger pause does not trigger the timeout. */
    private void awaitYield() throws InterruptedException {
        long waitedMs = 0;
        long busyMs = 0;
        while (!yielded.tryAcquire(POLL_MS, TimeUnit.MILLISECONDS)) {
            if (!acquired) {
                continue;
            }
            if (thread.getState() == Thread.State.RUNNABLE) {
                busyMs += POLL_MS;
            } else {
                waitedMs += POLL_MS;
            }
            if (waitedMs >= owner.stuckLimits().waitingMs()) {
                abandon("Simulated thread " + name + " blocked for " + Durations.formatMs(waitedMs)
                        + " of real time, which stops virtual time. Wait only for replies or on the run's clock,"
                        + " not for Thread.sleep, a future, a queue or a lock that another simulated thread holds");
                return;
            }
            if (busyMs >= owner.stuckLimits().busyMs()) {
                abandon("Simulated thread " + name + " ran for " + Durations.formatMs(busyMs)
                        + " of real time without waiting in virtual time");
                return;
            }
        }
    }

    private void abandon(String reason) {
        SimThreadStuckException stuck = new SimThreadStuckException(reason + ". Stack trace:" + stack());
        state = State.ABANDONED;
        stopping = true;
        owner.setRunning(null); // before the interrupt, so that the thread can no longer use the runtime
        thread.interrupt();
        owner.onEnded(this, stuck);
    }

    private String stack() {
        StringBuilder out = new StringBuilder();
        for (StackTraceElement frame : thread.getStackTrace()) {
            out.append("\n    at ").append(text(frame));
        }
        for (Map.Entry<String, String> other : owner.locations(this).entrySet()) {
            out.append("\n  simulated thread ")
                    .append(other.getKey())
                    .append(" is waiting at ")
                    .append(other.getValue());
        }
        return out.toString();
    }

    /** Stops the thread by making every wait throw. Called on the runtime's thread. */
    void stop() {
        stopping = true;
        if (state == State.NEW) {
            state = State.ENDED;
        }
        for (int tries = 0; state == State.PARKED && tries <= MAX_STOP_REQUESTS; tries++) {
            run();
        }
    }

    @Override
    public String toString() {
        return "simulated thread " + name + " " + state;
    }
}
