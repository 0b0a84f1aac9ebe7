package io.clusterjar.runtime;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.util.Fifo;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.runtime.os.SocketOwner;
import io.clusterjar.runtime.os.SocketStream;
import io.clusterjar.runtime.tcp.Poller;
import io.clusterjar.runtime.tls.LoadedCertificates;
import io.clusterjar.runtime.virtualnet.SkipPolicy;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The environment of one node incarnation: its ports (clock, timers, randomness, network) and its process state. The
 * ports are used on the node's loop or at a safepoint. Any thread may pause, resume or kill the node.
 */
public final class NodeHost implements SocketOwner {
    static {
        // A node may be killed for lack of memory, and a class whose initialisation fails stays unusable.
        Objects.requireNonNull(Termination.KILL);
    }

    private static final Runnable NO_OP = new Runnable() {
        @Override
        public void run() {}
    };

    private static final Logger LOG = LazyLogger.of(NodeHost.class);
    private static final long NANOS_PER_MILLI = 1_000_000;

    private enum State {
        RUNNING,
        /** Stopped as by SIGSTOP. Events are queued. */
        PAUSED,
        /** Killed or closed. No more callbacks run. */
        DEAD
    }

    private final NodeRuntime runtime;
    private final String endpoint;
    private final int ordinal;
    private final EventLoop loop;
    private final SkewedClock clock;
    private final RealTimeTimers realTimeTimers = new RealTimeTimers(this);
    private final Timers timers;
    private final RandomSource random;
    private final HostNet net;
    private @Nullable InetAddress sourceAddress;
    private final FaultyMemory memory;
    private final Set<OwnedStream> streams = new LinkedHashSet<>();
    /** Events queued while the node is suspended. Tests replace it with a queue that cannot grow. */
    Fifo<Runnable> backlog = new Fifo<>();

    /** The parts that the node has registered with {@link Timers#allowSkipping}. */
    final SkippableParts skipping = new SkippableParts();

    private List<OwnedStream> unflushed = new ArrayList<>();
    private List<OwnedStream> flushing = new ArrayList<>();
    private Runnable endOfIteration = NO_OP;
    private @Nullable Consumer<Throwable> onFailure;
    private volatile State state = State.RUNNING;
    /** True during a {@link #sleep}, regardless of the state. */
    private volatile boolean asleep;

    private boolean sleepPending;
    private Runnable onWake = NO_OP;
    private @Nullable Throwable failure;
    private boolean dirty;
    private boolean terminated;

    /** The next failed node in the loop's termination list. */
    @Nullable
    NodeHost nextFailed;

    NodeHost(NodeRuntime runtime, String endpoint, int ordinal, EventLoop loop, RandomSource random) {
        this.ordinal = ordinal;
        this.runtime = runtime;
        this.endpoint = endpoint;
        this.loop = loop;
        this.random = random;
        this.clock = new SkewedClock(this, loop, runtime.time());
        this.timers = runtime.followsRealTime() ? realTimeTimers : new HostTimers(this);
        this.net = new HostNet(runtime, this, loop);
        this.memory = new FaultyMemory(runtime.memory());
    }

    /**
     * Sets the node's callbacks. Called before the node runs, at a safepoint or on its loop.
     *
     * @param onEndOfIteration runs after each batch of events, before the node's output is flushed
     * @param failureHandler receives an unexpected exception after it has killed the node
     */
    public void attach(Runnable onEndOfIteration, Consumer<Throwable> failureHandler) {
        this.endOfIteration = onEndOfIteration;
        this.onFailure = failureHandler;
    }

    @Override
    public String endpoint() {
        return endpoint;
    }

    public SkewedClock clock() {
        return clock;
    }

    public Timers timers() {
        return timers;
    }

    int ordinal() {
        return ordinal;
    }

    boolean limitsClockSpeed() {
        return realTimeTimers.limitsClockSpeed();
    }

    /** Returns a random source derived from the seed, the endpoint name and the incarnation. */
    public RandomSource random() {
        return random;
    }

    public Net net() {
        return net;
    }

    /** Returns the certificates that the node has loaded, or null if it uses no TLS. */
    public @Nullable LoadedCertificates certificates() {
        return net.certificates();
    }

    /**
     * Runs {@code task} on the loop after the current work, even if the node is suspended or dead. Called on the loop
     * or at a safepoint.
     */
    public void runSoon(Runnable task) {
        loop.scheduleAtBase(runtime.time().nowNs(), SkipPolicy.END_BEFORE, task);
    }

