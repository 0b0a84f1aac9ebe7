package io.clusterjar.engine.replication;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Clients;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.FailedCommand;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.NodeLog;
import io.clusterjar.engine.util.SafeLog;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The replica role of a node: it maintains the master link, loads RDBs and applies the replication stream.
 *
 * <p>A link that was in sync is reopened immediately after a failure; any other on the next one-second cron tick,
 * or after a {@link ResyncBackoff} if the profile cannot read the master's RDB. An edge node also waits after a link
 * that has delivered no command, and backs off after any repeated failure of a snapshot.
 *
 * <p>After a {@link FailedCommand}, and while its disk lacks space, an edge replica connects only for {@link
 * ForcedResyncs}.
 */
final class ReplicaRole implements MasterLink.Owner {
    private static final String NO_SPACE = "the disk has no room for the master's writes and a rewrite of the AOF";
    /** The most of the stream that an edge replica applies between two checks of its disk. */
    private static final int SPACE_CHECK_BYTES = 64 * 1024;

    private static final String KEEPS_DATA = ". The replica keeps its previous data";

    /** The time after a partial resync in which the commands may be old ones from the master's backlog. */
    private static final long CATCH_UP_MS = 10_000;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final Clients clients;
    private final Replication replication;
    private final Net net;
    private final MasterLinkLog linkLog;
    private final ResyncBackoff backoff = new ResyncBackoff();
    private final ForcedResyncs forced = new ForcedResyncs();
    private @Nullable Address master;
    private @Nullable MasterLink link;
    private @Nullable Connection masterClient;
    private final RespWriter raw = new RespWriter();
    private int streamDb;
    private int relayedBytes;
    private long relayedTotal;
    private boolean canPartialResync;
    private long lostAtMs;
    private long fullSyncs;
    /** The wall time at which the data was last current, or 0. Unlike timeouts, its age includes stalls. */
    private long dataCurrentAtMs;

    private long dataCurrentBeforeCatchUpMs;
    private long catchUpEndMs = Long.MIN_VALUE;

    private @Nullable String linkFailure;
    private @Nullable String stopReason;
    private boolean lacksSpace;

    /** True if the current link must not continue the stream. */
    private boolean isForced;

