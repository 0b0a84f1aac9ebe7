package io.clusterjar.sentinel.brain;

import io.clusterjar.config.Flaw;
import io.clusterjar.sentinel.brain.SentinelState.SimulatedFailure;
import io.clusterjar.sentinel.brain.SentinelTimes.Name;
import io.clusterjar.time.RandomSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One sentinel: watches masters, agrees with others on who is down, and leads failovers
 * (<a href="https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/">Sentinel</a>). Ten times a second or
 * more it looks at everything ({@link #onTimer()}); what others reply comes through their {@link Wire}s.
 */
public final class SentinelBrain {
    private final SentinelState state;
    private final Scripts scripts;
    private final Events events;
    private final Roster roster;
    private final Ballots ballots;
    private final Contacts contacts;
    private final HelloRule hellos;
    private final HealthRule health;
    private final FailoverRule failover;
    private final SentinelOptions options;
    private long lastTimerMs;

    /**
     * A sentinel that watches nobody yet.
     *
     * @param id 40 hexadecimal digits, unless its file knows better
     * @param flaws mistakes that tests have planted
     */
    public SentinelBrain(
            String id, SentinelActions actions, SentinelTrace trace, RandomSource random, Predicate<Flaw> flaws) {
        state = new SentinelState(id, actions, trace, random, flaws);
        scripts = new Scripts(actions, state.times);
        events = new Events(state, scripts);
        roster = new Roster(state, events);
        ballots = new Ballots(state, events);
        hellos = new HelloRule(state, events, roster, ballots, scripts);
        contacts = new Contacts(state, this::onInfo, hellos::onHello);
        health = new HealthRule(state, events);
        failover = new FailoverRule(state, events, scripts, roster, ballots, contacts);
        options = new SentinelOptions(state, events, roster);
    }

    /**
     * Records that all replicas of a master are in sync, which the first INFO replies may have been too early to show.
     */
    public void onReplicasInSync(MonitoredMaster master) {
        for (KnownReplica replica : master.replicas.values()) {
            replica.masterLinkUp = true;
            replica.masterLinkDownMs = 0;
        }
    }

    /**
     * Returns the {@code AUTH} request that this sentinel sends to {@code instance}, or no arguments if it sends none.
     */
    public List<String> loginFor(Instance instance) {
        return contacts.loginFor(instance);
    }

    private void onInfo(RedisInstance instance, String info) {
        new InfoRule(state, events, roster, contacts, failover).onInfo(instance, info);
    }

    // ---- what happens

    /** It begins to work, with what it was told before. */
    public void start() {
        lastTimerMs = state.nowMs();
        state.masters.values().forEach(this::noteMonitored);
    }

    private void noteMonitored(MonitoredMaster master) {
        events.warn("+monitor", master, events.name(master) + " quorum " + master.quorum);
    }

    /** Looks at everything that there is. */
    public void onTimer() {
        checkTime();
        List<MonitoredMaster> all = new ArrayList<>(state.masters.values());
        for (MonitoredMaster master : all) {
            look(master);
            new ArrayList<>(master.replicas.values()).forEach(this::look);
            new ArrayList<>(master.sentinels.values()).forEach(this::look);
            if (master.state == FailoverState.UPDATE_CONFIG) {
                failover.update(master);
            }
        }
        scripts.advance((type, message) -> events.warn(type, null, message));
    }

    /**
     * When time has jumped, everybody seems to be silent for long, and it is this sentinel that stood still or has a wrong
     * clock: for a while it looks on and does nothing.
     */
    private void checkTime() {
        long nowMs = state.nowMs();
        long passedMs = nowMs - lastTimerMs;
        if (passedMs < 0 || passedMs > state.time(Name.TILT_TRIGGER)) {
            state.tilt = true;
            state.tiltSinceMs = nowMs;
            events.warn("+tilt", null, "#tilt mode entered");
        }
        lastTimerMs = nowMs;
    }

    private void look(Instance instance) {
        if (instance.isGone) {
            return;
        }
        contacts.reconnect(instance);
        contacts.sendWhatIsDue(instance);
        if (state.tilt) {
            if (state.nowMs() - state.tiltSinceMs < state.time(Name.TILT_PERIOD)) {
                return;
            }
            state.tilt = false;
            events.warn("-tilt", null, "#tilt mode exited");
        }
        health.checkSubjectively(instance);
        if (instance instanceof MonitoredMaster master) {
            health.checkObjectively(master);
            if (failover.beginIfNeeded(master)) {
                ballots.ask(master, true);
            }
            failover.advance(master);
            ballots.ask(master, false);
        }
    }

    /** Another sentinel greets by {@code PUBLISH}. */
    public void onHello(String text) {
        hellos.onHello(text);
    }

    /**
     * Another sentinel asks whether the master at an address is down, and for a vote unless {@code candidate} is
     * {@code *}.
     *
     * @return 1 or 0, who has this sentinel's vote or {@code *}, and the epoch of that vote
     */
    public List<Object> onQuestion(String host, int port, long epoch, String candidate) {
        return ballots.answer(roster.masterAt(host, port), epoch, candidate);
    }

    /** It ends: links are closed, scripts are killed. */
    public void close() {
        state.masters.values().forEach(Instance::release);
        state.masters.clear();
        scripts.close();
    }

    // ---- what operators want

    /** Whether a host is named by its address, or by a name that may be looked up and leads somewhere. */
    public boolean canFind(String host) {
        return state.resolve(host) != null;
    }

    /**
     * Watches a master from now on.
     *
     * @throws RefusedInstance when there is one of that name, or the address is none
     */
    public void monitor(String name, String host, int port, int quorum) {
        MonitoredMaster master = roster.addMaster(name, host, port, quorum);
        state.save();
        noteMonitored(master);
    }

    /** Watches a master no more. */
    public void remove(MonitoredMaster master) {
        events.warn("-monitor", master);
        state.masters.remove(master.name);
        master.release();
    }

    /** Forgets what it knows of a master but its name and address. */
    public void reset(MonitoredMaster master) {
        master.beginAnew(true, state.nowMs());
        events.warn("+reset-master", master);
    }

    /** Fails a master over, whoever else agrees; false when no replica could take its place. */
    public boolean failOver(MonitoredMaster master) {
        if (failover.best(master) == null) {
            return false;
        }
        failover.begin(master);
        master.forced = true;
        return true;
    }

    /** Where operators let it crash: {@code crash-after-election}, {@code crash-after-promotion}; false for another word. */
    public boolean simulateFailure(String when) {
        for (SimulatedFailure failure : SimulatedFailure.values()) {
            if (failure.name().replace('_', '-').equalsIgnoreCase(when)) {
                state.simulatedFailures.add(failure);
                return true;
            }
        }
        return false;
    }

    /** It does not crash any more where operators let it. */
    public void simulateNoFailure() {
        state.simulatedFailures.clear();
    }

    // ---- what it knows

    /** Its id: 40 hexadecimal digits that stay. */
    public String id() {
        return state.id;
    }

    /** The greatest epoch that it knows. */
    public long currentEpoch() {
        return state.currentEpoch;
    }

    /** The masters that it watches. */
    public Collection<MonitoredMaster> masters() {
        return state.masters.values();
    }

    /** The master of that name. */
    public @Nullable MonitoredMaster master(String name) {
        return state.masters.get(name);
    }

    /** The host of an address as clients are told it. */
    public String shown(InstanceAddress address) {
        return state.shown(address);
    }

    /** What {@code +switch-master} says when a master was elsewhere before. */
    public String switched(MonitoredMaster master, InstanceAddress before) {
        return state.switched(master, before, master.address());
    }

    /** Whether it does nothing because of an odd clock. */
    public boolean isTilted() {
        return state.tilt;
    }

    /** For how many seconds it does nothing; -1 when it does. */
    public long tiltSeconds() {
        return state.tilt ? (state.nowMs() - state.tiltSinceMs) / 1000 : -1;
    }

    /** Bits of the failures that operators want, as {@code INFO} shows them. */
    public int simulatedFailures() {
        return state.simulatedFailures.stream()
                .mapToInt(failure -> 1 << failure.ordinal())
                .sum();
    }

    /** Its periods. */
    public SentinelTimes times() {
        return state.times;
    }

    /** Its scripts. */
    public Scripts scripts() {
        return scripts;
    }

    /** What it was told by its file and by operators. */
    public SentinelOptions options() {
        return options;
    }

    /** What clients are told of an instance: names and values in turn, in Redis' order. */
    public List<String> describe(Instance instance) {
        return new Facts(state).of(instance);
    }

    /** How many sentinels could take part in a failover now, and whether they are enough. */
    public Quorum quorum(MonitoredMaster master) {
        int usable = 1;
        for (KnownSentinel sentinel : master.sentinels.values()) {
            usable += sentinel.subjectivelyDown ? 0 : 1;
        }
        int voters = master.sentinels.size() + 1;
        return new Quorum(usable, usable >= master.quorum, usable >= voters / 2 + 1);
    }

    /**
     * Whether a failover could be had.
     *
     * @param usable sentinels that are not down, this one included
     * @param agrees whether they are enough to hold the master for down
     * @param elects whether they are enough to elect a leader
     */
    public record Quorum(int usable, boolean agrees, boolean elects) {}

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "sentinel %s, epoch %d, %s", state.id, state.currentEpoch, state.masters.keySet());
    }
}
