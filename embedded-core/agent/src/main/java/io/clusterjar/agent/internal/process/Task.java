package io.clusterjar.agent.internal.process;

import io.clusterjar.runtime.simthread.SimThread;
import io.clusterjar.runtime.simthread.SimThreadStuckException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A thread of a {@link SimProcess}. Methods that block are called on the thread itself. */
public final class Task extends SimThread {
    /** The reason why a wait ended. */
    public enum Wake {
        SIGNAL,
        INTERRUPT,
        TIMEOUT
    }

    private enum State {
        READY,
        RUNNING,
        BLOCKED,
        ENDED,
        ABANDONED
    }

    private final SimProcess process;
    private final Scheduler scheduler;
    private final Thread thread;
    private final int ordinal;
    private final long key;
    private final Pacing pacing = new Pacing(this);
    private final Permit permit = new Permit(this);
    private final TaskTimer timer = new TaskTimer(this);
    private final List<Object> enteredMonitors = new ArrayList<>();
    private final List<Task> joiners = new ArrayList<>(0);
    private volatile State state = State.READY;
    private Wait wait = Wait.SIGNAL;
    private Wake wake = Wake.SIGNAL;
    /** The monitor, lock or task that the current wait is for. */
    private @Nullable Object awaited;

    private @Nullable Throwable failure;
    private int outsideDepth;
    private boolean started;
    private boolean killed;
    /** The interrupt status while suspended. The real status would end the real wait. */
    private boolean interruptPending;

    Task(SimProcess process, Thread thread, int ordinal) {
        super(process.scheduler().runtime().threads());
        this.process = process;
        this.scheduler = process.scheduler();
        this.thread = thread;
        this.ordinal = ordinal;
        this.key = Scheduler.mix(Scheduler.mix(process.name().hashCode(), process.incarnation()), ordinal);
    }

    /** Returns the task of the calling thread, or null outside a simulation and after {@link #leave}. */
    public static @Nullable Task current() {
        Task task = TaskLookup.running();
        return task != null && task.outsideDepth == 0 ? task : null;
    }

    /** Like {@link #current}, but also returns the task after {@link #leave}. */
    public static @Nullable Task running() {
        return TaskLookup.running();
    }

    /** Returns the task of a thread, or null if it has none. Any thread may call this method. */
    public static @Nullable Task of(Thread thread) {
        return TaskLookup.of(thread);
    }

    /** Makes the calling thread an ordinary thread, which keeps control. Pass the result to {@link #reenter}. */
    public static @Nullable Task leave() {
        Task task = TaskLookup.running();
        if (task != null) {
            task.outsideDepth++;
        }
        return task;
    }

    /** Undoes one {@link #leave}. */
    public static void reenter(@Nullable Task task) {
        if (task != null) {
            task.outsideDepth--;
        }
    }

    /** Undoes one {@link #leave}, for callers that cannot keep its result. */
    public static void reenter() {
        reenter(TaskLookup.running());
    }

    public SimProcess process() {
        return process;
    }

    public Permit permit() {
        return permit;
    }

    public Pacing pacing() {
        return pacing;
    }

    @Override
    public Thread thread() {
        return thread;
    }

    @Override
    public String name() {
        return thread.getName();
    }

    /** Returns the name for reports, which numbers a virtual thread that has none. */
    public String label() {
        return name().isEmpty() ? "virtual-" + ordinal : name();
    }

    @Override
    public boolean isDone() {
        return state == State.ENDED || state == State.ABANDONED;
    }

    @Override
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    public boolean isKilled() {
        return killed;
    }

    /** Returns true if the watchdog took control from this thread. Any thread may call this method. */
    public boolean isAbandoned() {
        return state == State.ABANDONED;
    }

    boolean isBlockedIn(Wait kind) {
        return state == State.BLOCKED && wait == kind;
    }

    /** Returns true if the calling thread has control of this task's run. Any thread may call this method. */
    public boolean isControlledByCaller() {
        return scheduler.handoff().callerHasControl();
    }

