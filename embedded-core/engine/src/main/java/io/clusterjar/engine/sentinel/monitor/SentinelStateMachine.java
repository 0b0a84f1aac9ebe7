package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.sentinel.monitor.SentinelState.SimulatedFailure;
import io.clusterjar.engine.sentinel.monitor.SentinelTimings.Timing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The <a href="https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/">Sentinel</a> state machine:
 * monitors masters, agrees with other sentinels on failures and leads failovers. It is driven by {@link #onTimer()}, at
 * least ten times per second, and by replies on its {@link SentinelConnection}s. Runs on the node's thread.
 */
public final class SentinelStateMachine {
    private final SentinelState state;
    private final ScriptQueue scripts;
    private final SentinelEvents events;
    private final InstanceRegistry registry;
    private final LeaderElection election;
    private final LinkManager linkManager;
    private final HelloHandler helloHandler;
    private final DownDetector downDetector;
    private final SentinelFailover failover;
    private final SentinelOptions options;
    private final SentinelSkipping skipping;

    /**
     * Creates a sentinel without masters.
     *
     * @param id 40 hexadecimal digits; {@code myid} in the configuration file overrides it
     * @param bugs the bugs that a test has injected
     */
    public SentinelStateMachine(
            String id, SentinelActions actions, SentinelTrace trace, RandomSource random, Predicate<InjectedBug> bugs) {
        state = new SentinelState(id, actions, trace, random, bugs);
        scripts = new ScriptQueue(actions, state.times);
        events = new SentinelEvents(state, scripts);
        registry = new InstanceRegistry(state, events);
        election = new LeaderElection(state, events);
        helloHandler = new HelloHandler(state, events, registry, election, scripts);
        linkManager = new LinkManager(state, this::onInfo, helloHandler::onHello);
        downDetector = new DownDetector(state, events);
        failover = new SentinelFailover(state, events, scripts, registry, election, linkManager);
        options = new SentinelOptions(state, events, registry);
        skipping = new SentinelSkipping(state, scripts);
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
    public List<String> authCommand(MonitoredInstance instance) {
        return linkManager.authCommand(instance);
    }

    private void onInfo(MonitoredServer instance, String info) {
        new InfoHandler(state, events, registry, linkManager, failover).onInfo(instance, info);
    }

    // ---- events

    public void start() {
        state.lastTimerMs = state.nowMs();
        state.masters.values().forEach(this::emitMonitorEvent);
    }

    /** Restarts the failure timeouts, because a long time has passed between the configuration and the start. */
    public void restartTimeouts() {
        long nowMs = state.nowMs();
        for (MonitoredMaster master : state.masters.values()) {
            master.link.reset(nowMs);
            master.replicas.values().forEach(replica -> replica.link.reset(nowMs));
            master.sentinels.values().forEach(sentinel -> sentinel.link.reset(nowMs));
        }
    }

    private void emitMonitorEvent(MonitoredMaster master) {
        events.warn("+monitor", master, events.describe(master) + " quorum " + master.quorum);
    }

    public void onTimer() {
        checkTilt();
        skipping.onTimer();
        List<MonitoredMaster> all = new ArrayList<>(state.masters.values());
        for (MonitoredMaster master : all) {
            handleInstance(master);
            new ArrayList<>(master.replicas.values()).forEach(this::handleInstance);
            new ArrayList<>(master.sentinels.values()).forEach(this::handleInstance);
            if (master.state == FailoverState.UPDATE_CONFIG) {
                failover.switchToPromoted(master);
            }
        }
        scripts.advance((type, message) -> events.warn(type, null, message));
    }

    /**
     * Enters TILT mode if the clock has jumped or the process has stalled, because all instances would appear to be
     * down. In TILT mode the sentinel monitors but takes no action.
     */
    private void checkTilt() {
        long nowMs = state.nowMs();
        long elapsedMs = nowMs - state.lastTimerMs;
        if (elapsedMs < 0 || elapsedMs > state.time(Timing.TILT_TRIGGER)) {
            state.tilt = true;
            state.tiltSinceMs = nowMs;
            state.tiltCount++;
            events.warn("+tilt", null, "#tilt mode entered");
        }
        state.lastTimerMs = nowMs;
    }

    private void handleInstance(MonitoredInstance instance) {
        if (instance.released) {
            return;
        }
        linkManager.reconnect(instance);
        linkManager.sendPeriodicCommands(instance);
        if (state.tilt) {
            if (state.nowMs() - state.tiltSinceMs < state.time(Timing.TILT_PERIOD)) {
                return;
            }
            state.tilt = false;
            events.warn("-tilt", null, "#tilt mode exited");
        }
        downDetector.checkSubjectivelyDown(instance);
        if (instance instanceof MonitoredMaster master) {
            downDetector.checkObjectivelyDown(master);
            if (failover.startIfNeeded(master)) {
                election.querySentinels(master, true);
            }
            failover.advance(master);
            election.querySentinels(master, false);
        }
    }

    /** Handles a hello message sent directly with {@code PUBLISH}. */
    public void onHello(String text) {
        helloHandler.onHello(text);
    }

    /**
     * Handles {@code IS-MASTER-DOWN-BY-ADDR}, which also requests a vote unless {@code candidate} is {@code *}.
     *
     * @return 1 if the master is down or else 0, the leader voted for or {@code *}, and the epoch of that vote
     */
    public List<Object> onMasterDownQuery(String host, int port, long epoch, String candidate) {
        return election.replyToQuery(registry.masterAt(host, port), epoch, candidate);
    }

    /** Closes all links and kills running scripts. */
    public void close() {
        state.masters.values().forEach(MonitoredInstance::release);
        state.masters.clear();
        scripts.close();
    }

    // ---- administration

    /** Returns true for an IP literal, or for a name that resolves while {@code resolve-hostnames} is enabled. */
    public boolean canResolve(String host) {
        return state.resolve(host) != null;
    }

    /**
     * Starts to monitor a master.
     *
     * @throws InvalidInstanceException if the name is in use or the address is invalid
     */
    public void monitor(String name, String host, int port, int quorum) {
        MonitoredMaster master = registry.addMaster(name, host, port, quorum);
        state.save();
        emitMonitorEvent(master);
    }

    public void remove(MonitoredMaster master) {
        events.warn("-monitor", master);
        state.masters.remove(master.name);
        master.release();
    }

    /** Clears the discovered state of a master, as {@code SENTINEL RESET} does. */
    public void reset(MonitoredMaster master) {
        master.reset(true, state.nowMs());
        events.warn("+reset-master", master);
    }

    /**
     * Starts a failover of a master that need not be down. Returns false if there is no suitable replica.
     *
     * @param coordinated true to hold an election and let the master hand over; false to promote without agreement
     */
    public boolean failOver(MonitoredMaster master, boolean coordinated) {
        if (failover.bestReplica(master) == null) {
            return false;
        }
        failover.start(master);
        master.forced = !coordinated;
        master.coordinated = coordinated;
        if (coordinated) {
            election.querySentinels(master, true);
        }
        return true;
    }

    /** Enables {@code crash-after-election} or {@code crash-after-promotion}. Returns false for any other name. */
    public boolean simulateFailure(String name) {
        for (SimulatedFailure failure : SimulatedFailure.values()) {
            if (failure.name().replace('_', '-').equalsIgnoreCase(name)) {
                state.simulatedFailures.add(failure);
                return true;
            }
        }
        return false;
    }

    public void clearSimulatedFailures() {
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
    public String announcedHost(InstanceAddress address) {
        return state.announcedHost(address);
    }

    /** Formats the {@code +switch-master} message for a master that has moved from {@code previous}. */
    public String switchMasterMessage(MonitoredMaster master, InstanceAddress previous) {
        return state.switchMasterMessage(master, previous, master.address());
    }

    /** Returns the time that counts towards the instance's {@code down-after-milliseconds}. */
    public long silenceMs(MonitoredInstance instance) {
        return instance.link.silenceMs(state.nowMs());
    }

    public boolean isTilted() {
        return state.tilt;
    }

    /** Returns how often TILT mode was entered or extended. */
    public long tiltCount() {
        return state.tiltCount;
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

    public SentinelTimings times() {
        return state.times;
    }

    public ScriptQueue scripts() {
        return scripts;
    }

    public SentinelSkipping skipping() {
        return skipping;
    }

    public SentinelOptions options() {
        return options;
    }

    /** Returns alternating field names and values, in Redis' order. */
    public List<String> describe(MonitoredInstance instance) {
        return new InstanceReport(state).of(instance);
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
     * @param hasQuorum true if they can mark the master as ODOWN
     * @param hasMajority true if they can elect a leader
     */
    public record Quorum(int usable, boolean hasQuorum, boolean hasMajority) {}

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "sentinel %s, epoch %d, %s", state.id, state.currentEpoch, state.masters.keySet());
    }
}
