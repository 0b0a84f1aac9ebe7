package io.clusterjar.runtime;

import io.clusterjar.base.Memory;
import io.clusterjar.base.Steps;
import io.clusterjar.net.Net;
import io.clusterjar.net.virtual.Lane;
import io.clusterjar.runtime.strand.StrandWorld;
import io.clusterjar.runtime.strand.Strands;
import io.clusterjar.runtime.strand.VirtualClient;
import io.clusterjar.time.Timers;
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
public final class SteppedWorld extends World {
    /** The initial wall time, 2024-01-01T00:00:00Z. */
    public static final long EPOCH_MS = 1_704_067_200_000L;

    /** The maximum size of one allocation. */
    public static final long CLAIM_LIMIT_BYTES = 64L * 1024 * 1024;

    /** The name reported to {@link Strands#onFailure} for a failure outside any simulated thread or client. */
    public static final String BENEATH = "a network task or test timer";

    private final List<EventLoop> loops = List.of(new EventLoop(0, time(), null, this::taskFailed));
    private Thread owner = Thread.currentThread();
    private Runnable afterTurn = () -> {};
    private final Strands strands = new Strands(new Stage());
    private final Map<String, VirtualClient> clients = new LinkedHashMap<>();
    private boolean looking;
    private volatile boolean closed;

    public SteppedWorld(long seed) {
        super(seed, WallAnchor.at(EPOCH_MS), 0, null);
    }

    /**
     * Casts a runtime to this type.
     *
     * @throws IllegalArgumentException if it runs in real time
     */
    public static SteppedWorld of(World world) {
        if (world instanceof SteppedWorld stepped) {
            return stepped;
        }
        throw new IllegalArgumentException(
                "The deployment runs in real time. Start it with startStepped(seed) to simulate it");
    }

    public Strands strands() {
        return strands;
    }

    /** Returns the named client at the endpoint {@code client:name}, creating it if necessary. */
    public VirtualClient client(String name) {
        requireOpen();
        return clients.computeIfAbsent(name, key -> new VirtualClient(new Stage(), strands, key));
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
    public void afterTurn(Runnable action) {
        afterTurn = action;
    }

    /** Returns a rolling 64-bit hash of all events, for checking that two runs are identical. */
    public long traceHash() {
        return loops.get(0).traceHash();
    }

    /** Transfers ownership to another thread. The caller must not use the runtime afterwards. */
    public void handOver(Thread newOwner) {
        requireOpen();
        owner = newOwner;
    }

    /** Fails the run after an error that belongs to no node. */
    private void taskFailed(EventLoop loop, Throwable failure) {
        strands.failed(BENEATH, failure);
    }

    @Override
    void turned() {
        boolean before = looking;
        looking = true;
        try {
            afterTurn.run();
            strands.lookAgain();
        } finally {
            looking = before;
        }
    }

    /**
     * Returns true if the owner thread may advance the clock, which it must not do from a task, callback or condition.
     */
    boolean mayPass() {
        return !looking && !loops.get(0).isInTurn();
    }

    @Override
    public void atSafepoint(Runnable action) {
        requireOpen();
        action.run();
    }

    @Override
    public <T extends @Nullable Object> T call(NodeHost host, Callable<T> question) {
        requireOpen();
        host.touch();
        return Calls.answer(question);
    }

    @Override
    public boolean mayWait() {
        return false;
    }

    @Override
    public <T extends @Nullable Object> T look(Supplier<T> question) {
        requireOpen();
        return question.get();
    }

    /** Always advances the clock, because nothing happens otherwise. */
    @Override
    public boolean await(BooleanSupplier condition, Duration deadline, Duration fastForward) {
        Duration limit = fastForward.isZero() ? deadline : fastForward;
        return strands.current() != null ? strands.await(condition, limit) : time().advanceUntil(condition, limit);
    }

    /** Evaluates the condition on the calling thread, so that it may use a client and thereby advance the clock. */
    @Override
    public boolean poll(BooleanSupplier condition, Duration deadline, Duration fastForward) {
        long endNs = time().nowNs() + (fastForward.isZero() ? deadline : fastForward).toNanos();
        while (!condition.getAsBoolean()) {
            long leftNs = endNs - time().nowNs();
            if (leftNs <= 0) {
                return false;
            }
            time().advance(Duration.ofNanos(Math.min(leftNs, STRIDE.toNanos())));
        }
        return true;
    }

    @Override
    void aside(Runnable errand) {
        errand.run();
    }

    @Override
    boolean awaitErrands() {
        return false;
    }

    /** Returns a fixed limit, because free heap is not deterministic. */
    @Override
    public Memory memory() {
        return new FixedMemory(CLAIM_LIMIT_BYTES);
    }

    @Override
    List<EventLoop> loops() {
        return loops;
    }

    @Override
    public boolean followsRealTime() {
        return false;
    }

    @Override
    void requireRealTime(String verb) {
        throw new UnsupportedOperationException(verb + ": not supported in virtual time. Advance the clock instead");
    }

    @Override
    boolean advance(long durationNs, BooleanSupplier condition) {
        requireOpen();
        if (strands.current() != null) {
            return strands.await(condition, Duration.ofNanos(durationNs));
        }
        if (!strands.mayWait()) {
            throw new IllegalStateException(
                    "Cannot wait inside a task, callback, condition or invariant, because virtual time does not"
                            + " advance until it returns. Wait on a simulated thread: run.thread(name, body)");
        }
        strands.lookAgain();
        Passage passage = new Passage(
                this, durationNs, () -> strands.hasFailed() || condition.getAsBoolean(), () -> false, () -> false);
        passage.run();
        strands.rethrowFailure();
        return passage.held();
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        if (!closed) {
            if (strands.current() != null) {
                throw new IllegalStateException("Cannot close the deployment from a simulated thread");
            }
            Steps steps = new Steps();
            steps.take(strands::endAll);
            steps.take(this::killAll);
            closed = true;
            loops.get(0).drain(task -> {});
            steps.end();
        }
    }

    void requireOpen() {
        if (closed) {
            throw new WorldClosedException("The deployment is closed");
        }
        if (Thread.currentThread() != owner && strands.current() == null) {
            throw new IllegalStateException("Thread " + Thread.currentThread().getName()
                    + " is not part of the simulation. Call it from its owner thread " + owner.getName()
                    + " or from a thread started with run.thread(name, body)");
        }
    }

    /** The view of this runtime for simulated threads and clients. */
    private final class Stage implements StrandWorld {
        @Override
        public Lane lane() {
            return loops.get(0);
        }

        @Override
        public long nowNs() {
            return time().nowNs();
        }

        @Override
        public void requireOpen() {
            SteppedWorld.this.requireOpen();
        }

        @Override
        public boolean mayPass() {
            return SteppedWorld.this.mayPass();
        }

        @Override
        public boolean advance(long durationNs, BooleanSupplier condition) {
            return SteppedWorld.this.advance(durationNs, condition);
        }

        @Override
        public Host start(String endpoint) {
            NodeHost host = host(endpoint);
            host.attach(() -> {}, failure -> strands.failed(endpoint, failure));
            return new ClientProcess(host);
        }
    }

    private record ClientProcess(NodeHost host) implements StrandWorld.Host {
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

        @Override
        public void later(Runnable task) {
            host.loop().hand(host.loop(), () -> host.deliver(task));
        }
    }
}
