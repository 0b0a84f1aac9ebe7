package io.clusterjar.launch;

import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.node.NodePorts;
import io.clusterjar.node.RedisNode;
import io.clusterjar.node.Resident;
import io.clusterjar.persistence.FaultyDisk;
import io.clusterjar.protocol.Args;
import io.clusterjar.requests.KilledInTurn;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.World;
import io.clusterjar.time.Durations;
import io.clusterjar.timeline.EventKind;
import io.clusterjar.timeline.Recorder;
import io.clusterjar.timeline.TimelineLane;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts, stops, crashes and pauses a deployment's nodes, and runs in-process commands on them. Callable from any
 * thread except a node's own.
 */
public final class Lives {
    /** Real-time limit for a reply that waits for the disk or a script. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Launcher launcher;
    private final World world;
    private final Recorder recorder;
    private final Formation formation;
    /** Null unless the deployment has a persistent directory. */
    private @Nullable DeploymentFiles files;

    private volatile DeploymentListener listener = DeploymentListener.NONE;

    Lives(Launcher launcher, World world, Recorder recorder, Formation formation) {
        this.launcher = launcher;
        this.world = world;
        this.recorder = recorder;
        this.formation = formation;
    }

    /** Sets the persistent metadata. Called before the first node starts. */
    void files(DeploymentFiles newFiles) {
        files = newFiles;
    }

    // ---- listeners

    /** Replaces all listeners. */
    public void listener(DeploymentListener newListener) {
        world.atSafepoint(() -> listener = newListener);
    }

    /** Adds a listener and removes expired ones. */
    public void alsoTell(DeploymentListener another) {
        world.atSafepoint(() -> listener = BothListeners.of(BothListeners.left(listener), another));
    }

    void tell(Member member, EventKind event, String text) {
        recorder.record(event, lane(member), null, text);
        listener.onEvent(member.name(), event.label());
        listener.onChange(member.name());
    }

    TimelineLane lane(Member member) {
        return recorder.lane(member.name(), TimelineLane.Type.NODE);
    }

    // ---- starting

    /** Creates a new incarnation of the node. It listens, but does not yet replicate or gossip. */
    void bring(Member member) {
        NodeHost host = world.host(member.name());
        try {
            Place place = member.place();
            ServerConfig config = place.config().copy();
            NodePorts ports =
                    new NodePorts(host.clock(), host.timers(), host.random(), host.net(), member.disk(), host.memory());
            TimelineLane lane = lane(member);
            EventTrace trace = new EventTrace(recorder, lane, () -> listener);
            NodeProcess process = new NodeProcess(launcher, member, host);
            member.disk().serve(process);
            Resident resident = place.maker().make(ports, config, member.home(), trace, process);
            Watch watch = watch(member, resident);
            host.attach(
                    () -> {
                        resident.endTurn();
                        look(watch, host);
                        recordMove(member);
                    },
                    failure -> failed(member, failure));
            member.came(host, resident, watch);
            launcher.requests().tell(member);
            recorder.address(lane, resident.address());
            tell(member, EventKind.STARTED, resident.address().toString());
        } catch (RuntimeException | Error e) {
            host.kill();
            throw e;
        }
    }

    /** Updates the address of a node that has changed its port or host. */
    void recordMove(Member member) {
        if (member.moved()) {
            recorder.address(lane(member), member.address());
        }
    }

    /** Records state changes. If memory runs out, waits and records the full state instead of failing the node. */
    private static void look(Watch watch, NodeHost host) {
        try {
            watch.look();
        } catch (OutOfMemoryError e) {
            host.memory().await();
            watch.tellAll();
        }
    }

    private Watch watch(Member member, Resident resident) {
        if (resident instanceof RedisNode node) {
            Watch watch = new NodeWatch(recorder, lane(member), node);
            if (formation.rewritesRoles()) {
                watch = new RoleMemory(member, node, watch);
            }
            return files == null ? watch : files.watch(member, node, watch);
        }
        return Watch.NONE;
    }

    // ---- stopping

    private void failed(Member member, Throwable failure) {
        if (failure instanceof KilledInTurn) {
            member.ended();
            noteEnd(member);
            tell(member, EventKind.CRASHED, "");
            launcher.requests().killed(member);
            return;
        }
        member.failed(failure);
        try {
            noteEnd(member);
        } catch (RuntimeException | Error e) { // may fail for the same reason as the node
            if (e != failure) {
                failure.addSuppressed(e);
            }
        }
        tell(member, EventKind.FAILED, failure.toString());
        listener.onFailure(member.name(), failure);
        Warnings.log(
                LazyLogger.of(Lives.class),
                failure instanceof FaultyDisk.DiskFailure ? Level.DEBUG : Level.ERROR,
                member.name() + ": stopped after an internal failure",
                failure);
    }

    private void noteEnd(Member member) {
        if (files != null && member.index() != Member.NOT_PLANNED) {
            files.ended(member);
        }
    }

    /** Kills a node like SIGKILL. */
    public void crash(Member member) {
        end(member, NodeHost::kill, EventKind.CRASHED);
    }

    /** Ends a node's process after {@code SHUTDOWN}. */
    public void exit(Member member) {
        world.atSafepoint(() -> {
            if (!member.isDown()) {
                member.resident().leaveInOrder();
            }
            end(member, NodeHost::kill, EventKind.STOPPED);
        });
    }

    private void end(Member member, Consumer<NodeHost> ending, EventKind kind) {
        world.atSafepoint(() -> {
            if (!member.isDown()) {
                NodeHost host = member.host();
                member.ended();
                ending.accept(host);
                noteEnd(member);
                tell(member, kind, "");
            }
        });
    }

