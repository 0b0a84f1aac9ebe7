package io.clusterjar.replication;

import io.clusterjar.base.RedisVersion;
import io.clusterjar.base.Warnings;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.Flaw;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.Feed;
import io.clusterjar.engine.Pauses;
import io.clusterjar.engine.Replicator;
import io.clusterjar.engine.saving.Child;
import io.clusterjar.engine.saving.Loading;
import io.clusterjar.engine.server.InfoText;
import io.clusterjar.net.Address;
import io.clusterjar.net.Net;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.RdbLoader;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.time.Clock;
import io.clusterjar.time.RandomSource;
import io.clusterjar.time.Timers;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The replication subsystem of a node: its replication ID and offset, its replicas, and its master link.
 *
 * <p>Writes are appended to the stream immediately and sent to the replicas at the end of the event-loop iteration,
 * before the replies to clients. Confined to the node's thread.
 */
public final class Replication implements Replicator, Feed {
    private static final long CRON_PERIOD_MS = 1000;
    private static final byte[] PING = bytes("ping");

    private final Engine engine;
    private final Loading loading;
    private final ServerConfig config;
    private final Clock clock;
    private final Timers timers;
    private final ReplicationHistory history;
    private final Snapshots snapshots;
    private final Replicas replicas;
    private final ReplicaSide replicaSide;
    private final AckWaiters waiters;
    private final Failover failover = new Failover(this);
    private final RespWriter turn = new RespWriter();
    private final Runnable beat = this::cron;
    private Timers.@Nullable Timer cron;
    private LongSupplier logged = () -> -1;
    private boolean takesPart;
    private boolean wantsAcks;
    private long cronTurns;

    private long noReplicasSinceMs;

    /**
     * Creates a master without replicas. {@code snapshotWriter} writes the RDBs for replicas, large ones are staged on
     * {@code disk}, and {@code loading} loads those received from a master.
     */
    public Replication(Engine engine, Child child, Loading loading, ServerConfig config, Net net, Disk disk) {
        RandomSource random = engine.random();
        this.engine = engine;
        this.config = config;
        this.loading = loading;
        this.clock = engine.clock();
        this.timers = engine.timers();
        this.history = new ReplicationHistory(random.fork("replication-id"), turn);
        this.snapshots = new Snapshots(this, disk);
        this.replicas = new Replicas(this, child, timers, random.fork("replication-mark"));
        this.replicaSide = new ReplicaSide(this, net);
        this.waiters = new AckWaiters(this);
        this.noReplicasSinceMs = clock.nowMs();
        config.onChange(
                ConfigKey.REPL_BACKLOG_SIZE, () -> history.resizeBacklog(config.number(ConfigKey.REPL_BACKLOG_SIZE)));
    }

    /** Starts the cron and connects to the master, if there is one. */
    public void start() {
        stop();
        snapshots.removeRemains();
        cronTurns = 0;
        scheduleCron();
        takesPart = true;
        replicaSide.begin();
    }

    boolean takesPart() {
        return takesPart;
    }

    private void scheduleCron() {
        cron = timers.after(CRON_PERIOD_MS, beat);
    }

    private void stop() {
        takesPart = false;
        if (cron != null) {
            cron.cancel();
        }
    }

    /** Sends this iteration's writes and closes the replica links, just before shutdown. */
    public void sayLast() {
        flush();
        replicas.endLinks();
    }

    /** Stops replication. The runtime closes the replicas' connections. */
    public void close() {
        stop();
        replicaSide.close();
    }

    Engine engine() {
        return engine;
    }

    ServerConfig config() {
        return config;
    }

    ReplicationHistory history() {
        return history;
    }

    Replicas replicas() {
        return replicas;
    }

    Snapshots snapshots() {
        return snapshots;
    }

    Loading loader() {
        return loading;
    }

    ReplicaSide replicaSide() {
        return replicaSide;
    }

    AckWaiters waiters() {
        return waiters;
    }

    Failover failover() {
        return failover;
    }

    /** Returns true if all replicas, including those still synchronising, have acknowledged the current offset. */
    public boolean isAcknowledged() {
        return replicas.acknowledged(offset()) == replicas.count();
    }

    /** Sets the source of the offset fsynced to the local AOF, which is -1 if the AOF is off. */
    public void logsUpTo(LongSupplier log) {
        logged = log;
    }

    long loggedOffset() {
        return logged.getAsLong();
    }

    /** Re-evaluates {@code WAITAOF} after the local fsynced offset has changed. */
    public void logLasts() {
        waiters.check();
    }

    long nowMs() {
        return clock.nowMs();
    }

    /** Returns the stream's selected database, which a snapshot taken now must record. */
    int streamDb() {
        return isReplica() ? replicaSide.streamDb() : Math.max(0, history.streamDb());
    }

    // ---- engine callbacks

    @Override
    public boolean isReplica() {
        return replicaSide.isReplica();
    }

