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
 * A world that lives: loops on daemon threads named {@code clusterjar-<name>-loop-<index>}, real sockets for clients,
 * real time unless a test says otherwise. With nothing to do its threads sleep in their selectors.
 */
public final class LiveWorld extends World {
    /** Turns without work, after work, before a loop sleeps: a reply often comes sooner than a sleeper wakes. */
    private static final int MAX_IDLE_POLLS = 3;

    /** A loop that slept longer than this is idle: it does not poll for the next event, it sleeps again. */
    private static final long BUSY_SLEEP_NS = 1_000_000;

    private static final int MAX_LOOPS = 64;
    /** How long a guest goes on with what it caused; the rest is the loops' own. */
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
     * @param name part of the threads' names
     * @param seed where the nodes' chance comes from
     * @param loopCount 1 to 64; one is enough for most clusters
     */
    public LiveWorld(String name, long seed, int loopCount) {
        this(name, seed, loopCount, Poller::new);
    }

    /** The same with sockets of the caller's; when a thread or a selector cannot be had, none is left. */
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
            poller.close(); // no loop has it that would be ended
            throw e;
        }
    }

    /** A world with one loop. */
    public LiveWorld(String name, long seed) {
        this(name, seed, 1);
    }

    /** How many turns with work the loops made so far, together: stands still while nothing happens. */
    public long turns() {
        long sum = 0;
        for (EventLoop loop : loops) {
            sum += loop.turns();
        }
        return sum;
    }

    /**
     * A loop's thread: ends with the world and not before, for everybody would wait for it for ever. So whatever is
     * thrown is caught, and what is done about it is within the same attempt: it may fail as well, for want of memory,
     * and is tried again. Even to catch something for the first time takes memory: it is rehearsed.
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
                    Objects.requireNonNull(CloseCause.RESET); // a class whose first use fails is lost for good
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

    /** Thrown once by each loop, before anything lives there. */
    private static final class Rehearsal extends RuntimeException {
        private static final long serialVersionUID = 1;

        Rehearsal() {
            super("no failure", null, false, false);
        }
    }

    private void pump(EventLoop loop) {
        int idlePolls = 0;
        boolean busy = true;
        int begun = 0; // work that the sleeper did on waking, counted with the next turn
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
     * Something failed on a loop that belongs to no node, so that nobody knows what is missing now: its nodes end,
     * loudly, and can be started again. Does first what needs no memory.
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

    /** A seed that nobody has chosen. */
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

    /** Whether the thread comes without any lock that is wanted at safepoints. */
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

    /** Refuses to wait for the nodes where they stand still for the caller. */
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

    /** Comes in where all loops sleep, if they do. The conductor must leave again. */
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
        for (int i = 0; i < loops.size(); i++) { // without an iterator: this must not fail for want of memory
            loops.get(i).beginVisit();
        }
        if (isClosed()) {
            leaveAsGuest();
            throw new WorldClosedException("The deployment is closed");
        }
        return true;
    }

    /** Lets what the guest caused happen, then leaves the loops to themselves. */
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
        // It follows real time: every verb is fine.
    }

    /**
     * In pieces, when others want to come in: they do so between two deadlines, and cluster time stands still for them.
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
            Uninterrupted.until(gone::await); // somebody else was first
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