    /** Returns the state that {@link Thread#getState} reports. */
    public Thread.State threadState() {
        return switch (state) {
            case READY -> isMonitorFree() ? Thread.State.RUNNABLE : Thread.State.BLOCKED;
            case RUNNING -> Thread.State.RUNNABLE;
            case BLOCKED -> timer.isSet() ? Thread.State.TIMED_WAITING : Thread.State.WAITING;
            case ENDED, ABANDONED -> Thread.State.TERMINATED;
        };
    }

    // ---- waiting

    /**
     * Blocks until {@link #wake}, an interrupt or the base time {@code untilNs}. The interrupt status stays set.
     *
     * @throws KilledError if the process is killed
     */
    public Wake block(long untilNs) {
        Wake reason = block(Wait.SIGNAL, null, untilNs);
        if (reason == Wake.SIGNAL && pacing.busyUntilNs() > scheduler.nowNs()) {
            yieldUntil(Math.min(pacing.busyUntilNs(), untilNs));
        }
        return reason;
    }

    @Override
    protected void park(long untilNs) {
        block(Wait.UNINTERRUPTIBLE_SIGNAL, null, untilNs);
    }

    @Override
    public void wake() {
        if (wait == Wait.SIGNAL || wait == Wait.UNINTERRUPTIBLE_SIGNAL) {
            endWait(Wake.SIGNAL);
        }
    }

    /** Records a poll that found nothing. Virtual time passes after many of them. */
    public void backOff() {
        pacing.onEmptyPoll();
    }

    /** Blocks until an interrupt or the deadline. */
    public Wake sleep(long untilNs) {
        return block(Wait.SLEEP, null, untilNs);
    }

    void yieldUntil(long untilNs) {
        block(Wait.YIELD, null, untilNs);
    }

    /** Blocks until another task ends, an interrupt or the deadline. */
    public Wake awaitEnd(Task other, long untilNs) {
        other.joiners.add(this);
        try {
            return block(Wait.JOIN, other, untilNs);
        } finally {
            other.joiners.remove(this);
        }
    }

    /** Interrupts this task while it is suspended. */
    public void interrupt() {
        interruptPending = true;
        if (wait.isInterruptible()) {
            endWait(Wake.INTERRUPT);
        }
    }

    public boolean isInterruptPending() {
        return interruptPending;
    }

    void awaitMonitor(Object monitor) {
        block(Wait.MONITOR, monitor, NEVER);
    }

    Wake awaitNotification(Object monitor, long untilNs) {
        return block(Wait.NOTIFICATION, monitor, untilNs);
    }

    boolean notifyIfWaitingOn(Object monitor) {
        return awaited == monitor && endWait(Wake.SIGNAL);
    }

    Wake block(Wait kind, @Nullable Object target, long untilNs) {
        throwIfKilled();
        if (kind.isInterruptible() && thread.isInterrupted()) {
            return Wake.INTERRUPT;
        }
        outsideDepth++;
        try {
            interruptPending = Thread.interrupted();
            wait = kind;
            awaited = target;
            timer.onWaitStarted(kind, untilNs);
            state = State.BLOCKED;
            if (kind == Wait.MONITOR) {
                endWait(Wake.SIGNAL); // the scheduler picks it once the monitor is free
            }
            suspend();
            awaited = null;
            pacing.onResume(kind == Wait.YIELD);
        } finally {
            outsideDepth--;
        }
        throwIfKilled();
        return timer.holdAfter(wake);
    }

    private void suspend() {
        permit.relay().onSuspend();
        scheduler.monitors().onSuspend(this);
        String deadlock = Deadlocks.find(this);
        if (deadlock != null) {
            scheduler.fail(new SimThreadStuckException(deadlock));
        }
        Object released = wait == Wait.NOTIFICATION ? awaited : null;
        Handoff handoff = scheduler.handoff();
        handoff.passTo(scheduler.next());
        if (released == null) {
            handoff.awaitTurn(this);
        } else {
            handoff.awaitTurn(this, released);
        }
        scheduler.monitors().onResume(this);
        restoreInterrupt();
    }

    private void restoreInterrupt() {
        if (interruptPending) {
            interruptPending = false;
            JdkThreads.setInterrupted(thread);
        }
    }

