package io.clusterjar.runtime;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.LocalHosts;
import io.clusterjar.engine.util.CleanupSteps;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.runtime.tcp.Poller;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A runtime with real sockets, whose clock follows real time unless a test changes it. Each loop runs on a daemon
 * thread named {@code clusterjar-<name>-loop-<index>}, and blocks in its selector when idle.
 */
public final class RealTimeRuntime extends NodeRuntime {
    /** Empty polls before a busy loop sleeps. A reply often arrives faster than a thread wakes. */
    private static final int MAX_IDLE_POLLS = 3;

    /** After a longer sleep the loop counts as idle and skips the empty polls. */
    private static final long BUSY_SLEEP_NS = 1_000_000;

    private static final int MAX_LOOPS = 64;
    /** Iterations that an in-process caller runs before it leaves the remaining work to the loops. */
    private static final int MAX_IN_PROCESS_ITERATIONS = 64;

    private static final Logger LOG = LazyLogger.of(RealTimeRuntime.class);

    private final List<EventLoop> loops = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final IterationNotifier notifier = new IterationNotifier();
    private final RealTimeWaits waits = new RealTimeWaits(this, notifier);
    private final BackgroundTasks backgroundTasks;
    private final Safepoint safepoint = new Safepoint(loops);
    private final BooleanSupplier safepointIsWanted = new BooleanSupplier() {
        @Override
        public boolean getAsBoolean() {
            return safepoint.hasWaiters();
        }
    };
    private final String name;
    private final HeapBudget heap;
    private final CountDownLatch terminated = new CountDownLatch(1);
    private final RuntimeNames names;
    private volatile @Nullable ClassPreloader preloader;
    private volatile boolean production;

    /**
     * Starts the loops.
     *
     * @param name part of the thread names
     * @param loopCount 1 to 64; one is enough for most clusters
     */
    public RealTimeRuntime(String name, long seed, int loopCount) {
        this(name, seed, loopCount, new Function<>() {
            @Override
            public Poller apply(Memory memory) {
                return new Poller(memory);
            }
        });
    }

    /** Starts the loops with custom pollers. Releases all threads and selectors on failure. */
    RealTimeRuntime(String name, long seed, int loopCount, Function<Memory, Poller> pollerFactory) {
        super(seed, WallAnchor.now(), 1, new SecureRandomSource());
        if (loopCount < 1 || loopCount > MAX_LOOPS) {
            throw new IllegalArgumentException("loopCount=" + loopCount + " must be between 1 and " + MAX_LOOPS);
        }
        this.name = name;
        backgroundTasks = new BackgroundTasks("clusterjar-" + name + "-disk");
        names = new RuntimeNames(name);
        heap = new HeapBudget(new Consumer<>() {
            @Override
            public void accept(Runnable task) {
                backgroundTasks.submit(task);
            }
        });
        try {
            for (int i = 0; i < loopCount; i++) {
                loops.add(newLoop(i, pollerFactory.apply(heap.share())));
            }
            for (EventLoop loop : loops) {
                Thread thread = new Thread("clusterjar-" + name + "-loop-" + loop.index) {
                    @Override
                    public void run() {
                        runLoop(loop);
                    }
                };
                thread.setDaemon(true);
                threads.add(thread);
            }
            for (Thread thread : threads) {
                thread.start();
            }
        } catch (RuntimeException | Error e) {
            safepoint.close();
            shutdown();
            throw e;
        }
    }

    @Override
    String name() {
        return name;
    }

    private EventLoop newLoop(int index, Poller poller) {
        try {
            return new EventLoop(index, time(), poller, new EventLoop.FailureHandler() {
                @Override
                public void onTaskFailed(EventLoop loop, Throwable failure) {
                    taskFailed(loop, failure);
                }
            });
        } catch (RuntimeException | Error e) {
            poller.close(); // no loop owns the poller yet
            throw e;
        }
    }

