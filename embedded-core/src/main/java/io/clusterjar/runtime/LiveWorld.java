package io.clusterjar.runtime;

import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Memory;
import io.clusterjar.base.Steps;
import io.clusterjar.base.Warnings;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.tcp.Poller;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A runtime with real sockets, whose clock follows real time unless a test changes it. Each loop runs on a daemon
 * thread named {@code clusterjar-<name>-loop-<index>}, and blocks in its selector when idle.
 */
public final class LiveWorld extends World {
    /** Empty polls before a busy loop sleeps. A reply often arrives faster than a thread wakes. */
    private static final int MAX_IDLE_POLLS = 3;

    /** After a longer sleep the loop counts as idle and skips the empty polls. */
    private static final long BUSY_SLEEP_NS = 1_000_000;

    private static final int MAX_LOOPS = 64;
    /** Iterations that an in-process caller runs before it leaves the remaining work to the loops. */
    private static final int MAX_GUEST_TURNS = 64;

    private static final Logger LOG = LazyLogger.of(LiveWorld.class);

    private final List<EventLoop> loops = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final TurnObservers observers = new TurnObservers();
    private final LiveWaits waits = new LiveWaits(this, observers);
    private final Errands errands;
    private final Safepoint safepoint = new Safepoint(loops);
    private final String name;
    private final Heap heap;
    private final CountDownLatch gone = new CountDownLatch(1);

    /**
     * Starts the loops.
     *
     * @param name part of the thread names
     * @param loopCount 1 to 64; one is enough for most clusters
     */
    public LiveWorld(String name, long seed, int loopCount) {
        this(name, seed, loopCount, Poller::new);
    }

    /** Starts the loops with custom pollers. Releases all threads and selectors on failure. */
    LiveWorld(String name, long seed, int loopCount, Function<Memory, Poller> sockets) {
        super(seed, WallAnchor.now(), 1, new SecretChance());
        if (loopCount < 1 || loopCount > MAX_LOOPS) {
            throw new IllegalArgumentException("loopCount=" + loopCount + " must be between 1 and " + MAX_LOOPS);
        }
        this.name = name;
        errands = new Errands("clusterjar-" + name + "-disk");
        heap = new Heap(errands::add);
        try {
            for (int i = 0; i < loopCount; i++) {
                loops.add(newLoop(i, sockets.apply(heap.share())));
            }
            for (EventLoop loop : loops) {
                Thread thread = new Thread(() -> live(loop), "clusterjar-" + name + "-loop-" + loop.index);
                thread.setDaemon(true);
                threads.add(thread);
            }
            threads.forEach(Thread::start);
        } catch (RuntimeException | Error e) {
            safepoint.close();
            end();
            throw e;
        }
    }

    @Override
    String name() {
        return name;
    }

    private EventLoop newLoop(int index, Poller poller) {
        try {
            return new EventLoop(index, time(), poller, this::taskFailed);
        } catch (RuntimeException | Error e) {
            poller.close(); // no loop owns the poller yet
            throw e;
        }
    }

    public LiveWorld(String name, long seed) {
        this(name, seed, 1);
    }

    /** Returns the total number of iterations that did work. */
    public long turns() {
        long sum = 0;
        for (EventLoop loop : loops) {
            sum += loop.turns();
        }
        return sum;
    }

    /**
     * Runs a loop until the runtime closes. The thread must never die earlier, because safepoints would wait for it for
     * ever. Failures are therefore handled inside the {@code try} block, so that a handler that runs out of memory is
     * retried. The first catch also allocates, so it is exercised once at start-up.
     */
    private void live(EventLoop loop) {
        Throwable failure = null;
        boolean rehearsed = false;
        boolean ended = false;
        while (!ended) {
            try {
                if (!rehearsed) {
                    rehearsed = true;
                    Reserve.rehearse();
                    // initialise it now: a class whose initialisation fails stays unusable
                    Objects.requireNonNull(CloseCause.RESET);
                    throw new Rehearsal();
                }
                if (failure != null && !(failure instanceof Rehearsal)) {
                    Reserve.rest();
                    taskFailed(loop, failure);
                }
                failure = null;
                pump(loop);
                ended = true;
            } catch (Throwable e) {
                failure = e;
            }
        }
    }

