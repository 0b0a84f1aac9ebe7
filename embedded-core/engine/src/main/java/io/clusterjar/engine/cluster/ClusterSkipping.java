package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.GossipSkipping;
import io.clusterjar.engine.port.time.Skippable;

/** Lets a clock advance skip the pings of the cluster bus, unless a failover or a membership change is in progress. */
final class ClusterSkipping implements Skippable {
    /** Covers the fixed delays: a master's rejoin delay, replica migration and an election. */
    private static final long SETTLING_MARGIN_MS = 10_000;

    private final ClusterAgent agent;

    ClusterSkipping(ClusterAgent agent) {
        this.agent = agent;
    }

    @Override
    public long idleForMs() {
        boolean busy = !agent.isStarted()
                || agent.isMigratingKeys()
                || agent.links().isDeferring()
                || agent.stateMachine().isFailingOver()
                || GossipSkipping.isChangingMembers(agent.state(), nowMs())
                || GossipSkipping.hasFutureTimestamps(agent.state(), nowMs());
        return busy ? NOT_NOW : NO_DEADLINE;
    }

    @Override
    public long settlingMs() {
        return GossipSkipping.maxLiveAgeMs(longestTimerMs()) + SETTLING_MARGIN_MS;
    }

    @Override
    public long stateVersion() {
        return GossipSkipping.stateVersion(agent.state());
    }

    @Override
    public void onSkipped(long skippedMs) {
        GossipSkipping.onSkipped(agent.state(), longestTimerMs(), nowMs(), skippedMs);
    }

    private long longestTimerMs() {
        return Math.max(agent.nodeTimeoutMs(), agent.pingIntervalMs());
    }

    @Override
    public void onClockShifted(long deltaMs) {
        agent.stateMachine().onClockShifted(deltaMs);
    }

    private long nowMs() {
        return agent.env().steadyClock().nowMs();
    }
}
