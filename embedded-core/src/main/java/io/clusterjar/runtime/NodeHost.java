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
 * Where one node lives: its ports (clock, timers, chance, network) and its life (pause, resume, kill). The ports are
 * used on the node's loop only, or at a safepoint; the life is any thread's to command.
 */
public final class NodeHost implements SocketOwner {
    private static final Logger LOG = LazyLogger.of(NodeHost.class);
    private static final long NANOS_PER_MILLI = 1_000_000;

    private enum State {
        RUNNING,
        /** Stopped as by SIGSTOP: events pile up. */
        PAUSED,
        /** Killed or closed: nothing of it runs any more. */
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
    /** What piled up while it stood still. Tests put one here that has no room. */
    Fifo<Runnable> backlog = new Fifo<>();

    private List<Flushable> unflushed = new ArrayList<>();
    private List<Flushable> flushing = new ArrayList<>();
    private Runnable endOfTurn = () -> {};
    private @Nullable Consumer<Throwable> onFailure;
    private volatile State state = State.RUNNING;
    /** Whether it waits for time to pass, be it running or paused. */
    private volatile boolean asleep;

    private boolean fallsAsleep;
    private Runnable whenAwake = () -> {};
    private @Nullable Throwable failure;
    private boolean touched;
    private boolean ended;

    /** The next node that failed on the same loop and is to end. */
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
     * Says what is called after each batch of the node's callbacks, before what it wrote is sent, and who hears when
     * the node throws an exception that nobody expected, after which it is dead. Called before the node does anything,
     * at a safepoint or on its loop.
     */
    public void attach(Runnable atEndOfTurn, Consumer<Throwable> whenFailed) {
        this.endOfTurn = atEndOfTurn;
        this.onFailure = whenFailed;
    }

    /** The name that faults know the node by. */
    @Override
    public String endpoint() {
        return endpoint;
    }

    /** The node's clock, with its skew and drift. */
    public SkewedClock clock() {
        return clock;
    }

    /** The node's timers. */
    public Timers timers() {
        return world.followsRealTime() ? liveTimers : this::after;
    }

    boolean limitsClockSpeed() {
        return liveTimers.limitsClockSpeed();
    }

    /** The node's chance: it depends on the world's seed and the endpoint's name. */
    public RandomSource random() {
        return random;
    }

    /** The node's network. */
    public Net net() {
        return net;
    }

    /**
     * Runs {@code task} on the node's loop once what it does now is over, also when the node stands still or has ended.
     * On its loop, or at a safepoint.
     */
    public void soon(Runnable task) {
        loop.schedule(world.time().nowNs(), task);
    }

    /**
     * Does what takes a while, such as making a file last, away from the node's loop.
     *
     * @param atLeastMs how long it takes at least, by the node's clock
     * @param work runs on a thread of the world's own in a live world, at once in a stepped one; null when only the
     *     time is to pass
     * @param whenDone is called on the loop with what {@code work} threw, or null; not when the node has ended
     */
    public void aside(long atLeastMs, @Nullable Runnable work, Consumer<@Nullable Throwable> whenDone) {
        if (work == null) {
            after(atLeastMs, () -> whenDone.accept(null));
            return;
        }
        long endNs = clock.turnNs() + atLeastMs * NANOS_PER_MILLI;
        // Made before the work is done: there may be no memory for it afterwards, and somebody waits.
        @Nullable Throwable[] thrown = new Throwable[1];
        Runnable end = () -> whenDone.accept(thrown[0]);
        Runnable back = () -> after(Math.max(0, (endNs - clock.turnNs()) / NANOS_PER_MILLI), end);
        world.aside(() -> {
            thrown[0] = Calls.thrownBy(work);
            loop.postSurely(back);
        });
    }

    /** What the node may claim of memory. */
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

    /** Whether it is neither killed nor closed. */
    @Override
    public boolean isAlive() {
        return state != State.DEAD;
    }

    /** Whether it handles nothing now, for it is paused or asleep. */
    @Override
    public boolean standsStill() {
        return state == State.PAUSED || asleep;
    }

    /** Whether it sleeps. */
    @Override
    public boolean isAsleep() {
        return asleep;
    }

