package io.clusterjar.runtime;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.util.CleanupSteps;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.runtime.simthread.SimThreadRuntime;
import io.clusterjar.runtime.simthread.SimThreads;
import io.clusterjar.runtime.simthread.VirtualClient;
import io.clusterjar.runtime.virtualnet.NetworkLoop;
import io.clusterjar.runtime.virtualnet.VirtualAddresses;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic runtime in virtual time. Nodes run only when the caller advances the clock, and equal seeds give
 * equal runs. It has no sockets, so connections to external addresses are refused. Used by its owner thread or by the
 * simulated thread that is running.
 */
public final class VirtualTimeRuntime extends NodeRuntime {
    /** The initial wall time, 2024-01-01T00:00:00Z. */
    public static final long EPOCH_MS = 1_704_067_200_000L;

    /** The maximum size of one allocation. */
    public static final long MAX_ALLOCATION_BYTES = 64L * 1024 * 1024;

    /** The name reported to {@link SimThreads#onFailure} for a failure outside any simulated thread or client. */
    public static final String BACKGROUND_SOURCE = "a network task or test timer";

    private final List<EventLoop> loops = List.of(new EventLoop(0, time(), null, this::taskFailed));
    private final RunTrace trace = new RunTrace(loops.getFirst());
    private final Thread owner = Thread.currentThread();
    private Runnable afterIteration = () -> {};
    private final SimThreads threads = new SimThreads(new ThreadRuntime());
    private final Map<String, VirtualClient> clients = new LinkedHashMap<>();
    private boolean evaluating;
    private @Nullable NameResolver names;
    private volatile boolean closed;

    public VirtualTimeRuntime(long seed) {
        this(seed, VirtualAddresses.TUTORIAL);
    }

    public VirtualTimeRuntime(long seed, VirtualAddresses addresses) {
        super(seed, WallAnchor.at(EPOCH_MS), 0, null);
        registry().setVirtualAddresses(addresses);
    }

    /**
     * Casts a runtime to this type.
     *
     * @throws IllegalArgumentException if it runs in real time
     */
    public static VirtualTimeRuntime of(NodeRuntime runtime) {
        if (runtime instanceof VirtualTimeRuntime virtual) {
            return virtual;
        }
        throw new IllegalArgumentException(
                "The deployment runs in real time. Start it with startStepped(seed) to simulate it");
    }

    public SimThreads threads() {
        return threads;
    }

    /** Returns the named client at the endpoint {@code client:name}, creating it if necessary. */
    public VirtualClient client(String name) {
        requireOpen();
        return clients.computeIfAbsent(name, key -> new VirtualClient(new ThreadRuntime(), threads, key));
    }

    /** Returns the client names in creation order. */
    public Set<String> clientNames() {
        return Collections.unmodifiableSet(clients.keySet());
    }

    /** Runs all work that is due now, without advancing the clock. */
    public void settle() {
        advance(0, () -> false);
    }

    public void advance(Duration duration) {
        time().advance(duration);
    }

    /** Sets an action to run after each iteration that did work. */
    public void afterIteration(Runnable action) {
        afterIteration = action;
    }

    /** Returns a rolling 64-bit hash of all events, for checking that two runs are identical. */
    public long traceHash() {
        return loops.getFirst().traceHash();
    }

    /** Returns true if the thread that drives the run has been interrupted, which ends a run early. */
    public boolean isCallerInterrupted() {
        return Thread.currentThread().isInterrupted();
    }

    /** Returns the input of the trace hash for the events of simulated applications. */
    public RunTrace trace() {
        return trace;
    }

    /** Fails the run after an error that belongs to no node. */
    private void taskFailed(EventLoop loop, Throwable failure) {
        threads.reportFailure(BACKGROUND_SOURCE, failure);
    }

    @Override
    void onIteration() {
        boolean before = evaluating;
        evaluating = true;
        try {
            afterIteration.run();
            threads.recheckConditions();
        } finally {
            evaluating = before;
        }
    }

    /**
     * Returns true if the owner thread may advance the clock, which it must not do from a task, callback or condition.
     */
    boolean canAdvance() {
        return !evaluating && !loops.getFirst().isInIteration();
    }

    @Override
    public void atSafepoint(Runnable action) {
        requireOpen();
        action.run();
    }

    @Override
    public <T extends @Nullable Object> T call(NodeHost host, Callable<T> action) {
        requireOpen();
        host.markDirty();
        return Callables.call(action);
    }

    @Override
    public boolean canBlock() {
        return false;
    }

    @Override
    public <T extends @Nullable Object> T inspect(Supplier<T> action) {
        requireOpen();
        return action.get();
    }

    /** Always advances the clock, because nothing happens otherwise. */
    @Override
    public boolean await(BooleanSupplier condition, Duration timeout, Duration fastForward) {
        Duration limit = fastForward.isZero() ? timeout : fastForward;
        return threads.current() != null ? threads.await(condition, limit) : time().advanceUntil(condition, limit);
    }