    @Override
    public boolean masterLinkUp() {
        return replicaSide.isLinkUp();
    }

    @Override
    public boolean loading() {
        return loading.refuses();
    }

    @Override
    public boolean loadingBeside() {
        return loading.serves();
    }

    @Override
    public long backlogBytes() {
        Backlog backlog = history.backlog();
        return backlog == null ? 0 : backlog.historyBytes();
    }

    @Override
    public long largestPendingBytes() {
        return replicas.largestPendingBytes();
    }

    @Override
    public int goodReplicas() {
        boolean asked = config.number(ConfigKey.MIN_REPLICAS_MAX_LAG) > 0;
        return asked ? replicas.good() : Integer.MAX_VALUE; // a maximum lag of 0 disables the check
    }

    /** Returns true on a replica, which relays its master's stream and does not propagate local writes. */
    @Override
    public boolean isIdle() {
        return isReplica();
    }

    @Override
    public void feed(int database, Args words) {
        if (history.backlog() == null && config.flag(ConfigKey.APPENDONLY)) {
            history.assume(1); // there is no stream, but WAITAOF needs the offset to advance
        } else {
            history.append(database, words);
        }
    }

    @Override
    public void relay(byte[] bytes, int offset, int length) {
        history.append(bytes, offset, length);
    }

    @Override
    public long offset() {
        return history.offset();
    }

    /** Returns the offset, or 0 on a replica that has no data from its master, for example while loading. */
    public long offsetOfData() {
        return isReplica() && !replicaSide.canContinue() ? 0 : offset();
    }

    @Override
    public void endOfTurn() {
        if (wantsAcks && !mustStandStill()) {
            wantsAcks = false;
            askForAcks();
        }
        if (!config.has(Flaw.FEEDS_REPLICAS_LATE)) {
            flush();
        }
    }

    // ---- role changes

    /** Returns true if {@code FAILOVER} has demoted this node and the target has not taken over yet. */
    public boolean hasSteppedBack() {
        return failover.state() == Failover.State.RUNS;
    }

    /** Returns the address of the master, or null. */
    public @Nullable Address master() {
        return replicaSide.master();
    }

    /**
     * Starts replicating from {@code master}. The data is kept until the first synchronisation. This node's replicas
     * stay connected, because a partial resync would keep them valid too.
     */
    public void replicateFrom(Address master) {
        flush();
        replicaSide.follow(master);
        engine.conditionsChanged();
        engine.pauses().end(Pauses.Purpose.MIGRATE); // the keys now belong to the master
        engine.waiters().roleChanged();
    }

    /** Promotes a replica. The replication ID changes, so its own replicas are disconnected to resync partially. */
    public void becomeMaster() {
        if (!isReplica()) {
            return;
        }
        replicaSide.leave();
        if (loading.takeLoss()) {
            engine.dataReplaced(); // the AOF still has the discarded data, which was useful only to a replica
        }
        engine.conditionsChanged();
        history.branch();
        engine.log()
                .notice("Setting secondary replication ID to " + history.previousId() + ", valid up to offset: "
                        + history.previousUpTo() + ". New replication ID is " + history.id());
        replicas.disconnectAll();
        noReplicasSinceMs = clock.nowMs();
    }

    /** Resets to a master with no replicas, no backlog and a new replication ID. */
    public void beginAnew() {
        stop();
        failover.abort("The node was reset");
        replicaSide.leave();
        engine.conditionsChanged();
        replicas.disconnectAll();
        flush();
        history.restart();
        history.closeBacklog();
        noReplicasSinceMs = clock.nowMs();
    }

    /**
     * Advances the offset by one {@code PING}, as in a cluster that has run for a while. Replicas at offset 0 count as
     * loading and would be hidden from clients until the first real ping.
     */
    public void assumePing() {
        RespWriter ping = new RespWriter();
        ping.array(1);
        ping.bulk(PING);
        history.assume(ping.length());
    }

    /** Starts the stream with a {@code PING} if it is still empty. */
    public void pingAtFirst() {
        if (offset() == 0 && history.backlog() == null) {
            assumePing();
        } else if (offset() == 0) { // a replica is already attached
            history.append(-1, Args.of(PING));
        }
    }

    /**
     * Returns the wall-clock time of the last data from the master or, if the link is down, of its loss. Returns 0 if
     * the link has never been up.
     */
    public long lastMasterInteractionMs() {
        return replicaSide.lastInteractionMs();
    }

    /** Returns the metadata for a persisted file, including the replication ID if it allows a partial resync. */
    public RdbInfo origin() {
        boolean known = isReplica() ? replicaSide.canContinue() : history.backlog() != null;
        return known
                ? new RdbInfo(RedisVersion.TEXT, nowMs(), 0, streamDb(), history.id(), offset(), false)
                : RdbInfo.of(RedisVersion.TEXT, nowMs(), 0);
    }