    /**
     * Lets it do nothing at all for {@code durationMs}, as a process that sleeps within a call: what is left of this
     * turn of its own sees the time as passed, then it stands still until it has. What it wrote leaves afterwards.
     * Sleeping again within the turn adds up; fifty years are the most. Other nodes on its loop go on.
     *
     * @param whenAwake is called on the loop when it goes on, unless it has ended
     */
    public void sleep(long durationMs, Runnable whenAwake) {
        if (durationMs <= 0 || state == State.DEAD) {
            return;
        }
        clock.leap(Math.min(durationMs, TimeLimits.MAX_TIME.toMillis()) * NANOS_PER_MILLI);
        this.whenAwake = whenAwake;
        asleep = true;
        fallsAsleep = true;
        touch(); // its sleep begins at the end of the turn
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

    /** Stops it as SIGSTOP does: others can still connect and send, nobody answers, its timers wait. */
    public void pause() {
        world.atSafepoint(() -> {
            if (state == State.RUNNING) {
                state = State.PAUSED;
                liveTimers.limitClockSpeed(false);
                net.refreshSockets();
            }
        });
    }

    /** Goes on: what piled up is handled now, time having passed. */
    public void resume() {
        world.atSafepoint(() -> {
            if (state == State.PAUSED) {
                state = State.RUNNING;
                goOn(() -> {});
            }
        });
    }

    /** It stood still and goes on. A node that could not would be waited for without end: it fails. */
    private void goOn(Runnable first) {
        try {
            net.refreshSockets();
            first.run();
            touch(); // what it had written leaves at the end of this turn, and what piled up is handled in the next
            loop.hand(loop, () -> loop.hand(loop, this::handleBacklog));
        } catch (Throwable e) {
            failed(e);
        }
    }

    /**
     * Ends it at once, as SIGKILL does: doors are closed, timers and queues dropped, and its kernel ends its streams,
     * with a reset where it had left bytes unread. When this returns the name can be hosted and the ports be bound
     * again.
     */
    public void kill() {
        world.atSafepoint(this::die);
    }

    /** Its node will close its doors itself and then end: their ports are kept, as those of a node that is killed. */
    public void keepPorts() {
        net.keepPorts();
    }

    /**
     * Ends its whole machine: nobody hears of it, what is sent to it disappears, and who connects to it waits in vain,
     * until the name is hosted again. Then its kernel answers with resets what it knows nothing of.
     */
    public void losePower() {
        world.atSafepoint(() -> {
            if (end(Flushable::vanish, net::vanish)) {
                world.network().powerOff(endpoint);
            }
        });
    }

    /** Ends it as its process does that is killed. */
    void die() {
        end(Flushable::abandon, net::close);
    }

    /** Ends it together with its world: nothing is to be left in the machine's kernel. */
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

    /**
     * Refers to nothing any more that leads to the node's keys: first of all, for the rest of the end may need the
     * memory.
     */
    private void letGo() {
        endOfTurn = () -> {};
        backlog.clear();
        loop.forget(this);
    }

    /**
     * Whether sockets are left of it, although it is dead: they are silent, or say their last words over a bad link.
     */
    boolean hasRemains() {
        return !streams.isEmpty();
    }

    /** Ends what is left of it, because its world ends. */
    void clearAway() {
        new ArrayList<>(streams).forEach(Flushable::clearAway);
    }

    private void handleBacklog() {
        // An event may pause the node again; what is behind it then waits for the next resumption.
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
                failed(e); // it would never hear of this: better it ends than that it is wrong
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
        new ArrayList<>(streams).forEach(Flushable::serve); // one that only waited for this ends, and is released
    }

    /** The node cannot go on: it ends after this turn. On its loop, or at a safepoint. */
    @Override
    public void fail(Throwable cause) {
        failed(cause);
    }

    /** It threw what nobody expected: it does nothing more, and ends at the end of the turn. Needs no memory. */
    void failed(Throwable cause) {
        if (failure == null && state != State.DEAD) {
            failure = cause;
            loop.doom(this);
        }
    }

    /** Ends it because it failed. When there is too little memory for that, this throws and can be called again. */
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
                return; // what it wrote before leaves when it goes on
            }
            endOfTurn.run();
            if (asleep) {
                return; // its disk takes long: what rests on that leaves when it has woken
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
        } catch (OutOfMemoryError e) { // what it has not sent, it still has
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
        // Whoever waits longer than time can be counted waits for ever.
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