    /**
     * Runs slow work, such as an fsync, off the node's loop.
     *
     * @param atLeastMs the minimum duration on the node's clock
     * @param work runs on a background thread, or immediately in virtual time; null for a plain delay
     * @param onDone called on the loop with the failure or null, unless the node has died
     */
    public void runInBackground(long atLeastMs, @Nullable Runnable work, Consumer<@Nullable Throwable> onDone) {
        if (work == null) {
            after(atLeastMs, () -> onDone.accept(null));
            return;
        }
        long endNs = clock.iterationNs() + atLeastMs * NANOS_PER_MILLI;
        // Allocate the callbacks first. The heap may be full afterwards, and the completion must not be lost.
        @Nullable Throwable[] thrown = new Throwable[1];
        Runnable complete = () -> {
            if (thrown[0] instanceof LinkageError unusableClass) {
                throw unusableClass; // fails the node, as on its loop, because every later attempt would fail too
            }
            onDone.accept(thrown[0]);
        };
        Runnable onLoop = () -> after(Math.max(0, (endNs - clock.iterationNs()) / NANOS_PER_MILLI), complete);
        runtime.runInBackground(() -> {
            thrown[0] = Callables.thrownBy(work);
            loop.queueWithRetry(onLoop);
            runtime.runQueued(loop);
        });
    }

    public Memory memory() {
        return memory;
    }

    /** See {@link FaultyMemory#setFull}. Called at a safepoint. */
    public void setHeapFull(boolean full) {
        memory.setFull(full);
    }

    @Override
    public @Nullable String endpointOfSource(String sourceHost) {
        return runtime.endpointOfSource(sourceHost);
    }

    @Override
    public @Nullable NameResolver names() {
        return runtime.isProduction() ? runtime.names() : null;
    }

    @Override
    public @Nullable InetAddress sourceAddress() {
        return sourceAddress;
    }

    /** Sets the local address of new outgoing sockets. Null lets the operating system select it. */
    public void sourceAddress(@Nullable InetAddress address) {
        sourceAddress = address;
    }

    NodeRuntime runtime() {
        return runtime;
    }

    EventLoop loop() {
        return loop;
    }

    HostNet hostNet() {
        return net;
    }

    @Override
    public Poller poller() {
        return Objects.requireNonNull(loop.poller, "Real sockets are unavailable in virtual time");
    }

    @Override
    public EventLoop eventLoop() {
        return loop;
    }

    @Override
    public boolean isAlive() {
        return state != State.DEAD;
    }

    @Override
    public boolean isSuspended() {
        return state == State.PAUSED || asleep;
    }

    @Override
    public boolean isAsleep() {
        return asleep;
    }

    /**
     * Blocks the node for {@code durationMs}, like a process that sleeps in a system call. For the rest of this
     * iteration its clock shows the time as passed. It is then suspended, and its output is held, until base time
     * catches up. Sleeps in one iteration add up to at most fifty years. Other nodes on the loop keep running.
     *
     * @param onWake called on the loop when the node wakes, unless it has died
     */
    public void sleep(long durationMs, Runnable onWake) {
        if (durationMs <= 0 || state == State.DEAD) {
            return;
        }
        clock.jumpAhead(Math.min(durationMs, TimeLimits.MAX_TIME.toMillis()) * NANOS_PER_MILLI);
        this.onWake = onWake;
        asleep = true;
        sleepPending = true;
        markDirty(); // the sleep starts at the end of the iteration
    }

    private void beginSleep() {
        net.refreshSockets();
        loop.scheduleAtBase(clock.holdUntilBaseCatchesUp(), SkipPolicy.END_BEFORE, () -> {
            asleep = false;
            if (state != State.DEAD) {
                continueRunning(onWake);
            }
        });
    }

    /** Suspends the node like SIGSTOP. Peers can still connect and send, but it runs no handlers or timers. */
    public void pause() {
        runtime.atSafepoint(() -> {
            if (state == State.RUNNING) {
                state = State.PAUSED;
                skipping.onChange();
                realTimeTimers.limitClockSpeed(false);
                net.refreshSockets();
            }
        });
    }

    /** Resumes the node and processes the queued events. */
    public void resume() {
        runtime.atSafepoint(() -> {
            if (state == State.PAUSED) {
                state = State.RUNNING;
                skipping.onChange();
                continueRunning(() -> {});
            }
        });
    }