    ReplicaRole(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            Clients clients,
            Replication replication,
            Net net) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.clients = clients;
        this.replication = replication;
        this.net = net;
        linkLog = new MasterLinkLog(env.log());
    }

    boolean isReplica() {
        return master != null;
    }

    @Nullable
    Address master() {
        return master;
    }

    boolean isLinkUp() {
        return link != null && link.state() == MasterLink.State.CONNECTED;
    }

    /** Returns true during a full resync, and between the attempts after a failed one. */
    boolean isResyncing() {
        return backoff.isActive() || (link != null && link.state() == MasterLink.State.TRANSFER);
    }

    /** Returns the link state as {@code ROLE} reports it. */
    String stateLabel() {
        return link == null ? "connect" : link.state().label();
    }

    /** Returns the database that the stream's next command applies to. */
    int streamDb() {
        return masterClient == null ? streamDb : masterClient.session().database();
    }

    /** Sets the selected database for the stream after a partial resync. */
    void streamDb(int database) {
        streamDb = database;
    }

    /** Returns true if the data matches the replication ID and offset, so that a partial resync can be requested. */
    boolean canPartialResync() {
        return canPartialResync;
    }

    /** Returns the number of stream bytes received but not yet applied. */
    int unappliedBytes() {
        return raw.length() - relayedBytes;
    }

    /** Returns the parsed bytes of the stream that the offset will count. It never counts a failed transaction. */
    long uncountedBytes() {
        return masterClient == null || masterClient.isStreamEnded() ? 0 : masterClient.receivedBytes() - relayedTotal;
    }

    @Nullable
    MasterLink link() {
        return link;
    }

    long fullSyncs() {
        return fullSyncs;
    }

    long lostAtMs() {
        return lostAtMs;
    }

    long dataAgeMs() {
        return dataCurrentAtMs == 0 ? -1 : Math.max(0, nowMs() - dataCurrentAtMs);
    }

    @Nullable
    String linkFailure() {
        return linkFailure;
    }

    @Nullable
    String stopReason() {
        return stopReason;
    }

    /** Called when the link has delivered data, or would have delivered the pings of skipped idle time. */
    void onStreamReceived() {
        if (link != null && isLinkUp()) {
            dataCurrentAtMs = link.lastIoMs();
        }
    }

    void onClockShifted(long deltaMs) {
        dataCurrentAtMs += dataCurrentAtMs == 0 ? 0 : Math.min(0, deltaMs);
        lostAtMs += lostAtMs == 0 ? 0 : deltaMs;
        if (link != null) {
            link.onPingsSkipped(deltaMs);
        }
    }

    long lastInteractionMs() {
        MasterLink current = link;
        return current != null && current.state() == MasterLink.State.CONNECTED ? current.lastIoMs() : lostAtMs;
    }

    // ---- role changes

    /** Starts replicating from {@code newMaster}. The data is kept until the first synchronisation. */
    void replicateFrom(Address newMaster) {
        boolean wasMaster = master == null;
        if (isLinkUp()) {
            lostAtMs = replication.nowMs();
        }
        closeLink();
        master = newMaster;
        linkFailure = null;
        backoff.reset();
        replication.config().setReplicaOf(newMaster.host() + " " + newMaster.port());
        if (wasMaster) {
            canPartialResync = true; // a demoted master attempts a partial resync with its own ID
            if (replication.replState().backlog() == null) {
                replication.replState().openBacklog(replication.config().number(ConfigKey.REPL_BACKLOG_SIZE), false);
            }
        }
        connectIfNeeded();
    }

    /** Reconnects to the master without attempting a partial resync. */
    void requestFullResync() {
        if (isLinkUp()) {
            lostAtMs = replication.nowMs();
        }
        closeLink();
        canPartialResync = false;
        connectIfNeeded();
    }

    /** Connects to the master, if there is one and replication has started. */
    void connectIfNeeded() {
        if (link == null && replication.isStarted()) {
            connect(false);
        }
    }

    void reconnect() {
        MasterLink current = link;
        if (current != null && !current.isLoading() && !current.awaitsSnapshot() && !hasPendingCommands()) {
            current.drop("The master does not receive this replica's acknowledgements");
            connectIfNeeded();
        }
    }

    void resetBackoff() {
        backoff.reset();
    }

    void unsetMaster() {
        closeLink();
        master = null;
        replication.config().setReplicaOf("");
        lostAtMs = 0;
        dataCurrentAtMs = 0;
    }

    void close() {
        MasterLink current = link;
        link = null;
        if (current != null) {
            current.close();
        }
        resetStream();
    }

    private void closeLink() {
        linkLog.lost("", isLinkUp());
        stopReason = null;
        MasterLink current = link;
        link = null;
        if (current != null) {
            // A site may need this copy to choose its next master, and only a complete copy has a position.
            boolean finishes = current.isLoading()
                    && guard() != null
                    && replication.isStarted()
                    && replication.loader().isReplacingData();
            if (current.isLoading() && !finishes) {
                replication.loader().cancel();
            }
            current.close();
            if (finishes) {
                finishLoading();
            }
        }
        resetStream();
    }

    private void connect(boolean wasInSync) {
        Address to = master;
        ReplicationGuard.Replica guard = guard();
        updateSpace();
        isForced = stopReason != null || lacksSpace;
        if (to != null && (!isForced || forced.isDue(env.monotonicMs())) && (guard == null || guard.mayConnect())) {
            linkLog.connecting(to, wasInSync);
            link = new MasterLink(this, net, to);
        }
    }

    private void updateSpace() {
        boolean lacked = lacksSpace;
        lacksSpace = replication.space().isLacking();
        if (lacksSpace && !lacked) {
            forced.onStopped(env.monotonicMs());
            linkFailure = linkFailure == null ? NO_SPACE : linkFailure;
        } else if (lacked && !lacksSpace) {
            backoff.reset();
        }
    }

    /** Closes a link whose writes the disk has no room for. It can continue later at the same offset. */
    private void stopIfLackingSpace() {
        updateSpace();
        if (lacksSpace && link != null && isLinkUp() && !hasPendingCommands()) {
            link.drop("Stopped replicating, because " + NO_SPACE);
        }
    }

    /** Discards incomplete commands, which the master will send again. */
    private void resetStream() {
        ResyncGuard resync = resyncGuard();
        if (resync != null) {
            resync.cancel();
        }
        raw.truncate(0);
        relayedBytes = 0;
        relayedTotal = 0;
        Connection client = masterClient;
        if (client != null) {
            masterClient = null;
            streamDb = client.session().database();
            client.kill();
        }
    }

    // ---- cron

    void cron(long nowMs) {
        if (master == null) {
            return;
        }
        replication.space().onCron();
        stopIfLackingSpace();
        MasterLink current = link;
        if (current == null) {
            if (backoff.isDue(env.monotonicMs())) {
                connect(false);
            }
            return;
        }
        if (current.isLoading()) {
            current.sendKeepalive();
        } else if (nowMs - current.lastIoMs() > replication.config().number(ConfigKey.REPL_TIMEOUT) * 1000
                && !hasPendingCommands()) {
            current.drop(MasterLinkLog.timedOut(current.state()));
        } else if (current.state() == MasterLink.State.CONNECTED) {
            sendAck();
        }
        // The master of a site needs to know that a transfer advances.
        if (guard() != null && current.pollReceived() && (!isLinkUp() || unappliedBytes() > 0)) {
            current.sendKeepalive();
        }
    }

    /** Sends {@code REPLCONF ACK} to the master. */
    void sendAck() {
        MasterLink current = link;
        if (current != null && current.state() == MasterLink.State.CONNECTED && current.supportsAcks()) {
            relayApplied();
            String applied = Long.toString(replication.offset());
            long fsynced = replication.fsyncedOffset();
            ReplicationGuard.Replica guard = guard();
            String term = guard == null || fsynced < 0 ? null : guard.ackedTerm();
            if (fsynced < 0) {
                current.send("REPLCONF", "ACK", applied);
            } else if (term != null && replication.space().isNearlyFull()) {
                current.send("REPLCONF", "ACK", applied, "FACK", Long.toString(fsynced), "TERM", term, "DISK", "full");
            } else if (term != null) {
                current.send("REPLCONF", "ACK", applied, "FACK", Long.toString(fsynced), "TERM", term);
            } else {
                current.send("REPLCONF", "ACK", applied, "FACK", Long.toString(fsynced));
            }
        }
    }

    // ---- link callbacks

    @Override
    public ReplicationGuard.@Nullable Replica guard() {
        ReplicationGuard guard = replication.guard();
        return guard == null ? null : guard.replica();
    }

    @Override
    public ReplicationGuard.@Nullable Handshake newHandshake() {
        ReplicationGuard guard = replication.guard();
        return guard == null ? null : guard.newHandshake();
    }

    private @Nullable ResyncGuard resyncGuard() {
        ReplicationGuard guard = replication.guard();
        return guard == null ? null : guard.resync();
    }

    @Override
    public ServerConfig config() {
        return replication.config();
    }

    @Override
    public boolean isFailoverInProgress() {
        return replication.failover().state() == CoordinatedFailover.State.IN_PROGRESS;
    }

    @Override
    public String replicationId() {
        return canPartialResync && !isForced ? replication.replState().id() : "?";
    }

    @Override
    public long nextOffset() {
        return canPartialResync && !isForced ? replication.offset() + 1 : -1;
    }

    @Override
    public void onContinue(@Nullable String newId) {
        replication.failover().onSuccess();
        ReplicationState replState = replication.replState();
        String changedId = replState.id().equalsIgnoreCase(newId) ? null : newId;
        linkLog.continued(changedId);
        if (changedId != null) {
            replState.switchId(changedId);
            replication.replicas().disconnectAll();
        }
        dataset.history().onContinued();
        dataCurrentBeforeCatchUpMs = dataCurrentAtMs;
        catchUpEndMs = env.monotonicMs() + CATCH_UP_MS;
        if (replState.backlog() == null) {
            replState.openBacklog(replication.config().number(ConfigKey.REPL_BACKLOG_SIZE), false);
        }
        canPartialResync = true;
    }

    @Override
    public void onFullResync() {
        if (isForced) {
            forced.onStarted(env.monotonicMs());
        }
        replication.failover().onSuccess();
        catchUpEndMs = Long.MIN_VALUE;
        resetStream();
    }

    @Override
    public RdbSpool newSpool() {
        return replication.snapshots().newSpool(replication.space().forReceivedSnapshot());
    }

    @Override
    public boolean verifiesSnapshot() {
        return replication.guard() != null && hasData() && (resyncGuard() != null || !SnapshotLoading.swaps(config()));
    }

    private boolean hasData() {
        return dataset.databases().size() > 0
                || dataset.libraries().count() > 0
                || (resyncGuard() != null && !dataset.databases().auxiliary().isEmpty());
    }

    @Override
    public void verify(Supplier<ByteSource> rdb, MasterLink.LoadCallback whenVerified) {
        ResyncGuard resync = resyncGuard();
        Consumer<@Nullable String> onChecked = failure -> {
            if (failure == null) {
                whenVerified.onLoaded(true);
            } else {
                long nowMs = env.monotonicMs();
                onSnapshotRefused(
                        failure + KEEPS_DATA,
                        resync == null ? backoff.onRefused(nowMs) : backoff.onDiscarded(nowMs),
                        whenVerified);
            }
        };
        SnapshotLoader.Verification verification = new SnapshotLoader.Verification(
                rdb, !SnapshotLoading.swaps(config()), resync == null ? _ -> {} : resync.startComparison());
        replication.loader().verify(verification, SnapshotLoading.rules(replication, link), (_, failure) -> {
            if (failure == null && resync != null) {
                resync.save(
                        link != null && link.continues(replication.replState().id(), replication.offset()), onChecked);
            } else {
                onChecked.accept(failure);
            }
        });
    }

    private void onSnapshotRefused(String failure, long retryMs, MasterLink.LoadCallback whenLoaded) {
        linkLog.loadFailed(failure, retryMs);
        whenLoaded.onLoaded(false);
        linkFailure = failure; // the link has ended without a reason of its own
    }

    @Override
    public void onSnapshot(ByteSource received, @Nullable String id, long offset, MasterLink.LoadCallback whenLoaded) {
        dataset.history().onResyncStarted(id, link == null ? "" : link.stream().peerEndpoint());
        ByteSource rdb = SnapshotLoading.prepare(replication, received);
        SnapshotLoader.Mode mode = SnapshotLoading.loadMode(replication, rdb, id);
        boolean discardsData = mode == SnapshotLoader.Mode.FLUSH_FIRST && hasData();
        long discardedAtMs = dataCurrentAtMs;
        if (mode == SnapshotLoader.Mode.FLUSH_FIRST) {
            canPartialResync = false; // until now the old data was intact and allowed a partial resync
            dataCurrentAtMs = 0;
            ReplicationGuard.Replica guard = guard();
            if (guard != null) {
                guard.onDataDiscarded();
            }
            replication.replicas().disconnectAll();
            replication.replState().closeBacklog(); // sub-replicas need a full resync too, even if loading fails
        }
        ResyncGuard resync = resyncGuard();
        if (resync != null) {
            resync.beforeLoad();
        }
        linkLog.loading(mode == SnapshotLoader.Mode.FLUSH_FIRST);
        replication.loader().start(rdb, mode, SnapshotLoading.rules(replication, link), new SnapshotLoader.Callback() {
            @Override
            public void onLoaded(RdbLoader loaded, @Nullable String failure) {
                ReplicationGuard guard = replication.guard();
                if (failure != null && discardsData && guard != null && guard.reloadData()) {
                    dataCurrentAtMs = discardedAtMs;
                    onSnapshotRefused(failure + KEEPS_DATA, backoff.onReloaded(env.monotonicMs()), whenLoaded);
                } else {
                    onSnapshotLoaded(loaded, failure, id, offset, whenLoaded);
                }
            }
        });
    }

    private void onSnapshotLoaded(
            RdbLoader loaded,
            @Nullable String failure,
            @Nullable String id,
            long offset,
            MasterLink.LoadCallback whenLoaded) {
        if (failure != null) {
            onSnapshotRefused(failure, loaded.isUnsupported() ? backoff.onRefused(env.monotonicMs()) : 0, whenLoaded);
            return;
        }
        replication.replicas().disconnectAll();
        dataset.onResynced();
        replication.space().onSnapshotLoaded();
        ResyncGuard resync = resyncGuard();
        if (resync != null) {
            resync.onLoaded();
        }
        dataset.history().onResynced(offset);
        replication.replState().setFromMaster(id, offset, replication.config().number(ConfigKey.REPL_BACKLOG_SIZE));
        ReplicationGuard.Replica guard = guard();
        if (guard != null) {
            guard.onSnapshotLoaded();
        }
        if (replication.guard() != null) {
            replication.guard().onSynchronised();
        }
        dataset.notifyReceived();
        streamDb = SnapshotLoading.streamDatabase(dataset, replication, loaded);
        fullSyncs++;
        // After SYNC, the replication ID is random. A later PSYNC with that ID gets a full resync.
        canPartialResync = true;
        linkLog.loaded();
        whenLoaded.onLoaded(true);
    }

    @Override
    public boolean isLoadHeld() {
        ResyncGuard resync = resyncGuard();
        return replication.loader().isHeld() || (resync != null && resync.isSaving());
    }

    @Override
    public void finishLoading() {
        replication.loader().finish();
    }

    @Override
    public void onConnected() {
        linkFailure = null;
        stopReason = null;
        replication.space().onSynchronised();
        onStreamReceived();
        backoff.reset();
        if (link != null) {
            masterClient(link); // the master counts as a client even before it sends a command
        }
        ReplicationGuard.Replica guard = guard();
        if (guard != null) {
            guard.onConnected();
        }
        if (replication.guard() != null) {
            replication.guard().onSynchronised();
            replication.guard().beforeStream();
        }
    }

    private Connection masterClient(MasterLink source) {
        Connection current = masterClient;
        if (current == null) {
            current = clients.openMaster(source.stream());
            current.session().setDatabase(streamDb);
            current.onClosed(new Runnable() {
                @Override
                public void run() {
                    onMasterClientClosed();
                }
            });
            current.onResumed(new Runnable() {
                @Override
                public void run() {
                    relayAndTrim();
                    source.closeIfLost();
                }
            });
            masterClient = current;
        }
        return current;
    }

    private void onMasterClientClosed() {
        MasterLink current = link;
        Connection ended = masterClient;
        masterClient = null;
        if (ended != null) {
            streamDb = ended.session().database();
            canPartialResync &= !ended.needsFullResync(); // receiving the same bytes again would not help
        }
        if (current != null) {
            current.drop("");
        }
    }

    @Override
    public void onCommands(byte[] bytes, int offset, int length) {
        MasterLink source = link;
        int stepBytes = replication.guard() == null ? length : SPACE_CHECK_BYTES;
        for (int done = 0; done < length && source != null && link == source; done += stepBytes) {
            int count = Math.min(stepBytes, length - done);
            if (execution.isSuspended() || replication.space().tryAdd((long) unappliedBytes() + count)) {
                apply(source, bytes, offset + done, count);
            } else {
                stopIfLackingSpace();
            }
        }
    }

    private void apply(MasterLink source, byte[] bytes, int offset, int length) {
        env.stats().netReplInputBytes += length;
        onStreamReceived();
        Connection client;
        try {
            client = masterClient(source);
            raw.raw(bytes, offset, length);
        } catch (OutOfMemoryError e) {
            onOutOfMemory(e);
            return;
        }
        client.feed(bytes, offset, length);
        if (link == source) { // otherwise a command has closed the link
            relayAndTrim();
        }
    }

    @Override
    public boolean hasPendingCommands() {
        return unappliedBytes() > 0 && execution.isSuspended();
    }

    private void relayAndTrim() {
        MasterLink source = link;
        FailedCommand failed = masterClient == null ? null : masterClient.failedCommand();
        try {
            relayApplied();
            raw.drop(relayedBytes);
            relayedBytes = 0;
        } catch (OutOfMemoryError e) {
            onOutOfMemory(e);
        }
        if (masterClient != null && masterClient.needsFullResync()) { // the offset now covers all that was applied
            masterClient.kill();
        } else if (failed != null && source != null) {
            stopBefore(failed, source);
        }
    }

    /** Closes the link. The offset stays before the command, so a restart with other options can continue there. */
    private void stopBefore(FailedCommand failed, MasterLink source) {
        ReplicationGuard guard = Objects.requireNonNull(replication.guard());
        stopReason = "stopped replicating, because it cannot execute the replicated command " + failed.title()
                + ". It keeps the data from before that command until a full resync succeeds. "
                + guard.adviceFor(failed);
        if (env.monotonicMs() < catchUpEndMs) {
            dataCurrentAtMs = dataCurrentBeforeCatchUpMs;
        }
        forced.onStopped(env.monotonicMs());
        source.drop("");
        linkFailure = "it cannot execute " + failed.title();
        log().warning("The replica has " + stopReason);
        guard.onStopped(failed);
    }

    /**
     * Forces a full resync of this node and its replicas, because part of the stream was lost or only partly relayed.
     */
    private void onOutOfMemory(OutOfMemoryError error) {
        awaitMemory();
        canPartialResync = false;
        replication.forceFullResync();
        MasterLink current = link;
        if (current != null) {
            current.drop("out of memory applying the replication stream of master " + master);
        }
        SafeLog.log(log(), "Out of memory applying the replication stream; starting a full resync", error);
    }

    /** Appends the applied bytes to this node's own stream. A transaction counts only when it is complete. */
    private void relayApplied() {
        Connection client = masterClient;
        if (client == null) {
            return;
        }
        int applied = (int) (client.appliedBytes() - relayedTotal);
        dataset.propagation().relay(raw.buffer(), relayedBytes, applied);
        relayedBytes += applied;
        relayedTotal += applied;
    }

    @Override
    public void onLost(String reason) {
        boolean wasInSync = canPartialResync && link != null && link.wasConnected();
        boolean psyncSent = link != null && link.psyncSent();
        linkLog.lost(reason, link != null && link.wasConnected());
        linkFailure = reason.isEmpty() ? null : reason;
        boolean fruitless = replication.guard() != null && relayedTotal == 0;
        if (fruitless && link != null && link.hasFailedSnapshot()) {
            backoff.onFailed(env.monotonicMs());
        }
        link = null;
        resetStream();
        if (isFailoverInProgress()) {
            if (psyncSent) {
                replication.failover().abort("Failover target rejected psync request");
            } else { // retry until the target is back or the failover is aborted
                env.timers().after(CoordinatedFailover.PERIOD_MS, this::connectIfNeeded);
            }
        } else if (wasInSync) {
            lostAtMs = replication.nowMs();
            if (!fruitless) {
                connect(true);
            }
        }
    }

    @Override
    public void awaitMemory() {
        env.memory().await();
    }

    @Override
    public NodeLog log() {
        return env.log();
    }

    @Override
    public long nowMs() {
        return replication.nowMs();
    }

    @Override
    public @Nullable String clusterNodeId() {
        return replication.commands().ownNodeId();
    }

    @Override
    public @Nullable String expectedMasterId() {
        return replication.commands().expectedMasterId();
    }
}
