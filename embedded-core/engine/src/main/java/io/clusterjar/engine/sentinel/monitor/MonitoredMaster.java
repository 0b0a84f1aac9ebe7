package io.clusterjar.engine.sentinel.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A monitored master, with its replicas and the other sentinels that monitor it. */
public final class MonitoredMaster extends MonitoredServer {
    static final int DEFAULT_PARALLEL_SYNCS = 1;

    final Map<String, KnownReplica> replicas = new LinkedHashMap<>();
    final Map<String, KnownSentinel> sentinels = new LinkedHashMap<>();

    // ---- configuration

    int quorum;
    int parallelSyncs = DEFAULT_PARALLEL_SYNCS;
    long failoverTimeoutMs;
    long rebootDownAfterMs;

    @Nullable
    String authPass;

    @Nullable
    String authUser;

    @Nullable
    String notificationScript;

    @Nullable
    String reconfigScript;

    final Map<String, String> renamedCommands = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    // ---- persistent state

    long configEpoch;
    /** The leader that this sentinel voted for in {@code leaderEpoch}. */
    @Nullable
    String leader;

    long leaderEpoch;

    // ---- health

    boolean objectivelyDown;

    long objectivelyDownSinceMs;
    boolean rebooted;
    long rebootedSinceMs;

    // ---- failover

    FailoverState state = FailoverState.NONE;
    long stateSinceMs;
    boolean failoverInProgress;
    /** True after {@code SENTINEL FAILOVER}, which needs no agreement. */
    boolean forced;

    /** True during {@code SENTINEL FAILOVER .. COORDINATED}. */
    boolean coordinated;

    long failoverEpoch;
    /** Start of the last attempt by any sentinel. */
    long failoverStartMs;

    @Nullable
    KnownReplica promoted;

    MonitoredMaster(String name, InstanceAddress address, int quorum, SentinelTimings times, long nowMs) {
        super(name, address, times.of(SentinelTimings.Timing.DEFAULT_DOWN_AFTER), nowMs, Role.MASTER);
        this.quorum = quorum;
        failoverTimeoutMs = times.of(SentinelTimings.Timing.DEFAULT_FAILOVER_TIMEOUT);
    }

    @Override
    String type() {
        return "master";
    }

    @Override
    public MonitoredMaster master() {
        return this;
    }

    public Collection<KnownReplica> replicas() {
        return replicas.values();
    }

    public Collection<KnownSentinel> sentinels() {
        return sentinels.values();
    }

    public boolean isObjectivelyDown() {
        return objectivelyDown;
    }

    public boolean isFailingOver() {
        return failoverInProgress;
    }

    public long configEpoch() {
        return configEpoch;
    }

    /** Returns the address for clients. During a failover, this is the new master as soon as it has been promoted. */
    public InstanceAddress currentAddress() {
        KnownReplica next = promoted;
        return failoverInProgress && next != null && state.compareTo(FailoverState.RECONF_SLAVES) >= 0
                ? next.address
                : address;
    }

    /** Applies {@code rename-command} to a command name. */
    public String renamed(String command) {
        return renamedCommands.getOrDefault(command, command);
    }

    /** Sets {@code down-after-milliseconds} for the master, its replicas and its sentinels. */
    void setDownAfter(long ms) {
        downAfterMs = ms;
        replicas.values().forEach(replica -> replica.downAfterMs = ms);
        sentinels.values().forEach(sentinel -> sentinel.downAfterMs = ms);
    }

    void setFailoverState(FailoverState next, long nowMs) {
        state = next;
        stateSinceMs = nowMs;
    }

    /** Returns true if replicas can safely be pointed at this master ({@code sentinelMasterLooksSane}). */
    boolean looksSane(long nowMs, long infoPeriodMs) {
        return reportedRole == Role.MASTER
                && !subjectivelyDown
                && !objectivelyDown
                && nowMs - infoMs < infoPeriodMs * 2;
    }

    /**
     * Clears the replicas, health and failover state. Keeps the leader epoch, so that there is no second vote in it.
     */
    void reset(boolean removeSentinels, long nowMs) {
        releaseAll(replicas);
        if (removeSentinels) {
            releaseAll(sentinels);
        }
        link.close();
        link.reset(nowMs);
        subjectivelyDown = false;
        objectivelyDown = false;
        scriptKillSent = false;
        rebooted = false;
        failoverInProgress = false;
        forced = false;
        coordinated = false;
        leader = null;
        state = FailoverState.NONE;
        stateSinceMs = 0;
        failoverStartMs = 0;
        promoted = null;
        runId = null;
        reportedMasterHost = null;
        reportedRole = Role.MASTER;
        reportedRoleSinceMs = nowMs;
    }

    private static void releaseAll(Map<String, ? extends MonitoredInstance> instances) {
        List<MonitoredInstance> all = new ArrayList<>(instances.values());
        instances.clear();
        all.forEach(MonitoredInstance::release);
    }

    @Override
    void release() {
        releaseAll(replicas);
        releaseAll(sentinels);
        super.release();
    }
}
