package io.clusterjar.launch;

import io.clusterjar.base.Steps;
import io.clusterjar.runtime.World;
import io.clusterjar.timeline.EventKind;
import io.clusterjar.timeline.PacketWatch;
import io.clusterjar.timeline.Recorder;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts the nodes of a deployment in one runtime, and adds, removes, restarts and resets them. {@link Lives} has the
 * other lifecycle operations. Callable from any thread except a node's own.
 */
public final class Launcher implements AutoCloseable {
    /** Shorter advances are not recorded, because they would flood the timeline. */
    private static final long MIN_NOTED_ADVANCE_MS = 1000;

    private final LaunchSpec spec;
    private final World world;
    private final Recorder recorder;
    private final Roster roster = new Roster();
    private final Machines machines = new Machines(this);
    private final RequestWatch requests;
    private final Formation formation;
    /** Null unless the deployment has a persistent directory. */
    private @Nullable DeploymentFiles files;

    private final Lives lives;
    private final Proxies proxies;
    private final DelayedStarts delayedStarts;
    private volatile boolean whole = true;
    private volatile boolean replayable;

    private Launcher(LaunchSpec spec, World world, Formation formation) {
        this.spec = spec;
        this.world = world;
        this.formation = formation;
        recorder = new Recorder(spec.name(), world.seed(), world.time()::nowNs, world.time()::epochNs);
        requests = new RequestWatch(this, spec.journal());
        lives = new Lives(this, world, recorder, formation);
        delayedStarts = new DelayedStarts(world, this::hasStarted);
        proxies = new Proxies(world, lives);
        world.network().observe(new PacketWatch(recorder));
        world.atEnd(this::leave);
        if (spec.openBus()) {
            world.openBus();
        }
    }

    /**
     * Starts all nodes.
     *
     * @param world the runtime, which is closed with the deployment
     * @throws java.io.UncheckedIOException if a port or file is unavailable; nothing is left running
     */
    public static Launcher start(LaunchSpec spec, World world, Formation formation) {
        Launcher launcher = new Launcher(spec, world, formation);
        try {
            launcher.files = spec.disks()
                    .ownDisk()
                    .map(disk -> new DeploymentFiles(disk, launcher.roster, formation))
                    .orElse(null);
            if (launcher.files != null) {
                launcher.lives.files(launcher.files);
                formation.requireFits(launcher.files.before());
            }
            for (Place place : spec.places()) {
                launcher.roster.addFirst(launcher.settle(launcher.roster.nextIndex(), place));
            }
            boolean[] started = new boolean[1];
            launcher.world.atSafepoint(() -> {
                launcher.bringThoseWhoWereThere();
                launcher.members().forEach(launcher.lives::bring);
                launcher.join();
                started[0] = launcher.startThoseWhoHaveLoaded();
            });
            while (!started[0]) {
                launcher.delayedStarts.sleepWhileDelayed(launcher.members());
                launcher.world.atSafepoint(() -> started[0] = launcher.startThoseWhoHaveLoaded());
            }
            return launcher;
        } catch (RuntimeException | Error e) {
            launcher.close();
            throw e;
        }
    }

    /**
     * Continues loading, and starts all nodes together once all have loaded, so that a slow one is not marked as
     * failed. Returns true once they have started.
     */
    private boolean startThoseWhoHaveLoaded() {
        if (!DelayedStarts.load(members())) {
            return false;
        }
        members().stream().filter(Member::isLoading).forEach(Member::start); // a client may have stopped one meanwhile
        members().forEach(Member::tellAll);
        if (files != null) {
            files.begin();
        }
        return true;
    }

    /** Creates a stopped node and opens its disk. */
    private Member settle(int index, Place place) {
        return new Member(index, place, spec.disks().disk(place.name(), world.memory()));
    }

    private Member settleLater(int index) {
        return settle(index, Place.ofRedis(index, spec.parametersOfOthers(), 0));
    }