    /** Thrown once by each loop at start-up to warm up the failure path. */
    private static final class Rehearsal extends RuntimeException {
        private static final long serialVersionUID = 1;

        Rehearsal() {
            super("no failure", null, false, false);
        }
    }

    private void pump(EventLoop loop) {
        int idlePolls = 0;
        boolean busy = true;
        int begun = 0; // work done on waking, counted with the next iteration
        while (!(safepoint.isWanted() && safepoint.stand(loop))) {
            int work = begun + loop.turnWithSockets();
            begun = 0;
            if (loop.isShortOfMemory()) {
                Reserve.rest();
            }
            if (work > 0) {
                idlePolls = 0;
                observers.turned();
            } else if (busy && idlePolls < MAX_IDLE_POLLS) {
                idlePolls++;
            } else if (!safepoint.isWanted()) {
                long sleptFromNs = System.nanoTime();
                int woken = loop.sleep();
                busy = System.nanoTime() - sleptFromNs < BUSY_SLEEP_NS;
                begun = woken + loop.turn();
            }
        }
    }

    /**
     * Stops all nodes of the loop after a failure that belongs to none of them, because their state is unknown. They
     * can be restarted. Logs last, because logging allocates.
     */
    private void taskFailed(EventLoop loop, Throwable failure) {
        loop.failAll(failure);
        Warnings.log(LOG, Level.ERROR, "", name, ": an event loop failed, and its nodes were stopped", failure);
    }

    @Override
    public boolean await(BooleanSupplier condition, Duration deadline, Duration fastForward) {
        requireOutside("await");
        return waits.await(condition, deadline, fastForward);
    }

    @Override
    public boolean poll(BooleanSupplier condition, Duration deadline, Duration fastForward) {
        requireOutside("await");
        return waits.poll(condition, deadline, fastForward);
    }

    public static long drawSeed() {
        return new java.util.SplittableRandom().nextLong();
    }

    @Override
    public void atSafepoint(Runnable action) {
        if (safepoint.isInside()) {
            action.run();
            return;
        }
        assert holdsNoLock() : "waiting for a safepoint while holding a lock can deadlock";
        if (threads.contains(Thread.currentThread())) {
            safepoint.runInsideCallback(action::run);
        } else {
            safepoint.run(action::run);
        }
    }

    /** Returns true if this thread holds no lock that a safepoint action may need. */
    private boolean holdsNoLock() {
        return !Thread.holdsLock(safepoint)
                && observers.isFree()
                && !Thread.holdsLock(ports())
                && !Thread.holdsLock(directory());
    }

    @Override
    public boolean mayWait() {
        return !safepoint.isInside() && !threads.contains(Thread.currentThread());
    }

    /** Rejects a wait from a callback or safepoint action, which would deadlock. */
    private void requireOutside(String verb) {
        if (!mayWait()) {
            throw new IllegalStateException(
                    verb + ": cannot wait inside a condition or callback, because the nodes are suspended until it"
                            + " returns. Wait on the test thread instead");
        }
    }

    @Override
    public <T extends @Nullable Object> T look(Supplier<T> question) {
        if (safepoint.isInside()) {
            return question.get();
        }
        assert holdsNoLock() : "waiting for a safepoint while holding a lock can deadlock";
        if (enterAsGuest()) {
            try {
                return question.get();
            } finally {
                leaveAsGuest();
            }
        }
        List<T> answer = new ArrayList<>(1);
        atSafepoint(() -> answer.add(question.get()));
        return answer.get(0);
    }

