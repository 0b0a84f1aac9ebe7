package io.clusterjar.engine.replication;

import io.clusterjar.engine.admin.InfoSection;
import io.clusterjar.engine.admin.InfoText;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigListener;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Clients;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.FsyncListener;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.core.PropagationSink;
import io.clusterjar.engine.core.Replicator;
import io.clusterjar.engine.core.SkippedWrite;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbInfoSource;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.SafeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The replication subsystem of a node: its replication ID and offset, its replicas, and its master link.
 *
 * <p>Writes are appended to the stream immediately and sent to the replicas at the end of the event-loop iteration,
 * before the replies to clients. Confined to the node's thread.
 */
public final class Replication
        implements Replicator, PropagationSink, ConfigListener, InfoSection, RdbInfoSource, FsyncListener {
    static final long CRON_PERIOD_MS = 1000;
    private static final int MAX_COLLECTED_BYTES = 16 * 1024;
    private static final byte[] PING = bytes("ping");

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeConditions conditions;
    private final BlockedClients blockedClients;
    private final SnapshotLoader loading;
    private final ServerConfig config;
    private final Clock clock;
    private final Timers timers;
    private final ReplicationState replState;
    private final SyncSnapshots snapshots;
    private final Replicas replicas;
    private final ReplicaRole replicaRole;
    private final AckWaiters waiters;
    private @Nullable ReplicaCommands commands;
    private final CoordinatedFailover failover;
    private final BacklogExpiry backlogExpiry;
    private final ReplicationSkipping skipping;
    private final RespWriter pending = new RespWriter();
    private final Runnable cronTick = new Runnable() {
        @Override
        public void run() {
            cron();
        }
    };
    private Timers.@Nullable Timer cron;
    private @Nullable LongSupplier fsyncedOffsetSource;
    private @Nullable LongSupplier minSyncDelaySource;
    private @Nullable ReplicationGuard guard;
    private final List<Function<EngineCall, @Nullable CallOutcome>> machineRequests = new ArrayList<>();
    private boolean started;
    private @Nullable Address masterBeforeReset;
    private String getAckArgument = "*";
    private boolean acksRequested;
    private boolean pingRequested;
    private @Nullable AckRequester ackRequester;
    private long cronTicks;

    /**
     * Creates a master without replicas. {@code snapshotWriter} writes the RDBs for replicas, large ones are staged on
     * {@code disk}, and {@code loading} loads those received from a master.
     */
    public Replication(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeConditions conditions,
            Clients clients,
            BlockedClients blockedClients,
            SnapshotWriter snapshotWriter,
            SnapshotLoader loading,
            Net net,
            Disk disk) {
        RandomSource random = env.random();
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.conditions = conditions;
        this.blockedClients = blockedClients;
        this.config = env.config();
        this.loading = loading;
        this.clock = env.steadyClock();
        this.timers = env.timers();
        this.replState = new ReplicationState(random.fork("replication-id"), pending);
        this.snapshots = new SyncSnapshots(env, dataset, this, disk);
        this.replicas = new Replicas(
                env, dataset, execution, clients, this, snapshotWriter, timers, random.fork("replication-mark"));
        this.replicaRole = new ReplicaRole(env, dataset, execution, clients, this, net);
        this.failover = new CoordinatedFailover(env, execution, this);
        this.waiters = new AckWaiters(blockedClients, this);
        this.backlogExpiry = new BacklogExpiry(env, this);
        this.skipping = new ReplicationSkipping(env, clients, this, backlogExpiry);
        timers.allowSkipping(skipping);
        config.onChange(ConfigKey.REPL_BACKLOG_SIZE, this);
    }

    @Override
    public void onConfigChanged(ConfigKey key) {
        replState.resizeBacklog(config.number(ConfigKey.REPL_BACKLOG_SIZE));
    }

    /** Starts the cron and connects to the master, if there is one. */
    public void start() {
        stop();
        snapshots.deleteTempFiles();
        cronTicks = 0;
        scheduleCron();
        started = true;
        replicaRole.connectIfNeeded();
    }

    boolean isStarted() {
        return started;
    }

    private void scheduleCron() {
        cron = timers.heartbeat().after(CRON_PERIOD_MS, cronTick);
    }

    private void stop() {
        started = false;
        Timers.cancel(cron);
    }

    /** Sends this iteration's writes and closes the replica links, just before shutdown. */
    public void flushAndCloseReplicas() {
        flush();
        replicas.closeGracefully();
    }

    /** Stops replication. The runtime closes the replicas' connections. */
    public void close() {
        stop();
        replicaRole.close();
    }

    ServerConfig config() {
        return config;
    }

    ReplicationState replState() {
        return replState;
    }

    Replicas replicas() {
        return replicas;
    }

    SyncSnapshots snapshots() {
        return snapshots;
    }

    SnapshotLoader loader() {
        return loading;
    }

    ReplicaRole replicaRole() {
        return replicaRole;
    }

    AckWaiters waiters() {
        return waiters;
    }

    /** Returns the sender of cluster commands, which only the Valkey profiles create. */
    public ReplicaCommands commands() {
        if (commands == null) {
            commands = new ReplicaCommands(this, blockedClients);
        }
        return commands;
    }

    /** Re-evaluates the blocked clients after a replica has acknowledged. */
    void onAck() {
        waiters.unblockReady();
        if (commands != null) {
            commands.onAck();
        }
    }

    CoordinatedFailover failover() {
        return failover;
    }

    /** Returns true if all replicas, including those still synchronising, have acknowledged the current offset. */
    public boolean isAcknowledged() {
        return replicas.countAcked(offset()) == replicas.count();
    }

    /** Sets the source of the offset fsynced to the local AOF, which is -1 if the AOF is off. */
    public void setFsyncedOffsetSource(LongSupplier source) {
        fsyncedOffsetSource = source;
    }

    /** Sets the source of a lower bound for {@code repl-diskless-sync-delay}, in milliseconds. */
    public void setMinSyncDelaySource(LongSupplier source) {
        minSyncDelaySource = source;
    }

    long syncDelayMs() {
        long configuredMs = config.number(ConfigKey.REPL_DISKLESS_SYNC_DELAY) * 1000;
        return minSyncDelaySource == null ? configuredMs : Math.max(configuredMs, minSyncDelaySource.getAsLong());
    }

    /** Returns the offset that the local AOF has fsynced, or -1. */
    public long fsyncedOffset() {
        return fsyncedOffsetSource == null ? -1 : fsyncedOffsetSource.getAsLong();
    }

    /** Re-evaluates {@code WAITAOF} after the local fsynced offset has changed. */
    @Override
    public void onAofFsynced() {
        waiters.unblockReady();
        if (guard != null) {
            guard.onFsynced();
        }
    }

    // ---- edge machines

    /** Schedules requests for acknowledgements at the end of an iteration, and before a failover pauses the stream. */
    public interface AckRequester {
        void requestAcks(boolean beforePause);

        /** Returns true if the stream can wait for the next request, which follows soon. */
        boolean isCollecting();
    }

    public void setAckRequester(AckRequester requester) {
        ackRequester = requester;
    }

    public void setGuard(ReplicationGuard rules) {
        guard = rules;
    }

    public @Nullable ReplicationGuard guard() {
        return guard;
    }

    ReplicationGuard.Space space() {
        return guard == null ? ReplicationGuard.Space.UNLIMITED : guard.space();
    }

    boolean mayBePromoted() {
        return guard == null || guard.mayBePromoted();
    }

    public void addMachineRequests(Function<EngineCall, @Nullable CallOutcome> requests) {
        machineRequests.add(requests);
    }

    /** Runs a {@code REPLCONF} that is meant for the machine of an edge node, or returns null. */
    @Nullable
    CallOutcome offerToMachine(EngineCall call) {
        CallOutcome outcome = null;
        for (int i = 0; outcome == null && i < machineRequests.size(); i++) {
            outcome = machineRequests.get(i).apply(call);
        }
        return outcome;
    }

    /** Connects a replica that its guard had kept from it. */
    public void connectToMaster() {
        replicaRole.connectIfNeeded();
    }

    /** Lets the next full resync start without the delay that earlier failures have caused. */
    public void resetResyncBackoff() {
        replicaRole.resetBackoff();
    }

    /** Replaces the connection to the master, which may be dead. */
    public void reconnect() {
        replicaRole.reconnect();
    }

    /** Sends {@code REPLCONF ACK} to the master. */
    public void acknowledge() {
        replicaRole.sendAck();
    }

    public boolean isResyncing() {
        return replicaRole.isResyncing();
    }

    /** Ends the links of a term. A replica that was accepted in it, but has not sent {@code PSYNC}, gets no data. */
    public void disconnectReplicas() {
        replicas.revokeHandshakes();
        replicas.disconnectAll();
    }

    /** Returns the time for timeouts. */
    long nowMs() {
        return clock.nowMs();
    }

    long wallMs() {
        return env.clock().nowMs();
    }

    /** Returns the stream's selected database, which a snapshot taken now must record. */
    int streamDb() {
        return isReplica() ? replicaRole.streamDb() : Math.max(0, replState.streamDb());
    }

    // ---- engine callbacks

    @Override
    public boolean isReplica() {
        return replicaRole.isReplica();
    }

    @Override
    public boolean isMasterLinkUp() {
        return replicaRole.isLinkUp();
    }

    @Override
    public boolean isLoading() {
        return loading.rejectsClients();
    }

    @Override
    public boolean isAsyncLoading() {
        return loading.isAsyncLoading();
    }

    @Override
    public long backlogBytes() {
        Backlog backlog = replState.backlog();
        return backlog == null ? 0 : backlog.usedBytes();
    }

    @Override
    public long timeToGrowBacklogMs(long bytes) {
        return skipping.timeToGrowBacklogMs(bytes);
    }

    @Override
    public long largestPendingBytes() {
        return replicas.largestPendingBytes();
    }

    @Override
    public int goodReplicaCount() {
        boolean enabled = config.number(ConfigKey.MIN_REPLICAS_MAX_LAG) > 0;
        return enabled ? replicas.countGood() : Integer.MAX_VALUE; // a maximum lag of 0 disables the check
    }

    /** Returns the counts behind {@link #goodReplicaCount}, for waits and reports. */
    public GoodReplicas goodReplicas() {
        return replicas.goodReplicas();
    }

    /** Returns true on a replica, which relays its master's stream and does not propagate local writes. */
    @Override
    public boolean isIdle() {
        return isReplica();
    }

    @Override
    public void feed(int database, Args args) {
        if (replState.backlog() == null && config.flag(ConfigKey.APPENDONLY)) {
            replState.advanceOffset(1); // there is no stream, but WAITAOF needs the offset to advance
        } else {
            replState.append(database, args);
        }
    }

    @Override
    public void relay(byte[] bytes, int offset, int length) {
        replState.append(bytes, offset, length);
    }

    @Override
    public long offset() {
        return replState.offset();
    }

    public int externalReplicas() {
        return replicas().countExternal();
    }

    public int externalReplicas(long ackedOffset) {
        return replicas().countExternalAcked(ackedOffset);
    }

    /** Returns the offset that a replica has when it is in sync. After {@code SYNC}, it counts from its snapshot. */
    public long offsetFor(String endpoint) {
        for (ReplicaLink link : replicas().attached()) {
            if (link.isOnline() && link.stream().peerEndpoint().equals(endpoint)) {
                return offset() - link.unknownOffset;
            }
        }
        return offset();
    }

    /** Returns the offset of a replica after the command from its master that is running. */
    public long receivedOffset() {
        return offset() + replicaRole.uncountedBytes();
    }

    /** Returns the offset, or 0 on a replica that has no data from its master, for example while loading. */
    public long dataOffset() {
        return isReplica() && !replicaRole.canPartialResync() ? 0 : offset();
    }

    @Override
    public void endIteration() {
        sendScheduledGetAck(false);
        boolean collects =
                ackRequester != null && pending.length() < MAX_COLLECTED_BYTES && ackRequester.isCollecting();
        if (!collects && !config.isInjected(InjectedBug.FEEDS_REPLICAS_LATE)) {
            flush();
        }
    }

    // ---- role changes

    /** Returns true if {@code FAILOVER} has demoted this node and the target has not taken over yet. */
    public boolean isDemotedForFailover() {
        return failover.state() == CoordinatedFailover.State.IN_PROGRESS;
    }

    /** Returns the address of the master, or null. */
    public @Nullable Address master() {
        return replicaRole.master();
    }

    /**
     * Starts replicating from {@code master}. The data is kept until the first synchronisation. This node's replicas
     * stay connected, because a partial resync would keep them valid too.
     */
    public void replicateFrom(Address master) {
        flush();
        replicaRole.replicateFrom(master);
        conditions.refresh();
        if (guard != null) {
            guard.onRoleChanged();
        }
        execution.pauses().end(Pauses.Purpose.MIGRATE); // the keys now belong to the master
        if (master.equals(masterBeforeReset)) {
            return; // for its blocked clients, the role has not changed
        }
        if (!config.profile().has(ClusterFeature.BLOCKED_CLIENT_REDIRECTS)) {
            blockedClients.onRoleChanged();
        } else if (!env.clusterEnabled()) { // in a cluster, the cron redirects them by slot
            blockedClients.onRoleChanged(client -> MasterRedirects.error(client, master));
        }
    }

    /** Promotes a replica. The replication ID changes, so its own replicas are disconnected to resync partially. */
    public void becomeMaster() {
        if (!isReplica()) {
            return;
        }
        replicaRole.unsetMaster();
        if (loading.pollDataLoss()) {
            dataset.notifyReplaced(); // the AOF still has the discarded data, which was useful only to a replica
        }
        conditions.refresh();
        replState.shiftId();
        env.log()
                .notice("Setting secondary replication ID to " + replState.secondaryId() + ", valid up to offset: "
                        + replState.secondaryOffset() + ". New replication ID is " + replState.id());
        replicas.disconnectAll();
        backlogExpiry.restart();
        if (guard != null) {
            guard.onRoleChanged();
        }
    }

    /** Resets to a master with no replicas, no backlog and a new replication ID. */
    public void reset() {
        masterBeforeReset = master();
        stop();
        failover.abort("The node was reset");
        replicaRole.unsetMaster();
        conditions.refresh();
        replicas.disconnectAll();
        flush();
        replState.regenerateId();
        replState.closeBacklog();
        backlogExpiry.restart();
    }

    /** Ends a {@link #reset}, if any, when the node has its initial role again. */
    public void finishReset() {
        masterBeforeReset = null;
    }

    /**
     * Advances the offset by one {@code PING}, as in a cluster that has run for a while. Replicas at offset 0 count as
     * loading and would be hidden from clients until the first real ping.
     */
    public void simulatePing() {
        RespWriter ping = new RespWriter();
        ping.array(1);
        ping.bulk(PING);
        replState.advanceOffset(ping.length());
    }

    /** Starts the stream with a {@code PING} if it is still empty. */
    public void ensureNonZeroOffset() {
        if (offset() == 0 && replState.backlog() == null) {
            simulatePing();
        } else if (offset() == 0) { // a replica is already attached
            replState.append(-1, Args.of(PING));
        }
    }

    /**
     * Returns the wall-clock time of the last data from the master or, if the link is down, of its loss. Returns 0 if
     * the link has never been up.
     */
    public long lastMasterInteractionMs() {
        return replicaRole.lastInteractionMs();
    }

    /** Returns the time since this replica last received its master's stream, or -1 if it has no such data. */
    public long dataAgeMs() {
        return replicaRole.dataAgeMs();
    }

    /** Returns the number of bytes that this replica has received but not yet applied. */
    public int unappliedBytes() {
        return replicaRole.unappliedBytes();
    }

    /** Returns the reason why the master link was lost or the last attempt failed, or null. */
    public @Nullable String linkFailure() {
        return replicaRole.linkFailure();
    }

    /** Returns why an edge replica has stopped before a command of its master, with the remedy, or null. */
    public @Nullable String stopReason() {
        return replicaRole.stopReason();
    }

    /** Returns the metadata for a persisted file, including the replication ID if it allows a partial resync. */
    @Override
    public RdbInfo rdbInfo() {
        String version = config().profile().version();
        boolean known = isReplica() ? replicaRole.canPartialResync() : replState.backlog() != null;
        return known && !needsRepair()
                ? new RdbInfo(version, wallMs(), 0, streamDb(), replState.id(), offset(), false)
                : RdbInfo.of(version, wallMs(), 0);
    }

    /** Returns true if the next start must repair a skipped write with a full resync. */
    private boolean needsRepair() {
        SkippedWrite skipped = dataset.skippedWrite();
        return skipped != null && !skipped.allowsPartialResync() && isReplica();
    }

    /**
     * Restores the replication ID and offset of loaded data, if known, to allow partial resyncs after a restart.
     *
     * @param expired the keys that were skipped as expired while loading; a master propagates their deletion
     */
    public void restore(@Nullable RdbInfo info, List<RdbLoader.ExpiredKey> expired, boolean asReplica) {
        String id = info == null ? null : info.replicationId();
        if (info == null || id == null || needsRepair()) {
            return;
        }
        long backlogBytes = config.number(ConfigKey.REPL_BACKLOG_SIZE);
        if (asReplica) {
            replState.setFromMaster(id, info.replicationOffsetBytes(), backlogBytes);
            replicaRole.streamDb(info.replicationDb());
            return;
        }
        replState.restoreAsSecondary(id, info.replicationOffsetBytes(), backlogBytes);
        expired.forEach(key -> replState.append(key.database(), Args.of(bytes("DEL"), key.key())));
        backlogExpiry.restart();
    }

    public String replicationId() {
        return replState.id();
    }

    public boolean hasBacklog() {
        return replState.backlog() != null;
    }

    /** Sets the listener that runs after this node has generated a replication ID. */
    public void onNewId(Runnable listener) {
        replState.onNewId(listener);
    }

    /** Returns the number of stream bytes not yet passed to the online replicas. */
    public int unflushedBytes() {
        return pending.length() == 0 || replicas.countOnline() == 0 ? 0 : pending.length();
    }

    /** Returns the number of full resyncs that this node has completed as a replica. */
    public long fullSyncs() {
        return replicaRole.fullSyncs();
    }

    @Override
    public void writeInfo(InfoText out) {
        ReplicationInfo.write(this, out);
    }

    @Override
    public void forceFullResync() {
        flush();
        replState.regenerateId();
        replicas.disconnectAll();
    }

    /** Makes this replica reconnect to its master without attempting a partial resync. */
    public void requestFullResync() {
        replicaRole.requestFullResync();
    }

    /** Implements {@code DEBUG CHANGE-REPL-ID}, which prevents partial resyncs. */
    public void changeId() {
        replState.regenerateId();
    }

    // ---- stream

    /** Passes this iteration's stream bytes to the replicas. */
    void flush() {
        if (pending.length() > 0) {
            try {
                env.stats().netReplOutputBytes += (long) pending.length() * replicas.countOnline();
                replicas.feed(pending.buffer(), 0, pending.length());
            } catch (OutOfMemoryError e) {
                env.memory().await();
                replicas.disconnectAll(); // what each received is unknown; they reconnect and resync from the backlog
                SafeLog.log(env.log(), "Out of memory sending the replication stream; disconnecting the replicas", e);
            }
            pending.truncate(0);
        }
    }

    /** Schedules {@code REPLCONF GETACK} for the end of the iteration, or of the current pause. */
    void scheduleGetAck() {
        acksRequested = true;
    }

    /** Schedules {@code REPLCONF GETACK} with an argument for the guards of the replicas. */
    public void scheduleGetAck(String argument) {
        acksRequested = true;
        getAckArgument = argument;
    }

    /**
     * Asks the replicas to acknowledge an offset beyond the current one. A {@code PING} precedes the request, because
     * the reply to {@code GETACK} does not count that command.
     */
    public void scheduleFreshAck() {
        acksRequested = true;
        pingRequested = true;
    }

    /** Sends the request of {@link #scheduleGetAck} now, unless the stream is paused. */
    public void sendScheduledGetAck() {
        sendScheduledGetAck(true);
    }

    private void sendScheduledGetAck(boolean beforePause) {
        if (ackRequester != null) {
            ackRequester.requestAcks(beforePause);
        }
        if (acksRequested && !isStreamPaused()) {
            acksRequested = false;
            if (pingRequested && !isReplica()) {
                replState.append(-1, Args.of(PING));
            }
            pingRequested = false;
            sendGetAck(getAckArgument);
            getAckArgument = "*";
        }
    }

    /** Returns true during a pause in which the offset must not advance, so that replicas can catch up. */
    public boolean isStreamPaused() {
        return execution.pauses().stopsStream();
    }

    /** Appends {@code REPLCONF GETACK} to the stream. */
    public void sendGetAck() {
        sendGetAck("*");
    }

    /** Appends {@code REPLCONF GETACK} with an argument, which only the guard of a replica reads. */
    public void sendGetAck(String argument) {
        if (!isReplica() && replicas.countOnline() > 0) {
            replState.append(-1, Args.of(bytes("REPLCONF"), bytes("GETACK"), bytes(argument)));
        }
    }

    static byte[] bytes(String text) {
        return text.getBytes(java.nio.charset.StandardCharsets.ISO_8859_1);
    }

    // ---- cron

    private void cron() {
        scheduleCron();
        if (execution.isCronPaused()) {
            return;
        }
        try {
            runCron();
        } catch (OutOfMemoryError e) {
            env.memory().await();
            forceFullResync(); // a partial command may have been appended to the stream
            SafeLog.log(env.log(), "Out of memory checking the replication links; retrying in 1s", e);
        }
    }

    private void runCron() {
        long nowMs = clock.nowMs();
        cronTicks++;
        flush();
        replicaRole.cron(nowMs);
        pingReplicas();
        replicas.cron(nowMs);
        failover.check();
        backlogExpiry.check(nowMs);
    }

    /** Pings at fixed cron ticks counted from the start, regardless of when the replicas connected. */
    private void pingReplicas() {
        if (cronTicks % config.number(ConfigKey.REPL_PING_REPLICA_PERIOD) == 0
                && !isReplica()
                && replicas.count() > 0
                // A failover waits for the replicas to reach a fixed offset.
                && !execution.pauses().isActive(Pauses.Purpose.FAILOVER)) {
            replState.append(-1, Args.of(PING));
        }
    }
}