    /** Restores the node additions and removals of the previous deployment in this directory. */
    private void bringThoseWhoWereThere() {
        List<Integer> before = files == null ? List.of() : files.before().present();
        if (!before.isEmpty()) {
            members().stream()
                    .filter(member -> !before.contains(member.index()))
                    .forEach(roster::remove);
            before.stream()
                    .filter(index -> index >= spec.places().size())
                    .forEach(index -> roster.add(settleLater(index)));
        }
    }

    private void join() {
        if (files == null) {
            formation.form(members());
            whole = formation.makesWhole();
        } else {
            whole = formation.formAgain(members(), files.before());
        }
    }

    // ---- accessors

    public String name() {
        return spec.name();
    }

    /** Returns the first node's initial password, or an empty string. */
    public String password() {
        return spec.places().get(0).config().password();
    }

    public World world() {
        return world;
    }

    /** Returns all nodes in the order in which they were added. */
    public List<Member> members() {
        return roster.present();
    }

    public Proxies proxies() {
        return proxies;
    }

    /** Returns the starts that {@code key-load-delay} postpones. */
    public DelayedStarts delayedStarts() {
        return delayedStarts;
    }

    public Lives lives() {
        return lives;
    }

    public Machines machines() {
        return machines;
    }

    public RequestWatch requests() {
        return requests;
    }

    public Recorder recorder() {
        return recorder;
    }

    /**
     * Returns true if the deployment started with a complete topology. One restored from a directory may be degraded.
     */
    public boolean isWhole() {
        return whole;
    }

    public boolean isClosed() {
        return world.isClosed();
    }

    // ---- lifecycle

    /**
     * Restarts a node, stopping it first if necessary.
     *
     * @return true if it has started; otherwise it is still loading, and the caller must poll {@link #hasStarted}
     */
    public boolean restart(Member member, boolean withoutData) {
        boolean[] started = new boolean[1];
        world.atSafepoint(() -> {
            if (!roster.has(member) && !proxies.present().contains(member)) {
                throw new IllegalStateException(member.name() + " was removed from " + name());
            }
            lives.stop(member);
            if (withoutData) {
                member.wipe();
            }
            lives.bring(member);
            try {
                member.followAgain();
            } catch (RuntimeException | Error e) {
                lives.crash(member);
                throw e;
            }
            started[0] = hasStarted(member);
        });
        return started[0];
    }

    /**
     * Lets a restarted node load for a few milliseconds, and starts it once it has finished.
     *
     * @return true if it has started or stopped, or if a timer will start it: see {@link DelayedStarts#await}
     */
    public boolean hasStarted(Member member) {
        boolean[] over = new boolean[1];
        world.atSafepoint(() -> {
            over[0] = member.isDown() || member.hasStarted() || startWhenLoaded(member);
        });
        return over[0];
    }

    private boolean startWhenLoaded(Member member) {
        try {
            if (!member.resident().load()) {
                return delayedStarts.schedule(member);
            }
            member.start();
        } catch (RuntimeException | Error e) {
            lives.crash(member);
            throw e;
        }
        member.tellAll();
        return true;
    }

    /**
     * Adds a node on a free port, configured like the first node.
     *
     * @param master the node to replicate from, or null for a master
     * @throws IllegalStateException if there is no running node to join
     */
    public Member add(@Nullable Member master) {
        Member[] added = new Member[1];
        world.atSafepoint(() -> {
            Member member = settleLater(roster.nextIndex());
            try {
                member.wipe(); // a previous deployment may have left files under this name
                lives.bring(member);
                if (master != null) {
                    LinkAccess.verifyReplica(member, master);
                }
                formation.join(members(), member, master);
                member.start();
            } catch (RuntimeException | Error e) {
                lives.crash(member);
                member.disk().close();
                world.releasePorts(member.name());
                throw e;
            }
            if (!replayable) {
                formation.connect(members());
            }
            roster.add(member);
            noteWhoIsThere();
            member.tellAll();
            added[0] = member;
        });
        return added[0];
    }

    /** Keeps the packet timing that stored replay lines depend on: changes of membership spread by gossip only. */
    public void keepReplayable() {
        replayable = true;
    }

    public boolean isReplayable() {
        return replayable;
    }