    boolean endWait(Wake reason) {
        if (state != State.BLOCKED) {
            return false;
        }
        timer.onWaitEnded(reason);
        wake = reason;
        state = State.READY;
        scheduler.makeReady(this);
        return true;
    }

    // ---- scheduling

    /** Returns the position in the start order of the process, from 1. */
    public int ordinal() {
        return ordinal;
    }

    TaskTimer timer() {
        return timer;
    }

    long key() {
        return key;
    }

    public boolean isOutside() {
        return outsideDepth > 0;
    }

    List<Object> enteredMonitors() {
        return enteredMonitors;
    }

    /** Returns the monitor that this task must enter before it continues. */
    @Nullable
    Object wantedMonitor() {
        return wait == Wait.MONITOR || wait == Wait.NOTIFICATION ? awaited : null;
    }

    private boolean isMonitorFree() {
        Object monitor = wantedMonitor();
        return monitor == null || scheduler.monitors().holder(monitor) == null;
    }

    boolean canRun() {
        return !process.isPaused() && ((killed && wait == Wait.MONITOR) || isMonitorFree());
    }

    /** Returns the task without which this one cannot continue, if it is known. */
    @Nullable
    Task awaitedTask() {
        Object monitor = wantedMonitor();
        if (state == State.READY && monitor != null && !killed) {
            return scheduler.monitors().holder(monitor);
        }
        if (state != State.BLOCKED || timer.isSet()) {
            return null;
        }
        Thread owner = wait == Wait.PARK ? JdkThreads.owner(awaited) : null;
        return owner != null ? of(owner) : wait == Wait.JOIN ? (Task) awaited : null;
    }

    Handoff.Resumption prepareToRun() {
        state = State.RUNNING;
        if (started) {
            return wait == Wait.NOTIFICATION ? Handoff.Resumption.INTERRUPT : Handoff.Resumption.UNPARK;
        }
        started = true;
        pacing.onResume(false);
        thread.setDaemon(true); // an abandoned thread must not keep the JVM alive
        restoreInterrupt();
        return Handoff.Resumption.START;
    }

    @Override
    protected @Nullable SimThread startSibling(String name, Body body) {
        return isOutside() ? null : process.start(name, body);
    }

    // ---- ending

    /** Ends a task that was killed before it first ran. Returns true if it did. */
    boolean discardIfUnstarted() {
        if (killed && !started) {
            end();
        }
        return isDone();
    }

    void end() {
        end(State.ENDED);
    }

    void abandon() {
        killed = true;
        end(State.ABANDONED);
    }

    private void end(State last) {
        state = last;
        process.remove(this);
        joiners.forEach(joiner -> joiner.endWait(Wake.SIGNAL));
    }

    void kill() {
        killed = true;
        endWait(Wake.SIGNAL);
    }

    /** Throws {@link KilledError} if this thread must unwind. */
    public void throwIfKilled() {
        if (killed) {
            throw new KilledError();
        }
    }

    /** Fails the run with an uncaught exception of this thread, unless it is unwinding. */
    public void failWith(Throwable uncaught) {
        if (!killed) {
            failure = uncaught;
            outsideDepth++;
            scheduler.fail(uncaught);
            outsideDepth--;
        }
    }

    /**
     * Fails the run with this thread's name and stack. Returns the error that the thread should throw to unwind.
     *
     * @param reason a sentence without its subject, such as "opened a socket to example.com:80"
     */
    public Error fail(String reason) {
        return fail(reason, SimThreadStuckException::new);
    }

    /** Like {@link #fail(String)}, with a function that creates the run's failure from its message. */
    public Error fail(String reason, Function<String, RuntimeException> failure) {
        failLater(reason, failure);
        kill();
        return new KilledError();
    }

    /** Like {@link #fail}, but the thread continues until it next blocks. */
    public void failLater(String reason, Function<String, RuntimeException> failure) {
        if (!killed) {
            outsideDepth++;
            scheduler.fail(failure.apply(Stacks.describe(this, reason)));
            outsideDepth--;
        }
    }

    @Override
    public String location() {
        return Stacks.location(thread);
    }

    @Override
    public String reportedStack() {
        return Stacks.of(thread);
    }
}
