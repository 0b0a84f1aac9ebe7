package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.TimeLimits;
import java.util.List;

/**
 * Answers the questions of an {@link IdleSkipper} for a whole runtime, and performs its skips. Durations are in base
 * time and at most {@link #FOREVER_NS}. Used at safepoints, with all loops idle.
 */
final class IdleState {
    /** Longer than any advance, and short enough that the sum of a few such durations cannot overflow. */
    static final long FOREVER_NS = TimeLimits.MAX_TIME.plusDays(1).toNanos();

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final NodeRuntime runtime;

    IdleState(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    /** Returns a hash that changes with the nodes' states, the faults and the timers that belong to no node. */
    long version() {
        long version = SkippableParts.mix(
                runtime.services.stateVersion(), runtime.network().version());
        for (EventLoop loop : runtime.loops()) {
            version = SkippableParts.mix(version, loop.runtimeTimersRun());
            for (NodeHost host : loop.hosts) {
                version = SkippableParts.mix(version, host.ordinal());
                version = SkippableParts.mix(version, host.skipping.stateVersion());
            }
        }
        return version;
    }

    /** Returns a counter of observable events: ordinary timers of nodes, and I/O on real sockets. */
    long activity() {
        long events = 0;
        for (EventLoop loop : runtime.loops()) {
            events += loop.observableEvents();
        }
        return events;
    }

    /** Returns how long {@link #version} must stay unchanged before a skip. */
    long settlingNs() {
        long settlingNs = toNanos(runtime.services.settlingMs(), 1);
        for (NodeHost host : runtime.liveHosts()) {
            settlingNs = Math.max(
                    settlingNs, toNanos(host.skipping.settlingMs(), host.clock().rate()));
        }
        return Math.min(FOREVER_NS, settlingNs + networkSettlingNs());
    }

    /** Returns how long data that is sent now can have effects on the network. */
    long networkSettlingNs() {
        return Math.min(FOREVER_NS, runtime.network().settlingNs());
    }

    /** Returns the time until the next observable deadline, or 0 if nothing may be skipped now. */
    long idleNs() {
        if (runtime.time().activeAdvances() > 1) {
            return 0; // the other advance may have an earlier target, or a condition
        }
        long nowNs = runtime.time().nowNs();
        long idleNs = toNanos(runtime.services.idleForMs(), 1);
        for (EventLoop loop : runtime.loops()) {
            idleNs = Math.min(idleNs, Math.max(nowNs, loop.skipLimitNs()) - nowNs);
        }
        PacedClients clients = runtime.time().clients;
        if (clients != null) {
            idleNs = Math.min(idleNs, Math.max(nowNs, clients.timers().nextNs()) - nowNs);
        }
        List<NodeHost> hosts = runtime.liveHosts();
        for (int i = 0; i < hosts.size() && idleNs > 0; i++) {
            idleNs = Math.min(idleNs, idleNs(hosts.get(i)));
        }
        return idleNs;
    }

    private static long idleNs(NodeHost host) {
        if (host.skipping.isEmpty() || host.isAsleep() || host.hasRealPeer()) {
            return 0;
        }
        return host.isSuspended()
                ? FOREVER_NS // a paused node acts on its deadlines when it resumes
                : toNanos(host.skipping.idleForMs(), host.clock().rate());
    }

    /** Returns the common period of all crons. */
    long periodNs() {
        long periodMs = runtime.services.periodMs();
        for (NodeHost host : runtime.liveHosts()) {
            periodMs = SkippableParts.commonPeriodMs(periodMs, host.skipping.periodMs());
        }
        return periodMs * NANOS_PER_MILLI;
    }

    /** Moves base time ahead by whole milliseconds, while heartbeat time is paused. */
    void skip(long durationNs) {
        List<NodeHost> hosts = runtime.liveHosts();
        long[] skippedMs = new long[hosts.size()];
        for (int i = 0; i < skippedMs.length; i++) {
            skippedMs[i] = hosts.get(i).clock().beforeSkip(durationNs);
        }
        runtime.time().skip(durationNs);
        for (EventLoop loop : runtime.loops()) {
            loop.onSkipped(durationNs);
        }
        runtime.services.onSkipped(durationNs / NANOS_PER_MILLI);
        for (int i = 0; i < skippedMs.length; i++) {
            hosts.get(i).skipping.onSkipped(skippedMs[i]);
        }
    }

    /** Converts a duration on a clock that runs at {@code rate} to base time. */
    private static long toNanos(long durationMs, double rate) {
        return (long) Math.min((double) FOREVER_NS, (double) durationMs * NANOS_PER_MILLI / rate);
    }
}