    /**
     * Restores the replication ID and offset of loaded data, if known, to allow partial resyncs after a restart.
     *
     * @param gone the keys that were skipped as expired while loading; a master propagates their deletion
     */
    public void resume(@Nullable RdbInfo origin, List<RdbLoader.Expired> gone, boolean asReplica) {
        String id = origin == null ? null : origin.replicationId();
        if (origin == null || id == null) {
            return;
        }
        long backlogBytes = config.number(ConfigKey.REPL_BACKLOG_SIZE);
        if (asReplica) {
            history.adopt(id, origin.replicationOffsetBytes(), backlogBytes);
            replicaSide.streamDb(origin.replicationDb());
            return;
        }
        history.succeed(id, origin.replicationOffsetBytes(), backlogBytes);
        gone.forEach(key -> history.append(key.database(), Args.of(bytes("DEL"), key.key())));
        noReplicasSinceMs = nowMs();
    }

    public String historyId() {
        return history.id();
    }

    /** Returns the number of stream bytes not yet passed to the online replicas. */
    public int unfedBytes() {
        return replicas.online() == 0 ? 0 : turn.length();
    }

    /** Returns the number of full resyncs that this node has completed as a replica. */
    public long fullSyncs() {
        return replicaSide.fullSyncs();
    }

    public void writeInfo(InfoText out) {
        ReplicationInfo.write(this, out);
    }

    @Override
    public void loseTrack() {
        flush();
        history.restart();
        replicas.disconnectAll();
    }

    /** Implements {@code DEBUG CHANGE-REPL-ID}, which prevents partial resyncs. */
    public void changeId() {
        history.restart();
    }

    // ---- stream

    /** Passes this iteration's stream bytes to the replicas. */
    void flush() {
        if (turn.length() > 0) {
            try {
                engine.stats().netReplOutputBytes += (long) turn.length() * replicas.online();
                replicas.feed(turn.buffer(), 0, turn.length());
            } catch (OutOfMemoryError e) {
                engine.memory().await();
                replicas.disconnectAll(); // what each received is unknown; they reconnect and resync from the backlog
                Warnings.log(
                        engine.log(), "Out of memory sending the replication stream; disconnecting the replicas", e);
            }
            turn.truncate(0);
        }
    }

    /** Schedules {@code REPLCONF GETACK} for the end of the iteration, or of the current pause. */
    void wantAcks() {
        wantsAcks = true;
    }

    /** Returns true during a pause in which the offset must not advance, so that replicas can catch up. */
    private boolean mustStandStill() {
        Pauses pauses = engine.pauses();
        return pauses.any(Pauses.Purpose.FAILOVER)
                || pauses.any(Pauses.Purpose.SHUTDOWN)
                || pauses.any(Pauses.Purpose.CLIENT_COMMAND);
    }

    /** Appends {@code REPLCONF GETACK} to the stream. */
    public void askForAcks() {
        if (!isReplica() && replicas.online() > 0) {
            history.append(-1, Args.of(bytes("REPLCONF"), bytes("GETACK"), bytes("*")));
        }
    }

    static byte[] bytes(String text) {
        return text.getBytes(java.nio.charset.StandardCharsets.ISO_8859_1);
    }

    // ---- cron

    private void cron() {
        scheduleCron();
        if (engine.cronPaused()) {
            return;
        }
        try {
            lookAfterLinks();
        } catch (OutOfMemoryError e) {
            engine.memory().await();
            loseTrack(); // a partial command may have been appended to the stream
            Warnings.log(engine.log(), "Out of memory checking the replication links; retrying in 1s", e);
        }
    }

    private void lookAfterLinks() {
        long nowMs = clock.nowMs();
        cronTurns++;
        flush();
        replicaSide.cron(nowMs);
        pingReplicas();
        replicas.cron(nowMs);
        failover.check();
        dropUnusedBacklog(nowMs);
    }

    /** Pings at fixed cron ticks counted from the start, regardless of when the replicas connected. */
    private void pingReplicas() {
        if (cronTurns % config.number(ConfigKey.REPL_PING_REPLICA_PERIOD) == 0
                && !isReplica()
                && replicas.count() > 0
                // A failover waits for the replicas to reach a fixed offset.
                && !engine.pauses().any(Pauses.Purpose.FAILOVER)) {
            history.append(-1, Args.of(PING));
        }
    }

    private void dropUnusedBacklog(long nowMs) {
        if (replicas.count() > 0 || isReplica()) {
            noReplicasSinceMs = nowMs;
            return;
        }
        long ttlMs = config.number(ConfigKey.REPL_BACKLOG_TTL) * 1000;
        if (history.backlog() != null && ttlMs > 0 && nowMs - noReplicasSinceMs > ttlMs) {
            engine.log()
                    .progress(
                            "Replication backlog freed after " + ttlMs / 1000 + " seconds without connected replicas.");
            history.restart();
            history.closeBacklog();
        }
    }
}
