package io.clusterjar.runtime;

import io.clusterjar.base.Fifo;
import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Memory;
import io.clusterjar.base.Warnings;
import io.clusterjar.net.Address;
import io.clusterjar.net.Net;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.tcp.Poller;
import io.clusterjar.runtime.real.SocketOwner;
import io.clusterjar.runtime.real.SocketStream;
import io.clusterjar.time.RandomSource;
import io.clusterjar.time.TimeLimits;
import io.clusterjar.time.Timers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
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
    private static final Logger LOG = LazyLogger.of(NodeHost.class);
    private static final long NANOS_PER_MILLI = 1_000_000;

    private enum State {
        RUNNING,
        /** Stopped as by SIGSTOP. Events are queued. */
        PAUSED,
        /** Killed or closed. No more callbacks run. */
        DEAD
    }

    private final World world;
    private final String endpoint;
    private final int ordinal;
    private final EventLoop loop;
    private final SkewedClock clock;
    private final LiveTimers liveTimers = new LiveTimers(this);
    private final RandomSource random;
    private final HostNet net;
    private final Memory memory;
    private final Set<Flushable> streams = new LinkedHashSet<>();
    /** Events queued while the node is suspended. Tests replace it with a queue that cannot grow. */
    Fifo<Runnable> backlog = new Fifo<>();

    private List<Flushable> unflushed = new ArrayList<>();
    private List<Flushable> flushing = new ArrayList<>();
    private Runnable endOfTurn = () -> {};
    private @Nullable Consumer<Throwable> onFailure;
    private volatile State state = State.RUNNING;
    /** True during a {@link #sleep}, regardless of the state. */
    private volatile boolean asleep;

    private boolean fallsAsleep;
    private Runnable whenAwake = () -> {};
    private @Nullable Throwable failure;
    private boolean touched;
    private boolean ended;

    /** The next failed node in the loop's termination list. */
    @Nullable
    NodeHost nextDoomed;

    NodeHost(World world, String endpoint, int ordinal, EventLoop loop, RandomSource random) {
        this.ordinal = ordinal;
        this.world = world;
        this.endpoint = endpoint;
        this.loop = loop;
        this.random = random;
        this.clock = new SkewedClock(this, loop, world.time());
        this.net = new HostNet(world, this, loop);
        this.memory = world.memory();
    }

    /**
     * Sets the node's callbacks. Called before the node runs, at a safepoint or on its loop.
     *
     * @param atEndOfTurn runs after each batch of events, before the node's output is flushed
     * @param whenFailed receives an unexpected exception after it has killed the node
     */
    public void attach(Runnable atEndOfTurn, Consumer<Throwable> whenFailed) {
        this.endOfTurn = atEndOfTurn;
        this.onFailure = whenFailed;
    }

    @Override
    public String endpoint() {
        return endpoint;
    }

    public SkewedClock clock() {
        return clock;
    }

    public Timers timers() {
        return world.followsRealTime() ? liveTimers : this::after;
    }

    boolean limitsClockSpeed() {
        return liveTimers.limitsClockSpeed();
    }

    /** Returns a random source derived from the seed, the endpoint name and the incarnation. */
    public RandomSource random() {
        return random;
    }

    public Net net() {
        return net;
    }

    /**
     * Runs {@code task} on the loop after the current work, even if the node is suspended or dead. Called on the loop
     * or at a safepoint.
     */
    public void soon(Runnable task) {
        loop.schedule(world.time().nowNs(), task);
    }

    /**
     * Runs slow work, such as an fsync, off the node's loop.
     *
     * @param atLeastMs the minimum duration on the node's clock
     * @param work runs on a background thread, or immediately in virtual time; null for a plain delay
     * @param whenDone called on the loop with the failure or null, unless the node has died
     */
    public void aside(long atLeastMs, @Nullable Runnable work, Consumer<@Nullable Throwable> whenDone) {
        if (work == null) {
            after(atLeastMs, () -> whenDone.accept(null));
            return;
        }
        long endNs = clock.turnNs() + atLeastMs * NANOS_PER_MILLI;
        // Allocate the callbacks first. The heap may be full afterwards, and the completion must not be lost.
        @Nullable Throwable[] thrown = new Throwable[1];
        Runnable end = () -> whenDone.accept(thrown[0]);
        Runnable back = () -> after(Math.max(0, (endNs - clock.turnNs()) / NANOS_PER_MILLI), end);
        world.aside(() -> {
            thrown[0] = Calls.thrownBy(work);
            loop.postSurely(back);
        });
    }

    public Memory memory() {
        return memory;
    }

    @Override
    public @Nullable String speaker(String from) {
        return world.speaker(from);
    }

    World world() {
        return world;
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
    public EventLoop lane() {
        return loop;
    }

    @Override
    public boolean isAlive() {
        return state != State.DEAD;
    }

    @Override
    public boolean standsStill() {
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
     * @param whenAwake called on the loop when the node wakes, unless it has died
     */
    public void sleep(long durationMs, Runnable whenAwake) {
        if (durationMs <= 0 || state == State.DEAD) {
            return;
        }
        clock.leap(Math.min(durationMs, TimeLimits.MAX_TIME.toMillis()) * NANOS_PER_MILLI);
        this.whenAwake = whenAwake;
        asleep = true;
        fallsAsleep = true;
        touch(); // the sleep starts at the end of the iteration
    }

    private void fallAsleep() {
        net.refreshSockets();
        loop.schedule(clock.awaitBase(), () -> {
            asleep = false;
            if (state != State.DEAD) {
                goOn(whenAwake);
            }
        });
    }

    /** Suspends the node like SIGSTOP. Peers can still connect and send, but it runs no handlers or timers. */
    public void pause() {
        world.atSafepoint(() -> {
            if (state == State.RUNNING) {
                state = State.PAUSED;
                liveTimers.limitClockSpeed(false);
                net.refreshSockets();
            }
        });
    }

    /** Resumes the node and processes the queued events. */
    public void resume() {
        world.atSafepoint(() -> {
            if (state == State.PAUSED) {
                state = State.RUNNING;
                goOn(() -> {});
            }
        });
    }

    /** Continues after a pause or sleep. Any error fails the node, which would otherwise hang. */
    private void goOn(Runnable first) {
        try {
            net.refreshSockets();
            first.run();
            touch(); // flush held output in this iteration, and process the backlog in the next
            loop.hand(loop, () -> loop.hand(loop, this::handleBacklog));
        } catch (Throwable e) {
            failed(e);
        }
    }

    /**
     * Kills the node like SIGKILL. Listeners close, and timers and queued events are dropped. Streams end, with a reset
     * if data was unread. The name and ports can be reused when this returns.
     */
    public void kill() {
        world.atSafepoint(this::die);
    }

    /** Reserves the ports for a restart. Called before a clean shutdown, in which the node closes its own listeners. */
    public void keepPorts() {
        net.keepPorts();
    }

    /**
     * Powers off the node's machine. Peers are not notified, and all traffic to it is dropped until the name is hosted
     * again. Segments of old connections then get a reset.
     */
    public void losePower() {
        world.atSafepoint(() -> {
            if (end(Flushable::vanish, net::vanish)) {
                world.network().powerOff(endpoint);
            }
        });
    }

    void die() {
        end(Flushable::abandon, net::close);
    }

    /** Terminates the node when the runtime closes, leaving no sockets in the kernel. */
    void leave() {
        end(
                stream -> {
                    if (!stream.clearAway()) {
                        stream.abandon();
                    }
                },
                net::close);
    }

    private boolean end(Consumer<Flushable> ending, Runnable closing) {
        if (ended) {
            return false;
        }
        state = State.DEAD;
        letGo();
        unflushed.forEach(ending);
        unflushed.clear();
        new ArrayList<>(streams).forEach(ending);
        closing.run();
        world.forget(this);
        liveTimers.limitClockSpeed(false);
        ended = true;
        return true;
    }

    /** Drops all references to the node's data. Runs first, because the rest of the termination may need the memory. */
    private void letGo() {
        endOfTurn = () -> {};
        backlog.clear();
        loop.forget(this);
    }

    /** Returns true if the dead node still has sockets, which are silent or still draining over a faulty link. */
    boolean hasRemains() {
        return !streams.isEmpty();
    }

    void clearAway() {
        new ArrayList<>(streams).forEach(Flushable::clearAway);
    }

    private void handleBacklog() {
        // An event may pause the node again. Later events then wait for the next resume.
        while (isAwake() && !backlog.isEmpty()) {
            run(backlog.remove());
        }
    }

    @Override
    public void deliver(Runnable event) {
        if (isAwake() && backlog.isEmpty()) {
            run(event);
        } else if (state != State.DEAD && failure == null) {
            try {
                backlog.add(event);
            } catch (OutOfMemoryError e) {
                failed(e); // a crash is safer than a lost event
            }
        }
    }

    private boolean isAwake() {
        return state == State.RUNNING && !asleep && failure == null;
    }

    private void run(Runnable event) {
        if (!isAwake()) {
            return;
        }
        try {
            touch();
            loop.trace(ordinal);
            event.run();
        } catch (Throwable e) {
            failed(e);
        }
    }

    @Override
    public boolean isReady() {
        return isAwake() && backlog.isEmpty();
    }

    void addPeersOutside(List<Address> peers) {
        for (Flushable stream : streams) {
            if (stream instanceof SocketStream socket && socket.plane() == StreamPlane.BUS && socket.isConnected()) {
                peers.add(socket.remote());
            }
        }
    }

    void refreshStreams() {
        new ArrayList<>(streams).forEach(Flushable::serve); // a stream may close and remove itself
    }

    @Override
    public void fail(Throwable cause) {
        failed(cause);
    }

    /**
     * Records an unexpected exception. The node runs nothing more and is terminated at the end of the iteration.
     * Allocates nothing.
     */
    void failed(Throwable cause) {
        if (failure == null && state != State.DEAD) {
            failure = cause;
            loop.doom(this);
        }
    }

    /** Terminates a failed node. Can be called again if it throws {@code OutOfMemoryError}. */
    void bury() {
        Throwable cause = Objects.requireNonNull(failure);
        try {
            die();
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Throwable e) { // a socket or port that could not be closed
            world.forget(this);
            ended = true;
            if (e != cause) {
                cause.addSuppressed(e);
            }
        }
        if (onFailure == null) {
            Warnings.log(LOG, Level.ERROR, "", endpoint, ": stopped after an internal failure", cause);
        } else {
            onFailure.accept(cause);
        }
    }

    @Override
    public void touch() {
        if (!touched) {
            loop.touch(this);
            touched = true;
        }
    }

    void endTurn() {
        touched = false;
        try {
            if (fallsAsleep) {
                fallsAsleep = false;
                fallAsleep();
            }
            if (!isAwake()) {
                return; // output is held until the node resumes
            }
            endOfTurn.run();
            if (asleep) {
                return; // the disk is slow; output that depends on the write is held until the node wakes
            }
        } catch (Throwable e) {
            failed(e);
        }
        List<Flushable> batch = unflushed;
        unflushed = flushing;
        flushing = batch;
        try {
            for (int i = 0; i < batch.size(); i++) {
                flush(batch.get(i));
            }
        } catch (Throwable e) {
            failed(e);
        }
        batch.clear();
    }

    private void flush(Flushable stream) {
        try {
            stream.flush();
        } catch (OutOfMemoryError e) { // safe to retry: unsent data is still queued
            loop.awaitMemory();
            stream.flush();
        }
    }

    @Override
    public void flushLater(Flushable sender) {
        unflushed.add(sender);
        touch();
    }

    @Override
    public void adopt(Flushable stream) {
        streams.add(stream);
    }

    @Override
    public void release(Flushable stream) {
        streams.remove(stream);
    }

    Timers.Timer after(long delayMs, Runnable task) {
        if (delayMs < 0) {
            throw new IllegalArgumentException("delayMs=" + delayMs + " must not be negative");
        }
        if (state == State.DEAD) {
            return () -> {};
        }
        // Cap the delay to avoid overflow.
        long localNs = clock.turnNs() + Math.min(delayMs, TimeLimits.MAX_TIME.toMillis()) * NANOS_PER_MILLI;
        while (true) {
            try {
                return loop.schedule(this, localNs, clock.baseNs(localNs), task);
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