    /** Continues after a pause or sleep. Any error fails the node, which would otherwise hang. */
    private void continueRunning(Runnable first) {
        try {
            net.refreshSockets();
            first.run();
            markDirty(); // flush held output in this iteration, and process the backlog in the next
            loop.submit(loop, () -> loop.submit(loop, this::handleBacklog));
        } catch (Throwable e) {
            markFailed(e);
        }
    }

    /**
     * Kills the node like SIGKILL. Listeners close, and timers and queued events are dropped. Streams end, with a reset
     * if data was unread. The name and ports can be reused when this returns.
     */
    public void kill() {
        runtime.atSafepoint(new Runnable() {
            @Override
            public void run() {
                killNow();
            }
        });
    }

    /** Reserves the ports for a restart. Called before a clean shutdown, in which the node closes its own listeners. */
    public void reservePorts() {
        net.reservePorts();
    }

    /**
     * Powers off the node's machine. Peers are not notified, and all traffic to it is dropped until the name is hosted
     * again. Segments of old connections then get a reset.
     */
    public void losePower() {
        runtime.atSafepoint(() -> {
            if (terminate(Termination.POWER_LOSS)) {
                runtime.network().powerOff(endpoint);
            }
        });
    }

    void killNow() {
        terminate(Termination.KILL);
    }

    /** Terminates the node when the runtime closes, leaving no sockets in the kernel. */
    void shutdown() {
        terminate(Termination.RUNTIME_CLOSED);
    }

    private enum Termination {
        KILL,
        POWER_LOSS,
        RUNTIME_CLOSED;

        void close(List<OwnedStream> streams) {
            for (OwnedStream stream : streams) {
                if (this == POWER_LOSS) {
                    stream.onPowerLoss();
                } else if (this == KILL || !stream.releaseSocket()) {
                    stream.abandon();
                }
            }
        }
    }

    private boolean terminate(Termination termination) {
        if (terminated) {
            return false;
        }
        state = State.DEAD;
        releaseReferences();
        termination.close(unflushed);
        unflushed.clear();
        termination.close(new ArrayList<>(streams));
        if (termination == Termination.POWER_LOSS) {
            net.onPowerLoss();
        } else {
            net.close();
        }
        runtime.removeHost(this);
        realTimeTimers.limitClockSpeed(false);
        terminated = true;
        return true;
    }

    /** Drops all references to the node's data. Runs first, because the rest of the termination may need the memory. */
    private void releaseReferences() {
        endOfIteration = NO_OP;
        backlog.clear();
        skipping.clear();
        net.forgetMaster();
        loop.cancelTimers(this);
    }

    /** Returns true if the dead node still has sockets, which are silent or still draining over a faulty link. */
    boolean hasLingeringSockets() {
        return !streams.isEmpty();
    }

    void releaseSockets() {
        new ArrayList<>(streams).forEach(OwnedStream::releaseSocket);
    }

    private void handleBacklog() {
        // An event may pause the node again. Later events then wait for the next resume.
        while (isRunnable() && !backlog.isEmpty()) {
            run(backlog.remove());
        }
    }

    @Override
    public void deliver(Runnable event) {
        if (isRunnable() && backlog.isEmpty()) {
            run(event);
        } else if (state != State.DEAD && failure == null) {
            try {
                backlog.add(event);
            } catch (OutOfMemoryError e) {
                markFailed(e); // a crash is safer than a lost event
            }
        }
    }

    private boolean isRunnable() {
        return state == State.RUNNING && !asleep && failure == null;
    }

    private void run(Runnable event) {
        if (!isRunnable()) {
            return;
        }
        try {
            markDirty();
            loop.trace(ordinal);
            event.run();
        } catch (Throwable e) {
            markFailed(e);
        }
    }

    @Override
    public boolean isReady() {
        return isRunnable() && backlog.isEmpty();
    }

    @Override
    public boolean catchUp() {
        loop.replicate();
        return !ReplicationInbox.isRelayedByOtherLoop(this);
    }

    @Override
    public void whenCaughtUp(Runnable task) {
        ReplicationInbox.afterRelays(this, task);
    }

    void addExternalPeers(List<Address> peers) {
        for (OwnedStream stream : streams) {
            if (stream instanceof SocketStream socket && socket.plane() == StreamPlane.BUS && socket.isConnected()) {
                peers.add(socket.remote());
            }
        }
    }

