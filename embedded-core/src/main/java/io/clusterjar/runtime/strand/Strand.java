package io.clusterjar.runtime.strand;

import io.clusterjar.net.virtual.Lane;
import io.clusterjar.time.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A simulated thread: a real thread that runs only while it has control, and returns control whenever it waits. Either
 * the runtime's thread or one simulated thread runs at any time, and the loop's event order decides which is next.
 *
 * <pre>
 *   runtime ── iteration ──┐ blocked           ┌── iteration ── …
 *                          │ resumed.release   │ yielded.release
 *   thread     (parked)    └── runs ── waits ──┘ (parked)
 * </pre>
 *
 * <p>{@link #park} is called on this thread, and {@link #wake} by the thread that has control.
 */
public final class Strand {
    static final long NEVER = Long.MAX_VALUE;

    private static final long LOOK_MS = 200;
    private static final int MOST_REFUSALS = 1_000;
    private static final List<String> MACHINERY =
            List.of(Strand.class.getName(), Strands.class.getName(), Signal.class.getName());

    /** The code of a simulated thread. An exception becomes the thread's failure. */
    @FunctionalInterface
    public interface Body {
        void run() throws Exception;
    }

    private enum State {
        NEW,
        RUNNING,
        PARKED,
        ENDED,
        /** Abandoned, because it did not return control or refused to stop. */
        LOST
    }

    private final Strands owner;
    private final String name;
    private final Thread thread;
    private final Semaphore turn = new Semaphore(0);
    private final Semaphore back = new Semaphore(0);
    private volatile State state = State.NEW;
    private volatile boolean ending;
    /** True once the thread has woken. Scheduling delays before that do not count as being stuck. */
    private volatile boolean taken;

    private boolean woken;
    private int refusals;
    private @Nullable Throwable failure;

    Strand(Strands owner, String name, Body body) {
        this.owner = owner;
        this.name = name;
        this.thread = new Thread(() -> live(body), name);
        thread.setDaemon(true);
    }

    public String name() {
        return name;
    }

    public boolean isDone() {
        return state == State.ENDED || state == State.LOST;
    }

    /** Returns the exception that ended the body, if any. */
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** Waits in virtual time for the thread to finish. Returns false on timeout. */
    public boolean join(Duration max) {
        return owner.await(this::isDone, max);
    }

    Thread thread() {
        return thread;
    }

    // ---- called on this thread

    private void live(Body body) {
        takeTurn();
        try {
            if (!ending) {
                body.run();
            }
        } catch (StrandEnded e) {
            state = State.ENDED; // stopped on request
        } catch (Throwable e) {
            failure = e;
        } finally {
            if (state != State.LOST) {
                state = State.ENDED;
            }
            back.release();
        }
    }

    private void takeTurn() {
        turn.acquireUninterruptibly();
        taken = true;
    }

    /** Returns control until {@link #wake} is called or base time reaches {@code untilNs}. */
    void park(long untilNs) {
        refuseWhenEnding();
        woken = false;
        Lane.Deadline timer = untilNs == NEVER ? null : owner.lane().schedule(untilNs, this::wakeNow);
        state = State.PARKED;
        back.release();
        takeTurn();
        if (timer != null) {
            timer.cancel();
        }
        refuseWhenEnding();
    }

    /**
     * Throws if the thread must stop. Escalates to an exception if the body keeps catching the error, and finally parks
     * the thread for ever.
     */
    private void refuseWhenEnding() {
        if (ending) {
            if (++refusals > 2 * MOST_REFUSALS) {
                standStill();
            }
            if (refusals > MOST_REFUSALS) {
                throw new IllegalStateException("Simulated thread " + name + " ignored " + MOST_REFUSALS
                        + " requests to stop. Do not catch Error or Throwable in a loop");
            }
            throw new StrandEnded();
        }
    }

    /** Returns control permanently. The thread stays blocked until the JVM exits. */
    private void standStill() {
        state = State.LOST;
        back.release();
        while (true) {
            turn.acquireUninterruptibly();
        }
    }

    // ---- called by the thread that has control

    /** Schedules the thread for the loop's next iteration. */
    void wake() {
        if (state == State.PARKED && !woken) {
            woken = true;
            owner.lane().hand(owner.lane(), this::run);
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
        owner.running(this);
        taken = false;
        turn.release();
        try {
            awaitBaton();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            giveUp("The simulation was interrupted while simulated thread " + name + " was running");
        } finally {
            owner.running(null);
        }
        if (state == State.ENDED) {
            owner.ended(this, failure);
        }
    }

    /** Counts poll intervals instead of elapsed time, so that a debugger pause does not trigger the timeout. */
    private void awaitBaton() throws InterruptedException {
        long waitedMs = 0;
        long busyMs = 0;
        while (!back.tryAcquire(LOOK_MS, TimeUnit.MILLISECONDS)) {
            if (!taken) {
                continue;
            }
            if (thread.getState() == Thread.State.RUNNABLE) {
                busyMs += LOOK_MS;
            } else {
                waitedMs += LOOK_MS;
            }
            if (waitedMs >= owner.patience().waitingMs()) {
                giveUp("Simulated thread " + name + " blocked for " + Durations.formatMs(waitedMs)
                        + " of real time, which stops virtual time. Wait only for replies or on the run's clock,"
                        + " not for Thread.sleep, a future, a queue or a lock that another simulated thread holds");
                return;
            }
            if (busyMs >= owner.patience().busyMs()) {
                giveUp("Simulated thread " + name + " ran for " + Durations.formatMs(busyMs)
                        + " of real time without waiting in virtual time");
                return;
            }
        }
    }

    private void giveUp(String why) {
        StrandStuckException stuck = new StrandStuckException(why + ". Stack trace:" + stack());
        state = State.LOST;
        ending = true;
        owner.running(null); // before the interrupt, so that the thread can no longer use the runtime
        thread.interrupt();
        owner.ended(this, stuck);
    }

    private String stack() {
        StringBuilder out = new StringBuilder();
        for (StackTraceElement frame : thread.getStackTrace()) {
            out.append("\n    at ").append(text(frame));
        }
        for (Map.Entry<String, String> other : owner.places(this).entrySet()) {
            out.append("\n  simulated thread ")
                    .append(other.getKey())
                    .append(" is waiting at ")
                    .append(other.getValue());
        }
        return out.toString();
    }

    /** Returns the topmost stack frame of user code. */
    public String place() {
        for (StackTraceElement frame : thread.getStackTrace()) {
            String type = frame.getClassName();
            if (!type.startsWith("java.") && !type.startsWith("jdk.") && !MACHINERY.contains(type)) {
                return text(frame);
            }
        }
        return "its entry point";
    }

    private static String text(StackTraceElement frame) {
        return frame.getClassName()
                + '.'
                + frame.getMethodName()
                + '('
                + frame.getFileName()
                + ':'
                + frame.getLineNumber()
                + ')';
    }

    /** Stops the thread by making every wait throw. Called on the runtime's thread. */
    void end() {
        ending = true;
        if (state == State.NEW) {
            state = State.ENDED;
        }
        for (int tries = 0; state == State.PARKED && tries <= MOST_REFUSALS; tries++) {
            run();
        }
    }

    @Override
    public String toString() {
        return "simulated thread " + name + " " + state;
    }
}
