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
 * The lives of a deployment's nodes: each begins at its place, is held up and asked things, and ends in order or not. Any
 * thread may call that is not a node's own.
 */
public final class Lives {
    /** How long an answer may take that waits for a disk, in real time. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Launcher launcher;
    private final World world;
    private final Recorder recorder;
    private final Formation formation;
    /** Where files stay when the deployment ends. */
    private @Nullable DeploymentFiles files;

    private volatile DeploymentListener listener = DeploymentListener.NONE;

    Lives(Launcher launcher, World world, Recorder recorder, Formation formation) {
        this.launcher = launcher;
        this.world = world;
        this.recorder = recorder;
        this.formation = formation;
    }

    /** Says who writes down what happens to nodes. Before the first life begins. */
    void files(DeploymentFiles newFiles) {
        files = newFiles;
    }

    // ---- who hears of them

    /** Who hears what happens from now on. */
    public void listener(DeploymentListener newListener) {
        world.atSafepoint(() -> listener = newListener);
    }

    /** Says who hears what happens as well, until it is gone. */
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

    // ---- beginning

    /** Lets somebody live at a place, who listens, but takes part in nothing yet. */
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

    /** A node does not end because there is no memory to note what it does: all is noted once there is. */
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

    // ---- ending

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
        } catch (RuntimeException | Error e) { // it may have failed for the same reason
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

    /** Ends a node at once: its memory is gone, its kernel ends its connections. */
    public void crash(Member member) {
        end(member, NodeHost::kill, EventKind.CRASHED);
    }

    /** Ends a node that has done all that was left to do: {@code SHUTDOWN}. */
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
     * Ends a node's whole machine: its connections fall silent, and what is not synced on its disk is gone.
     *
     * @throws IllegalStateException when its files are not in memory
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

    /** Ends a node in order; its ports are kept for it. */
    public void stop(Member member) {
        stop(member, true);
    }

    /**
     * Ends a node in order.
     *
     * @param comesBack whether it may live again, and wants its ports then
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

    // ---- between

    /**
     * Stops a node where it stands.
     *
     * @throws IllegalStateException when it does not run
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

    /** Lets a paused node go on. */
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
     * Runs a command on a node from inside; the reply as RESP2 bytes. Where clients wait for a script to end, and have
     * their replies when what they changed lasts, this does, too, and holds up nobody: but called while all nodes stand
     * still, it lets them do so until then.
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

    /** Lets a node do something as its own command, which is refused to nobody; no reply waits for a disk. */
    public void carryOut(Member member, byte[]... words) {
        ask(member, () -> {
            member.node().carryOut(Args.of(words));
            member.endTurn();
            return null;
        });
    }

    /**
     * Lets many orders be one turn of a node: see {@link io.clusterjar.node.NodeInside#together}. One who cannot write
     * down what they have changed ends.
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
        if (over && host.isAlive()) { // it was paused meanwhile, and may be so for long
            ask(member, visit::finish);
            return;
        }
        world.atSafepoint(member::resident); // says why, if the node is down
        throw new IllegalStateException(member.name()
                + (over ? " was killed before it replied" : " did not reply within " + Durations.format(PATIENCE)));
    }

    /**
     * Lets a node do something for a caller. One whose disk fails it meanwhile ends, as it does when it is asked over
     * the network; so does one that an error has stopped half-way, but for a want of memory that it can live with.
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