    /** Returns true if the node is connected to a server outside the runtime. */
    boolean hasRealPeer() {
        for (OwnedStream stream : streams) {
            if (stream instanceof SocketStream socket && socket.leadsToServer()) {
                return true;
            }
        }
        return false;
    }

    void refreshStreams() {
        new ArrayList<>(streams).forEach(OwnedStream::updateIo); // a stream may close and remove itself
    }

    @Override
    public void fail(Throwable cause) {
        markFailed(cause);
    }

    /**
     * Records an unexpected exception. The node runs nothing more and is terminated at the end of the iteration.
     * Allocates nothing.
     */
    void markFailed(Throwable cause) {
        if (failure == null && state != State.DEAD) {
            failure = cause;
            loop.scheduleTermination(this);
        }
    }

    /** If this node has failed, terminates the failed nodes of its loop at once. Called at a safepoint. */
    public void terminateIfFailed() {
        if (failure != null) {
            loop.terminateFailed();
        }
    }

    /** Terminates a failed node. Can be called again if it throws {@code OutOfMemoryError}. */
    void terminateFailed() {
        Throwable cause = Objects.requireNonNull(failure);
        try {
            killNow();
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Throwable e) { // a socket or port that could not be closed
            runtime.removeHost(this);
            terminated = true;
            if (e != cause) {
                cause.addSuppressed(e);
            }
        }
        if (onFailure == null) {
            SafeLog.log(LOG, Level.ERROR, "", endpoint, ": stopped after an internal failure", cause);
        } else {
            onFailure.accept(cause);
        }
    }

    @Override
    public void markDirty() {
        if (!dirty) {
            loop.markDirty(this);
            dirty = true;
        }
    }

    void endIteration() {
        dirty = false;
        try {
            if (sleepPending) {
                sleepPending = false;
                beginSleep();
            }
            if (!isRunnable()) {
                return; // output is held until the node resumes
            }
            endOfIteration.run();
            if (asleep) {
                return; // the disk is slow; output that depends on the write is held until the node wakes
            }
        } catch (Throwable e) {
            markFailed(e);
        }
        List<OwnedStream> batch = unflushed;
        unflushed = flushing;
        flushing = batch;
        try {
            boolean replicationFirst = loop.poller != null; // another thread may react to a reply at once
            for (int i = 0; replicationFirst && i < batch.size(); i++) {
                if (batch.get(i).plane() == StreamPlane.REPLICATION) {
                    flush(batch.get(i));
                }
            }
            for (int i = 0; i < batch.size(); i++) {
                if (!replicationFirst || batch.get(i).plane() != StreamPlane.REPLICATION) {
                    flush(batch.get(i));
                }
            }
        } catch (Throwable e) {
            markFailed(e);
        }
        batch.clear();
    }

    private void flush(OwnedStream stream) {
        try {
            stream.flush();
        } catch (OutOfMemoryError _) { // safe to retry: unsent data is still queued
            loop.awaitMemory();
            stream.flush();
        }
    }

    @Override
    public void flushLater(OwnedStream sender) {
        unflushed.add(sender);
        markDirty();
    }

    @Override
    public void addStream(OwnedStream stream) {
        streams.add(stream);
    }

    @Override
    public void removeStream(OwnedStream stream) {
        streams.remove(stream);
    }

    Timers.Timer after(long delayMs, Runnable task) {
        return after(delayMs, SkipPolicy.END_BEFORE, task);
    }

    Timers.Timer after(long delayMs, SkipPolicy policy, Runnable task) {
        if (delayMs < 0) {
            throw new IllegalArgumentException("delayMs=" + delayMs + " must not be negative");
        }
        if (state == State.DEAD) {
            return () -> {};
        }
        // Cap the delay to avoid overflow.
        long localNs = clock.iterationNs() + Math.min(delayMs, TimeLimits.MAX_TIME.toMillis()) * NANOS_PER_MILLI;
        long atNs = clock.baseNs(localNs);
        if (policy == SkipPolicy.POSTPONE && runtime.isProduction()) {
            atNs = HeartbeatTimers.align(delayMs, atNs);
        }
        while (true) {
            try {
                return loop.schedule(this, localNs, atNs, policy, task);
            } catch (OutOfMemoryError e) {
                loop.awaitMemory(e);
            }
        }
    }

    @Override
    public String toString() {
        return endpoint + " " + state;
    }
}
