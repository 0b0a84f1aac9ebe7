package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.util.IpLiterals;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The state that the parts of the state machine share: monitored masters, global options and the current epoch. */
final class SentinelState {
    /** The crash points of {@code SENTINEL SIMULATE-FAILURE}. */
    enum SimulatedFailure {
        CRASH_AFTER_ELECTION,
        CRASH_AFTER_PROMOTION
    }

    static final String HELLO_CHANNEL = "__sentinel__:hello";

    private static final int MAX_DESYNC_MS = 1000;

    final SentinelActions actions;
    final SentinelTrace trace;
    final SentinelTimings times = new SentinelTimings();
    final Map<String, MonitoredMaster> masters = new LinkedHashMap<>();
    final Set<SimulatedFailure> simulatedFailures = EnumSet.noneOf(SimulatedFailure.class);

    private final RandomSource random;
    private final Predicate<InjectedBug> bugs;

    /** The persistent ID: 40 hexadecimal digits. */
    String id;

    long currentEpoch;

    @Nullable
    String announceIp;

    int announcePort;
    boolean resolveHostnames;
    boolean announceHostnames;
    boolean denyScriptsReconfig = true;

    @Nullable
    String sentinelUser;

    @Nullable
    String sentinelPass;

    /** True in TILT mode, in which the sentinel takes no action. */
    boolean tilt;

    long tiltSinceMs;
    /** How often TILT mode was entered or extended. */
    long tiltCount;

    long lastTimerMs;
    /** The number of emitted events. Every change of topology or health emits one. */
    long eventCount;

    SentinelState(
            String id, SentinelActions actions, SentinelTrace trace, RandomSource random, Predicate<InjectedBug> bugs) {
        this.id = id;
        this.actions = actions;
        this.trace = trace;
        this.random = random;
        this.bugs = bugs;
    }

    boolean hasBug(InjectedBug bug) {
        return bugs.test(bug);
    }

    long nowMs() {
        return actions.nowMs();
    }

    long time(SentinelTimings.Timing name) {
        return times.of(name);
    }

    /** Returns the current time plus up to one second of jitter, to desynchronise sentinels. */
    long jitteredNowMs() {
        return nowMs() + random.nextInt(MAX_DESYNC_MS);
    }

    /**
     * Resolves an address.
     *
     * @param allowUnresolved true to accept a name that does not resolve yet, if {@code resolve-hostnames} is enabled
     */
    InstanceAddress resolveAddress(String hostname, int port, boolean allowUnresolved) {
        if (port < 0 || port > InstanceAddress.MAX_PORT) {
            throw new InvalidInstanceException("Invalid port number.");
        }
        String ip = resolve(hostname);
        if (ip == null && !(resolveHostnames && allowUnresolved)) {
            throw new InvalidInstanceException("Can't resolve instance hostname.");
        }
        return new InstanceAddress(hostname, ip == null ? "" : ip, port);
    }

    /** Returns the IP address, or null. Names resolve only if {@code resolve-hostnames} is enabled. */
    @Nullable
    String resolve(String hostname) {
        return resolveHostnames || IpLiterals.isScopedLiteral(hostname) ? actions.resolve(hostname) : null;
    }

    boolean matchesHost(InstanceAddress address, String hostname) {
        String ip = resolve(hostname);
        return ip != null
                ? address.ip().equalsIgnoreCase(ip)
                : (resolveHostnames ? address.hostname() : address.ip()).equalsIgnoreCase(hostname);
    }

    /** Returns the host name or the IP address, depending on {@code announce-hostnames}. */
    String announcedHost(InstanceAddress address) {
        return announceHostnames ? address.hostname() : address.ip();
    }

    String switchMasterMessage(MonitoredMaster master, InstanceAddress previous, InstanceAddress next) {
        return master.name + " " + announcedHost(previous) + " " + previous.port() + " " + announcedHost(next) + " "
                + next.port();
    }

    void save() {
        actions.save();
    }
}