    /** Evaluates the condition on the calling thread, so that it may use a client and thereby advance the clock. */
    @Override
    public boolean poll(BooleanSupplier condition, Duration timeout, Duration fastForward) {
        long endNs = time().nowNs() + (fastForward.isZero() ? timeout : fastForward).toNanos();
        while (!condition.getAsBoolean()) {
            long leftNs = endNs - time().nowNs();
            if (leftNs <= 0) {
                return false;
            }
            time().advance(Duration.ofNanos(Math.min(leftNs, POLL_STEP.toNanos())));
        }
        return true;
    }

    @Override
    void runInBackground(Runnable task) {
        task.run();
    }

    @Override
    boolean awaitBackgroundTasks() {
        return false;
    }

    /** Returns a fixed limit, because free heap is not deterministic. */
    @Override
    public Memory memory() {
        return new FixedMemory(MAX_ALLOCATION_BYTES);
    }

    @Override
    List<EventLoop> loops() {
        return loops;
    }

    /** Returns a resolver for which no name exists, because virtual time must not depend on the machine. */
    @Override
    public NameResolver names() {
        if (names == null) {
            names = new NameResolver((_, onAnswer) -> onAnswer.accept(List.of()), time().nowNsSupplier());
        }
        return names;
    }

    @Override
    public boolean followsRealTime() {
        return false;
    }

    @Override
    void requireRealTime(String operation) {
        throw new UnsupportedOperationException(
                operation + ": not supported in virtual time. Advance the clock instead");
    }

    @Override
    boolean advance(long durationNs, BooleanSupplier condition) {
        requireOpen();
        if (threads.current() != null) {
            return threads.await(condition, Duration.ofNanos(durationNs));
        }
        BooleanSupplier stop = () -> threads.hasFailed() || condition.getAsBoolean();
        return run(new ClockAdvance(this, durationNs, stop, () -> false, () -> false))
                .conditionMet();
    }

    @Override
    boolean advanceSkipping(long durationNs, BooleanSupplier timedOut) {
        requireOpen();
        if (threads.current() != null) {
            return !threads.await(timedOut, Duration.ofNanos(durationNs));
        }
        return run(new ClockAdvance(this, durationNs, threads::hasFailed, () -> false, timedOut).skipping())
                .reachedTarget();
    }

    private ClockAdvance run(ClockAdvance advance) {
        if (!threads.canWait()) {
            throw new IllegalStateException(
                    "Cannot wait inside a task, callback, condition or invariant, because virtual time does not"
                            + " advance until it returns. Wait on a simulated thread: run.thread(name, body)");
        }
        threads.recheckConditions();
        advance.run();
        threads.rethrowFailure();
        return advance;
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        if (!closed) {
            if (threads.current() != null) {
                throw new IllegalStateException("Cannot close the deployment from a simulated thread");
            }
            CleanupSteps steps = new CleanupSteps();
            steps.run(threads::stopAll);
            steps.run(this::killAll);
            steps.run(network()::shutdown);
            closed = true;
            loops.getFirst().drain(_ -> {});
            steps.rethrow();
        }
    }

    void requireOpen() {
        if (closed) {
            throw new RuntimeClosedException("The deployment is closed");
        }
        if (Thread.currentThread() != owner && threads.current() == null) {
            throw new IllegalStateException("Thread " + Thread.currentThread().getName()
                    + " is not part of the simulation. Call it from its owner thread " + owner.getName()
                    + " or from a thread started with run.thread(name, body)");
        }
    }

    /** The view of this runtime for simulated threads and clients. */
    private final class ThreadRuntime implements SimThreadRuntime {
        @Override
        public NetworkLoop loop() {
            return loops.getFirst();
        }

        @Override
        public long nowNs() {
            return time().nowNs();
        }

        @Override
        public void requireOpen() {
            VirtualTimeRuntime.this.requireOpen();
        }

        @Override
        public boolean canAdvance() {
            return VirtualTimeRuntime.this.canAdvance();
        }

        @Override
        public boolean advance(long durationNs, BooleanSupplier condition) {
            return VirtualTimeRuntime.this.advance(durationNs, condition);
        }

        @Override
        public boolean isSimulated(Address address) {
            return registry().isKnown(address);
        }

        @Override
        public Host start(String endpoint) {
            NodeHost host = createHost(endpoint);
            host.attach(() -> {}, failure -> threads.reportFailure(endpoint, failure));
            return new ClientProcess(host);
        }
    }

    private record ClientProcess(NodeHost host) implements SimThreadRuntime.Host {
        @Override
        public boolean isAlive() {
            return host.isAlive();
        }

        @Override
        public Net net() {
            return host.net();
        }

        @Override
        public Timers timers() {
            return host.timers();
        }
    }
}