    /** Shuts a node down, makes the others forget it, and deletes its files. */
    public void remove(Member member) {
        world.atSafepoint(() -> {
            if (roster.has(member)) {
                lives.stop(member, roster.isFirst(member));
                roster.remove(member);
                formation.leave(members(), member);
                noteWhoIsThere();
                leaveForGood(member);
            }
        });
    }

    private void leaveForGood(Member member) {
        member.wipe();
        if (!roster.isFirst(member)) {
            member.disk().close();
            world.releasePorts(member.name());
        }
    }

    private void noteWhoIsThere() {
        if (files != null) {
            files.noteWhoIsThere();
        }
    }

    /**
     * Restores the initial membership, configuration and topology, starts stopped nodes and deletes all keys. Clients
     * of running nodes stay connected, except to masters that sentinels had promoted.
     */
    public void reset() {
        world.atSafepoint(() -> {
            for (Member late : roster.beginAnew()) {
                lives.stop(late, false);
                leaveForGood(late);
            }
            noteWhoIsThere();
            recorder.clear();
            requests.beginAnew();
            Leaders leaders = Leaders.among(members());
            members().stream().filter(member -> !member.isDown()).forEach(member -> member.resident()
                    .releaseMovedPorts());
            for (Member member : members()) {
                if (member.isAsleep()) {
                    lives.crash(member); // a sleeping node would not process the reset
                }
                member.clock().forgetDrift();
                if (member.isDown()) {
                    lives.bring(member);
                }
                member.resident().beginAnew(member.place().config());
                lives.recordMove(member);
            }
            formation.form(members());
            whole = formation.makesWhole();
            members().forEach(Member::start);
            leaders.sendClientsAway();
            members().forEach(Member::tellAll);
            proxies.beginAnew();
        });
    }

    /** Makes every node announce its current state to the others. */
    public void announce() {
        world.atSafepoint(() -> members().forEach(Member::announce));
    }

    /** Clears the timeline, then records {@code reason} and the current state of each node. */
    public void forgetEvents(String why) {
        world.atSafepoint(() -> {
            recorder.clear();
            recorder.record(EventKind.DEPLOYMENT, null, null, why);
            members().stream().filter(member -> !member.isDown()).forEach(Member::tellAll);
        });
    }

    /** Records that the caller is about to advance the clock. */
    public void noteAdvance(Duration duration) {
        if (duration.toMillis() >= MIN_NOTED_ADVANCE_MS) {
            recorder.record(EventKind.CLOCK_ADVANCED, null, null, duration.toMillis(), 0, 0);
        }
    }

    /** Runs {@code task} after {@code delay} of cluster time. */
    public void after(Duration delay, Runnable task) {
        world.atSafepoint(() -> world.after(delay, task));
    }

    /**
     * Runs {@code action} at a safepoint.
     *
     * @throws IllegalStateException if the deployment is closed
     */
    public void atSafepoint(Runnable action) {
        world.atSafepoint(action);
    }

    /** Runs {@code action} at a safepoint. Returns false instead if the deployment is closed. */
    public boolean ifOpen(Runnable action) {
        return world.ifOpen(action);
    }

    /** Runs a query while all loops are stopped. Reads the final state if the deployment is closed. */
    public <T extends @Nullable Object> T query(Supplier<T> question) {
        return world.query(question);
    }

    /**
     * Stops all nodes and releases their threads and ports. Concurrent waits fail. Idempotent.
     *
     * @throws IllegalStateException if called from a node callback or at a safepoint
     */
    @Override
    public void close() {
        world.close();
    }

    /** Shuts the nodes down and closes their disks when the runtime closes. */
    private void leave() {
        boolean filesRemain = spec.disks().directory().isPresent();
        Steps steps = new Steps();
        for (Member member : roster.everybody()) {
            if (filesRemain && !member.isDown()) {
                steps.take(member::leaveInOrder);
            }
            steps.take(member::ended);
            steps.take(member.disk()::close);
        }
        proxies.present().forEach(proxy -> steps.take(proxy::ended));
        if (files != null) {
            steps.take(files::close);
        }
        steps.take(spec.disks()::end);
        steps.end();
    }
}