    /**
     * Acquires the leases of all loops if they are all asleep. On success, the caller must call {@link #leaveAsGuest}.
     */
    private boolean enterAsGuest() {
        for (int i = 0; i < loops.size(); i++) {
            if (!loops.get(i).lease.tryEnter()) {
                while (--i >= 0) {
                    loops.get(i).lease.leave();
                }
                return false;
            }
        }
        safepoint.guestCame();
        for (int i = 0; i < loops.size(); i++) { // no iterator, because this must not allocate
            loops.get(i).beginVisit();
        }
        if (isClosed()) {
            leaveAsGuest();
            throw new WorldClosedException("The deployment is closed");
        }
        return true;
    }

    /** Runs the work that the in-process call caused, then releases the leases. */
    private void leaveAsGuest() {
        boolean worked = false;
        try {
            for (int turns = 0, work = 1; work > 0 && turns < MAX_GUEST_TURNS; turns++) {
                work = 0;
                for (int i = 0; i < loops.size(); i++) {
                    work += loops.get(i).hasWork() ? loops.get(i).turn() : 0;
                }
                worked |= work > 0;
            }
        } finally {
            safepoint.guestLeft();
            for (int i = 0; i < loops.size(); i++) {
                loops.get(i).endVisit();
            }
        }
        if (worked) {
            observers.turned();
        }
    }

    @Override
    public <T extends @Nullable Object> T call(NodeHost host, Callable<T> question) {
        if (safepoint.isInside() || threads.get(host.loop().index) == Thread.currentThread()) {
            host.touch();
            return Calls.answer(question);
        }
        if (enterAsGuest()) {
            try {
                host.touch();
                return Calls.answer(question);
            } finally {
                leaveAsGuest();
            }
        }
        PostedCall<T> call = new PostedCall<>(host, question);
        host.loop().post(call);
        if (isClosed()) {
            call.abandon();
        }
        return call.await();
    }

    @Override
    void aside(Runnable errand) {
        errands.add(errand);
    }

    @Override
    boolean awaitErrands() {
        return errands.await();
    }

    @Override
    public Memory memory() {
        return heap.share();
    }

    @Override
    List<EventLoop> loops() {
        return loops;
    }

    @Override
    public boolean followsRealTime() {
        return true;
    }

    @Override
    void requireRealTime(String verb) {
        // All clock operations are supported in real time.
    }

    /**
     * Advances in steps, yielding to other safepoint requests between deadlines. Cluster time is stopped while they
     * run.
     */
    @Override
    boolean advance(long durationNs, BooleanSupplier condition) {
        return advance(durationNs, condition, () -> false);
    }

    boolean advance(long durationNs, BooleanSupplier condition, BooleanSupplier timedOut) {
        requireOutside("advance");
        Passage passage = new Passage(this, durationNs, condition, safepoint::isWantedByOthers, timedOut);
        while (!passage.hasEnded()) {
            safepoint.run(passage);
        }
        if (passage.wasInterrupted()) {
            throw new IllegalStateException("Interrupted while advancing the clock");
        }
        return passage.held();
    }

    @Override
    public boolean isClosed() {
        return safepoint.isClosed();
    }

    @Override
    public void close() {
        if (threads.contains(Thread.currentThread()) || safepoint.isInside()) {
            throw new IllegalStateException("Cannot close the deployment from a condition or callback");
        }
        boolean[] mine = new boolean[1];
        try {
            atSafepoint(() -> {
                mine[0] = true;
                Steps steps = new Steps();
                try {
                    steps.take(this::killAll);
                    steps.take(ports().kept()::releaseAll);
                    steps.take(network()::end);
                } finally {
                    safepoint.close();
                }
                steps.end();
            });
        } catch (WorldClosedException e) {
            Uninterrupted.until(gone::await); // another thread is closing the runtime
        } finally {
            if (mine[0]) {
                try {
                    end();
                } finally {
                    gone.countDown();
                }
            }
        }
    }

    private void end() {
        safepoint.end();
        for (Thread thread : threads) {
            Uninterrupted.until(thread::join);
        }
        errands.close();
        for (EventLoop loop : loops) {
            loop.drain(task -> {
                if (task instanceof PostedCall<?> call) {
                    call.abandon();
                }
            });
            Objects.requireNonNull(loop.poller).close();
        }
    }
}