    public RealTimeRuntime(String name, long seed) {
        this(name, seed, 1);
    }

    /** Makes {@link #close} also close {@code preloader}, and returns this runtime. */
    public RealTimeRuntime closing(ClassPreloader preloader) {
        this.preloader = preloader;
        return this;
    }

    @Override
    public NameResolver names() {
        return names.get();
    }

    @Override
    boolean isProduction() {
        return production;
    }

    /** Keeps connections to these hosts on the virtual network. Called before the first node starts. */
    public void useLocalHosts(LocalHosts hosts) {
        registry().setLocalHosts(hosts);
    }

    /** Lets the nodes notice stalls as a server does, and stops them from calling {@link System#gc()}. */
    public void useInProduction() {
        production = true;
        heap.avoidSystemGc();
        time().exposeStallsAfter(Duration.ZERO);
    }

    /** Returns the total number of iterations that did work. */
    public long iterations() {
        long sum = 0;
        for (EventLoop loop : loops) {
            sum += loop.iterations();
        }
        return sum;
    }

    /**
     * Runs a loop until the runtime closes. The thread must never die earlier, because safepoints would wait for it for
     * ever. Failures are therefore handled inside the {@code try} block, so that a handler that runs out of memory is
     * retried. The first catch also allocates, so it is exercised once at start-up.
     */
    private void runLoop(EventLoop loop) {
        Throwable failure = null;
        boolean warmedUp = false;
        boolean ended = false;
        while (!ended) {
            try {
                if (!warmedUp) {
                    warmedUp = true;
                    MemoryReserve.warmUp();
                    // initialise it now: a class whose initialisation fails stays unusable
                    Objects.requireNonNull(CloseCause.RESET);
                    throw new WarmUpException();
                }
                if (failure != null && !(failure instanceof WarmUpException)) {
                    MemoryReserve.backOff();
                    taskFailed(loop, failure);
                }
                failure = null;
                runUntilClosed(loop);
                ended = true;
            } catch (Throwable e) {
                failure = e;
            }
        }
    }

    /** Thrown once by each loop at start-up to warm up the failure path. */
    private static final class WarmUpException extends RuntimeException {
        private static final long serialVersionUID = 1;

        WarmUpException() {
            super("no failure", null, false, false);
        }
    }

    private void runUntilClosed(EventLoop loop) {
        int idlePolls = 0;
        boolean busy = true;
        int carriedWork = 0; // work done on waking, counted with the next iteration
        while (!(safepoint.isRequested() && safepoint.block(loop))) {
            int work = carriedWork + loop.pollAndRunIteration();
            carriedWork = 0;
            if (loop.isLowOnMemory()) {
                MemoryReserve.backOff();
            }
            if (work > 0) {
                idlePolls = 0;
                notifier.onIteration();
            } else if (busy && idlePolls < MAX_IDLE_POLLS) {
                idlePolls++;
            } else if (!safepoint.isRequested()) {
                long sleptFromNs = System.nanoTime();
                int woken = loop.sleep();
                busy = System.nanoTime() - sleptFromNs < BUSY_SLEEP_NS;
                carriedWork = woken + loop.runIteration();
            }
        }
    }

    /**
     * Stops all nodes of the loop after a failure that belongs to none of them, because their state is unknown. They
     * can be restarted. Logs last, because logging allocates.
     */
    private void taskFailed(EventLoop loop, Throwable failure) {
        loop.failAll(failure);
        SafeLog.log(LOG, Level.ERROR, "", name, ": an event loop failed, and its nodes were stopped", failure);
    }

    @Override
    public boolean await(BooleanSupplier condition, Duration timeout, Duration fastForward) {
        requireCanBlock("await");
        return waits.await(condition, timeout, fastForward);
    }

    @Override
    public boolean poll(BooleanSupplier condition, Duration timeout, Duration fastForward) {
        requireCanBlock("await");
        return waits.poll(condition, timeout, fastForward);
    }

