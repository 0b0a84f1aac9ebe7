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
 * The <a href="https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/">Sentinel</a> state machine:
 * monitors masters, agrees with other sentinels on failures and leads failovers. It is driven by {@link #onTimer()}, at
 * least ten times per second, and by replies on its {@link Wire}s. Runs on the node's thread.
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
     * Creates a sentinel without masters.
     *
     * @param id 40 hexadecimal digits; {@code myid} in the configuration file overrides it
     * @param flaws the bugs that a test has injected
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

    // ---- events

    public void start() {
        lastTimerMs = state.nowMs();
        state.masters.values().forEach(this::noteMonitored);
    }

    private void noteMonitored(MonitoredMaster master) {
        events.warn("+monitor", master, events.name(master) + " quorum " + master.quorum);
    }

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
     * Enters TILT mode if the clock has jumped or the process has stalled, because all instances would appear to be
     * down. In TILT mode the sentinel monitors but takes no action.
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

    /** Handles a hello message sent directly with {@code PUBLISH}. */
    public void onHello(String text) {
        hellos.onHello(text);
    }

    /**
     * Handles {@code IS-MASTER-DOWN-BY-ADDR}, which also requests a vote unless {@code candidate} is {@code *}.
     *
     * @return 1 if the master is down or else 0, the leader voted for or {@code *}, and the epoch of that vote
     */
    public List<Object> onQuestion(String host, int port, long epoch, String candidate) {
        return ballots.answer(roster.masterAt(host, port), epoch, candidate);
    }

    /** Closes all links and kills running scripts. */
    public void close() {
        state.masters.values().forEach(Instance::release);
        state.masters.clear();
        scripts.close();
    }

    // ---- administration

    /** Returns true for an IP literal, or for a name that resolves while {@code resolve-hostnames} is enabled. */
    public boolean canFind(String host) {
        return state.resolve(host) != null;
    }

    /**
     * Starts to monitor a master.
     *
     * @throws RefusedInstance if the name is in use or the address is invalid
     */
    public void monitor(String name, String host, int port, int quorum) {
        MonitoredMaster master = roster.addMaster(name, host, port, quorum);
        state.save();
        noteMonitored(master);
    }

    public void remove(MonitoredMaster master) {
        events.warn("-monitor", master);
        state.masters.remove(master.name);
        master.release();
    }

    /** Clears the discovered state of a master, as {@code SENTINEL RESET} does. */
    public void reset(MonitoredMaster master) {
        master.beginAnew(true, state.nowMs());
        events.warn("+reset-master", master);
    }

    /** Forces a failover without agreement. Returns false if there is no suitable replica. */
    public boolean failOver(MonitoredMaster master) {
        if (failover.best(master) == null) {
            return false;
        }
        failover.begin(master);
        master.forced = true;
        return true;
    }

    /** Enables {@code crash-after-election} or {@code crash-after-promotion}. Returns false for any other name. */
    public boolean simulateFailure(String when) {
        for (SimulatedFailure failure : SimulatedFailure.values()) {
            if (failure.name().replace('_', '-').equalsIgnoreCase(when)) {
                state.simulatedFailures.add(failure);
                return true;
            }
        }
        return false;
    }

    public void simulateNoFailure() {
        state.simulatedFailures.clear();
    }

    // ---- queries

    public String id() {
        return state.id;
    }

    public long currentEpoch() {
        return state.currentEpoch;
    }

    public Collection<MonitoredMaster> masters() {
        return state.masters.values();
    }

    public @Nullable MonitoredMaster master(String name) {
        return state.masters.get(name);
    }

    /** Returns the host name or the IP address, depending on {@code announce-hostnames}. */
    public String shown(InstanceAddress address) {
        return state.shown(address);
    }

    /** Formats the {@code +switch-master} message for a master that has moved from {@code previous}. */
    public String switched(MonitoredMaster master, InstanceAddress before) {
        return state.switched(master, before, master.address());
    }

    public boolean isTilted() {
        return state.tilt;
    }

    /** Returns the seconds spent in TILT mode, or -1 outside it. */
    public long tiltSeconds() {
        return state.tilt ? (state.nowMs() - state.tiltSinceMs) / 1000 : -1;
    }

    /** Returns the bit mask for {@code sentinel_simulate_failure_flags}. */
    public int simulatedFailures() {
        return state.simulatedFailures.stream()
                .mapToInt(failure -> 1 << failure.ordinal())
                .sum();
    }

    public SentinelTimes times() {
        return state.times;
    }

    public Scripts scripts() {
        return scripts;
    }

    public SentinelOptions options() {
        return options;
    }

    /** Returns alternating field names and values, in Redis' order. */
    public List<String> describe(Instance instance) {
        return new Facts(state).of(instance);
    }

    public Quorum quorum(MonitoredMaster master) {
        int usable = 1;
        for (KnownSentinel sentinel : master.sentinels.values()) {
            usable += sentinel.subjectivelyDown ? 0 : 1;
        }
        int voters = master.sentinels.size() + 1;
        return new Quorum(usable, usable >= master.quorum, usable >= voters / 2 + 1);
    }

    /**
     * The result of {@code SENTINEL CKQUORUM}.
     *
     * @param usable the sentinels that are not down, including this one
     * @param agrees true if they can mark the master as ODOWN
     * @param elects true if they can elect a leader
     */
    public record Quorum(int usable, boolean agrees, boolean elects) {}

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "sentinel %s, epoch %d, %s", state.id, state.currentEpoch, state.masters.keySet());
    }
}
