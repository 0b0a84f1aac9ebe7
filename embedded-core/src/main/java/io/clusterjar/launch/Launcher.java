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
 * Starts the nodes of a deployment in one world, lets others join and leave, and lets all begin anew. What else happens
 * to a node is in {@link Lives}. Any thread may call that is not a node's own.
 */
public final class Launcher implements AutoCloseable {
    /** Tests that step from moment to moment would fill the timeline with their steps. */
    private static final long MIN_NOTED_ADVANCE_MS = 1000;

    private final LaunchSpec spec;
    private final World world;
    private final Recorder recorder;
    private final Roster roster = new Roster();
    private final Machines machines = new Machines(this);
    private final RequestWatch requests;
    private final Formation formation;
    /** Where files stay when the deployment ends. */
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
     * @param world what carries them; it ends with the deployment
     * @param formation joins them, before any of them takes part in anything
     * @throws java.io.UncheckedIOException when a port or a file cannot be had; nothing is left running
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
     * Lets one after the other load what it had; when all have, they take part together, for nobody is to be taken for
     * failed who has much to load. Whether that is so.
     */
    private boolean startThoseWhoHaveLoaded() {
        if (!DelayedStarts.load(members())) {
            return false;
        }
        members().stream().filter(Member::isLoading).forEach(Member::start); // a client may have ended one meanwhile
        members().forEach(Member::tellAll);
        if (files != null) {
            files.begin();
        }
        return true;
    }

    /** A place with its disk, where nobody lives yet. */
    private Member settle(int index, Place place) {
        return new Member(index, place, spec.disks().disk(place.name(), world.memory()));
    }

    private Member settleLater(int index) {
        return settle(index, Place.ofRedis(index, spec.parametersOfOthers(), 0));
    }

    /** In a directory of an earlier deployment some may have come and others left before its end. */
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

    // ---- what it holds

    /** What threads and messages call it. */
    public String name() {
        return spec.name();
    }

    /** The password that clients of the first node need, as it was told it first; empty for none. */
    public String password() {
        return spec.places().get(0).config().password();
    }

    /** The world that carries the nodes. */
    public World world() {
        return world;
    }

    /** All places, in the order in which their nodes were started. */
    public List<Member> members() {
        return roster.present();
    }

    /** Who stands before them. */
    public Proxies proxies() {
        return proxies;
    }

    /** Returns the starts that {@code key-load-delay} postpones. */
    public DelayedStarts delayedStarts() {
        return delayedStarts;
    }

    /** The lives of its nodes. */
    public Lives lives() {
        return lives;
    }

    /** What its nodes run on. */
    public Machines machines() {
        return machines;
    }

    /** What tests want of single requests. */
    public RequestWatch requests() {
        return requests;
    }

    /** What happened. */
    public Recorder recorder() {
        return recorder;
    }

    /**
     * Whether clients can find all that was asked for: not when the nodes began in a directory of earlier ones, where
     * something was missing.
     */
    public boolean isWhole() {
        return whole;
    }

    /** Whether it is closed. */
    public boolean isClosed() {
        return world.isClosed();
    }

    // ---- life and death

    /**
     * Starts a node again at its place; a running one is stopped first.
     *
     * @return whether it takes part already; else it has much to load, and does when {@link #hasStarted} says so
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
     * Lets a node that was started again load on what it had, for some milliseconds, and take part when that is all.
     *
     * @return true if it has started or ended, or if a timer will start it: see {@link DelayedStarts#await}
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
     * Starts one more node, with the parameters of the first one and on a port that is free, and lets it join the
     * others.
     *
     * @param master whom it replicates from the beginning; null for a master
     * @throws IllegalStateException when no node runs that it could join
     */
    public Member add(@Nullable Member master) {
        Member[] added = new Member[1];
        world.atSafepoint(() -> {
            Member member = settleLater(roster.nextIndex());
            try {
                member.wipe(); // an earlier deployment may have had one of that name in this directory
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

    /** Returns true after {@link #keepReplayable}. */
    public boolean isReplayable() {
        return replayable;
    }

    /** Ends a node in order and for good: the others forget it, and its files are gone. */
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
     * Lets all nodes begin anew, those that the deployment began with and no others: those that are down are started, all
     * keys are gone, parameters have their first values, and they are joined as for the first time. Connections of
     * clients stay where their node was alive, except for those to masters that sentinels had promoted.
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
                    lives.crash(member); // it would hear of nothing before it wakes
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

    /** Lets every node tell the others how far it is. */
    public void announce() {
        world.atSafepoint(() -> members().forEach(Member::announce));
    }

    /**
     * Forgets what happened so far, but for {@code why}: somebody who looks at a failure wants to see what happened
     * since.
     */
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
     * Runs {@code action} while all nodes stand still.
     *
     * @throws IllegalStateException when this is closed
     */
    public void atSafepoint(Runnable action) {
        world.atSafepoint(action);
    }

    /** Runs {@code action} while all nodes stand still, unless this is closed. Whether it was run. */
    public boolean ifOpen(Runnable action) {
        return world.ifOpen(action);
    }

    /** Asks something while all nodes stand still; of a closed deployment, how it stood last. */
    public <T extends @Nullable Object> T query(Supplier<T> question) {
        return world.query(question);
    }

    /**
     * Ends everything, whoever does what beside it: who waits for the nodes is told. When it returns, threads and ports
     * are gone. Closing twice is fine.
     *
     * @throws IllegalStateException from inside: when the caller is a node, or a question that the nodes stand still
     *     for
     */
    @Override
    public void close() {
        world.close();
    }

    /** The world ends; its nodes live for the last time. */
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