    /**
     * Powers off a node's machine. Its connections go silent, and unsynced data is lost.
     *
     * @throws IllegalStateException if its disk is not in memory
     */
    public void losePower(Member member) {
        if (!member.disk().isInMemory()) {
            throw new IllegalStateException("Cannot simulate a power loss on " + member.name()
                    + " because it stores its files in a directory. Use in-memory storage");
        }
        world.atSafepoint(() -> {
            if (!member.isDown()) {
                end(member, NodeHost::losePower, EventKind.CRASHED);
                member.disk().losePower();
            }
        });
    }

    /** Shuts a node down cleanly and reserves its ports. */
    public void stop(Member member) {
        stop(member, true);
    }

    /**
     * Shuts a node down cleanly.
     *
     * @param comesBack true to reserve its ports for a restart
     */
    void stop(Member member, boolean comesBack) {
        world.atSafepoint(() -> {
            if (!member.isDown()) {
                NodeHost host = member.host();
                if (comesBack) {
                    host.keepPorts();
                }
                member.leaveInOrder();
                member.resident().close();
                member.ended();
                host.kill();
                noteEnd(member);
                tell(member, EventKind.STOPPED, "");
            }
        });
    }

    // ---- pausing and commands

    /**
     * Suspends a node like SIGSTOP.
     *
     * @throws IllegalStateException if it is not running
     */
    public void pause(Member member) {
        world.atSafepoint(() -> {
            if (member.state() != Member.State.RUNNING) {
                throw new IllegalStateException(member.name() + " (" + member.address() + ") is not running");
            }
            member.resident().standsStill(true);
            member.host().pause();
            member.paused(true);
            tell(member, EventKind.PAUSED, "");
        });
    }

    public void resume(Member member) {
        world.atSafepoint(() -> {
            if (member.state() == Member.State.PAUSED) {
                member.resident().standsStill(false);
                member.host().resume();
                member.paused(false);
                tell(member, EventKind.RESUMED, "");
            }
        });
    }

    /**
     * Runs a command in-process and returns the RESP2 reply. Like a client, it waits for a running script and for the
     * fsync that the reply depends on. At a safepoint it completes that work synchronously, which blocks all nodes.
     */
    public byte[] execute(Member member, String... words) {
        Args args = Args.of(utf8(words));
        return visit(member, () -> member.execute(args));
    }

    private static byte[][] utf8(String... words) {
        byte[][] bytes = new byte[words.length][];
        for (int i = 0; i < words.length; i++) {
            bytes[i] = words[i].getBytes(StandardCharsets.UTF_8);
        }
        return bytes;
    }

    /**
     * Runs a command like {@link #execute}, but under its original name, whatever {@code rename-command} configures.
     */
    public byte[] administer(Member member, String... words) {
        return administer(member, utf8(words));
    }

    /** Runs a command with binary arguments. See {@link #administer(Member, String...)}. */
    public byte[] administer(Member member, byte[]... words) {
        Args args = Args.of(words);
        return visit(member, () -> member.administer(args));
    }

    private byte[] visit(Member member, Supplier<byte[]> command) {
        boolean waits = world.mayWait();
        NodeHost host = member.host();
        Visit visit = new Visit(member, command);
        boolean isOver = ask(member, () -> waits && !host.standsStill() ? visit.begin() : visit.finish());
        if (!isOver) {
            await(member, host, visit);
        }
        return visit.reply();
    }

    /** Runs an internal command on a node, without access checks and without waiting for the disk. */
    public void carryOut(Member member, byte[]... words) {
        ask(member, () -> {
            member.node().carryOut(Args.of(words));
            member.endTurn();
            return null;
        });
    }

    /**
     * Starts or ends a batch of commands that count as one iteration; see
     * {@link io.clusterjar.node.NodeInside#together}. The node fails if it cannot persist the changes.
     */
    public void together(Member member, boolean isOneTurn) {
        ask(member, () -> {
            member.node().inside().together(isOneTurn);
            return null;
        });
    }

    private void await(Member member, NodeHost host, Visit visit) {
        boolean[] kept = new boolean[1];
        boolean over = world.await(
                () -> {
                    kept[0] = host.isAlive() && visit.isOver();
                    return kept[0] || !host.isAlive() || host.standsStill();
                },
                PATIENCE,
                Duration.ZERO);
        if (kept[0]) {
            return;
        }
        if (over && host.isAlive()) { // the node was paused meanwhile, possibly for long
            ask(member, visit::finish);
            return;
        }
        world.atSafepoint(member::resident); // throws with the reason if the node is down
        throw new IllegalStateException(member.name()
                + (over ? " was killed before it replied" : " did not reply within " + Durations.format(PATIENCE)));
    }

    /**
     * Runs {@code action} on the node's loop. A disk failure or an {@code Error} fails the node, as it would for a
     * network client, unless it is an {@code OutOfMemoryError} that the node can survive.
     */
    <T extends @Nullable Object> T ask(Member member, Callable<T> question) {
        NodeHost host = member.host();
        return world.call(host, () -> {
            try {
                return question.call();
            } catch (UncheckedIOException e) {
                host.fail(e);
                throw e;
            } catch (KilledInTurn e) {
                host.fail(e);
                throw new IllegalStateException(member.name() + " was killed before it replied", e);
            } catch (Error e) {
                if (!(e instanceof OutOfMemoryError shortage && member.survives(shortage))) {
                    host.fail(e);
                }
                throw e;
            }
        });
    }
}