    public static long randomSeed() {
        return new java.util.SplittableRandom().nextLong();
    }

    @Override
    public void atSafepoint(Runnable action) {
        if (safepoint.isLeader()) {
            action.run();
            return;
        }
        assert holdsNoLock() : "waiting for a safepoint while holding a lock can deadlock";
        if (threads.contains(Thread.currentThread())) {
            safepoint.runInsideCallback(action);
        } else {
            safepoint.run(action);
        }
    }

    /** Returns true if this thread holds no lock that a safepoint action may need. */
    private boolean holdsNoLock() {
        return !Thread.holdsLock(safepoint)
                && notifier.isLockNotHeld()
                && !Thread.holdsLock(ports())
                && !Thread.holdsLock(registry());
    }

    @Override
    public boolean canBlock() {
        return !safepoint.isLeader() && !threads.contains(Thread.currentThread());
    }

    /** Rejects a wait from a callback or safepoint action, which would deadlock. */
    private void requireCanBlock(String operation) {
        if (!canBlock()) {
            throw new IllegalStateException(
                    operation + ": cannot wait inside a condition or callback, because the nodes are suspended until it"
                            + " returns. Wait on the test thread instead");
        }
    }

    @Override
    public <T extends @Nullable Object> T inspect(Supplier<T> action) {
        if (safepoint.isLeader()) {
            return action.get();
        }
        assert holdsNoLock() : "waiting for a safepoint while holding a lock can deadlock";
        if (tryEnterInProcess()) {
            try {
                return action.get();
            } finally {
                exitInProcess();
            }
        }
        return SafepointResult.of(this, action);
    }

    /**
     * Acquires the leases of all loops if they are all asleep. On success, the caller must call {@link #exitInProcess}.
     */
    private boolean tryEnterInProcess() {
        for (int i = 0; i < loops.size(); i++) {
            if (!loops.get(i).lease.tryEnter()) {
                while (--i >= 0) {
                    loops.get(i).returnLease(false);
                }
                return false;
            }
        }
        safepoint.enterInProcess();
        for (int i = 0; i < loops.size(); i++) { // no iterator, because this must not allocate
            loops.get(i).beginInProcessCall();
        }
        if (isClosed()) {
            exitInProcess();
            throw new RuntimeClosedException("The deployment is closed");
        }
        boolean settled = false;
        try {
            ReplicationInbox.settle(loops);
            settled = true;
        } finally {
            if (!settled) {
                exitInProcess();
            }
        }
        return true;
    }

    /** Runs the work that the in-process call caused, then releases the leases. */
    private void exitInProcess() {
        boolean worked = false;
        try {
            for (int iterations = 0, work = 1; work > 0 && iterations < MAX_IN_PROCESS_ITERATIONS; iterations++) {
                work = 0;
                for (int i = 0; i < loops.size(); i++) {
                    work += loops.get(i).hasWork() ? loops.get(i).runIteration() : 0;
                }
                worked |= work > 0;
            }
        } finally {
            safepoint.exitInProcess();
            for (int i = 0; i < loops.size(); i++) {
                loops.get(i).endInProcessCall();
            }
        }
        if (worked) {
            notifier.onIteration();
        }
    }

    @Override
    public <T extends @Nullable Object> T call(NodeHost host, Callable<T> action) {
        if (safepoint.isLeader() || threads.get(host.loop().index) == Thread.currentThread()) {
            host.markDirty();
            return Callables.call(action);
        }
        if (tryEnterInProcess()) {
            try {
                host.markDirty();
                return Callables.call(action);
            } finally {
                exitInProcess();
            }
        }
        if (ReplicationInbox.isRelayedByOtherLoop(host)) {
            return inspect(() -> call(host, action)); // with all loops stopped, the relays catch up first
        }
        PostedCall<T> call = new PostedCall<>(host, action);
        host.loop().post(call);
        if (isClosed()) {
            call.abandon();
        }
        return call.await();
    }

