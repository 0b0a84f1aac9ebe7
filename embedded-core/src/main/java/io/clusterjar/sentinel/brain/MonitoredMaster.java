package io.clusterjar.sentinel.brain;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A master that a sentinel watches, with its replicas and the other sentinels that watch it. */
public final class MonitoredMaster extends RedisInstance {
    /** {@code parallel-syncs} where nobody says otherwise. */
    static final int PRESET_PARALLEL_SYNCS = 1;

    final Map<String, KnownReplica> replicas = new LinkedHashMap<>();
    final Map<String, KnownSentinel> sentinels = new LinkedHashMap<>();

    // ---- what it was told

    int quorum;
    int parallelSyncs = PRESET_PARALLEL_SYNCS;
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

    // ---- what it must not forget

    /** The epoch of the configuration by which its address is known. */
    long configEpoch;
    /** Whom this sentinel voted for, and when. */
    @Nullable
    String leader;

    long leaderEpoch;

    // ---- how it stands

    /** Whether enough sentinels say that it is down. */
    boolean objectivelyDown;

    long objectivelyDownSinceMs;
    boolean rebooted;
    long rebootedSinceMs;

    // ---- its failover

    FailoverState state = FailoverState.NONE;
    long stateSinceMs;
    boolean failoverInProgress;
    /** Whether an operator wants it, whoever else agrees. */
    boolean forced;

    long failoverEpoch;
    /** When the last attempt began, by whomever. */
    long failoverStartMs;

    @Nullable
    KnownReplica promoted;

    MonitoredMaster(String name, InstanceAddress address, int quorum, SentinelTimes times, long nowMs) {
        super(name, address, times.of(SentinelTimes.Name.DEFAULT_DOWN_AFTER), nowMs, Role.MASTER);
        this.quorum = quorum;
        failoverTimeoutMs = times.of(SentinelTimes.Name.DEFAULT_FAILOVER_TIMEOUT);
    }

    @Override
    String type() {
        return "master";
    }

    @Override
    public MonitoredMaster master() {
        return this;
    }

    /** Its replicas. */
    public Collection<KnownReplica> replicas() {
        return replicas.values();
    }

    /** The other sentinels that watch it. */
    public Collection<KnownSentinel> sentinels() {
        return sentinels.values();
    }

    /** Whether enough sentinels say that it is down. */
    public boolean isObjectivelyDown() {
        return objectivelyDown;
    }

    /** Whether somebody else is being made master in its place. */
    public boolean isFailingOver() {
        return failoverInProgress;
    }

    /** The epoch of the configuration by which its address is known. */
    public long configEpoch() {
        return configEpoch;
    }

    /** How many sentinels have to agree that it is down. */
    public int quorum() {
        return quorum;
    }

    /** Where clients find the master: in a failover the new one, as soon as it is a master. */
    public InstanceAddress currentAddress() {
        KnownReplica next = promoted;
        return failoverInProgress && next != null && state.compareTo(FailoverState.RECONF_SLAVES) >= 0
                ? next.address
                : address;
    }

    /** The command that its servers know by this name. */
    public String renamed(String command) {
        return renamedCommands.getOrDefault(command, command);
    }

    /** Its replicas and sentinels count as down after as long as it does. */
    void downAfter(long ms) {
        downAfterMs = ms;
        replicas.values().forEach(replica -> replica.downAfterMs = ms);
        sentinels.values().forEach(sentinel -> sentinel.downAfterMs = ms);
    }

    /** Goes on to the next state of its failover. */
    void go(FailoverState next, long nowMs) {
        state = next;
        stateSinceMs = nowMs;
    }

    /** Whether it can be believed that it is the master, and that replicas should follow it. */
    boolean looksSane(long nowMs, long infoPeriodMs) {
        return reportedRole == Role.MASTER
                && !subjectivelyDown
                && !objectivelyDown
                && nowMs - infoMs < infoPeriodMs * 2;
    }

    /** Forgets its replicas, what was found out about it, and its failover; its vote stays. */
    void beginAnew(boolean forgetSentinels, long nowMs) {
        releaseAll(replicas);
        if (forgetSentinels) {
            releaseAll(sentinels);
        }
        link.close();
        link.beginAnew(nowMs);
        subjectivelyDown = false;
        objectivelyDown = false;
        scriptKillSent = false;
        rebooted = false;
        failoverInProgress = false;
        forced = false;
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

    private static void releaseAll(Map<String, ? extends Instance> instances) {
        List<Instance> all = new ArrayList<>(instances.values());
        instances.clear();
        all.forEach(Instance::release);
    }

    @Override
    void release() {
        releaseAll(replicas);
        releaseAll(sentinels);
        super.release();
    }
}