    /** In production, a caller that finds the loop busy leaves its task to the thread that runs the loop. */
    @Override
    public void submit(NodeHost host, Runnable task) {
        if (!production || !canBlock()) {
            super.submit(host, task);
        } else if (!host.loop().hasPostedTasks() && tryEnterInProcess()) {
            try {
                host.markDirty();
                task.run();
            } finally {
                exitInProcess();
            }
        } else {
            host.loop().queueWithRetry(() -> {
                host.markDirty();
                task.run();
            });
            runQueued(host.loop());
        }
    }

    @Override
    void runInBackground(Runnable task) {
        backgroundTasks.submit(task);
    }

    /**
     * In production, runs the completion on this thread if the loops are asleep. A durable write then needs two thread
     * handoffs instead of four, and a disk that hangs still blocks neither a loop nor the caller.
     */
    @Override
    void runQueued(EventLoop loop) {
        boolean ran = false;
        try {
            if (production && tryEnterInProcess()) {
                exitInProcess();
                ran = true;
            }
        } catch (RuntimeClosedException closed) {
            ran = true; // no node is left to receive the completion
        } finally {
            if (!ran && !loop.lease.isHeldByCaller()) { // that caller finds the task
                loop.wakeupIfSleeping();
            }
        }
    }

    @Override
    boolean awaitBackgroundTasks() {
        return backgroundTasks.awaitIdle();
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
    void requireRealTime(String operation) {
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
        return run(new ClockAdvance(this, durationNs, condition, safepointIsWanted, timedOut))
                .conditionMet();
    }

    @Override
    boolean advanceSkipping(long durationNs, BooleanSupplier timedOut) {
        return run(new ClockAdvance(this, durationNs, () -> false, safepointIsWanted, timedOut).skipping())
                .reachedTarget();
    }

    private ClockAdvance run(ClockAdvance advance) {
        requireCanBlock("advance");
        while (!advance.hasEnded()) {
            safepoint.run(advance);
            advance.awaitClients();
        }
        if (advance.wasInterrupted()) {
            throw new IllegalStateException("Interrupted while advancing the clock");
        }
        return advance;
    }

    @Override
    public boolean isClosed() {
        return safepoint.isClosed();
    }

    @Override
    public void close() {
        if (threads.contains(Thread.currentThread()) || safepoint.isLeader()) {
            throw new IllegalStateException("Cannot close the deployment from a condition or callback");
        }
        boolean[] closer = new boolean[1];
        try {
            atSafepoint(() -> {
                closer[0] = true;
                CleanupSteps steps = new CleanupSteps();
                try {
                    steps.run(this::killAll);
                    steps.run(ports().reserved()::releaseAll);
                    steps.run(network()::shutdown);
                } finally {
                    safepoint.close();
                }
                steps.rethrow();
            });
        } catch (RuntimeClosedException _) {
            Uninterruptibly.await(terminated::await); // another thread is closing the runtime
        } finally {
            if (closer[0]) {
                try {
                    shutdown();
                } finally {
                    terminated.countDown();
                }
            }
        }
    }

    private void shutdown() {
        safepoint.terminate();
        for (Thread thread : threads) {
            Uninterruptibly.join(thread);
        }
        backgroundTasks.close();
        ClassPreloader running = preloader;
        if (running != null) {
            running.close();
        }
        for (EventLoop loop : loops) {
            loop.drain(new Consumer<>() {
                @Override
                public void accept(Runnable task) {
                    if (task instanceof PostedCall<?> call) {
                        call.abandon();
                    }
                }
            });
            Objects.requireNonNull(loop.poller).close();
        }
        PacedClients clients = time().clients;
        if (clients != null) {
            clients.close();
        }
        names.close(); // last, because it waits for a look-up that is in progress
    }
}
