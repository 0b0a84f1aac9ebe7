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
 * A node's part in replication: the history of its data, its replicas while it is a master, its link while it is a
 * replica.
 *
 * <p>What changes the key space during a turn is written into the stream at once and leaves for the replicas at the end
 * of the turn, before the replies do. Used on the node's own thread only.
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
    /** How often the cron has run. */
    private long cronTurns;

    private long noReplicasSinceMs;

    /**
     * Replication of {@code engine}, a master with no replicas at first; {@code child} writes the snapshots for them,
     * which wait on {@code disk} when they are long, and {@code loading} loads those of masters.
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

    /** Takes part: starts the cron, and connects to the master, if there is one. */
    public void start() {
        stop();
        snapshots.removeRemains();
        cronTurns = 0;
        scheduleCron();
        takesPart = true;
        replicaSide.begin();
    }

    /** Whether it does; before, nobody is connected to. */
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

    /** The node is about to end: the replicas get all that has changed in this turn, and the end of their links. */
    public void sayLast() {
        flush();
        replicas.endLinks();
    }

    /** Ends everything; links are left to the runtime, which closes the node's streams. */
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

    /** Whether all replicas, those too that are still being synchronised, have acknowledged all that was written. */
    public boolean isAcknowledged() {
        return replicas.acknowledged(offset()) == replicas.count();
    }

    /** Asks {@code log} from now on up to which offset this node's own log lasts; -1 while it keeps none. */
    public void logsUpTo(LongSupplier log) {
        logged = log;
    }

    /** Up to which offset this node's own log lasts; -1 while it keeps none. */
    long loggedOffset() {
        return logged.getAsLong();
    }

    /** This node's own log lasts further than before. */
    public void logLasts() {
        waiters.check();
    }

    long nowMs() {
        return clock.nowMs();
    }

    /** The database that the stream's next command applies to, as a snapshot made now has to say. */
    int streamDb() {
        return isReplica() ? replicaSide.streamDb() : Math.max(0, history.streamDb());
    }

    // ---- what the engine asks and tells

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
        return asked ? replicas.good() : Integer.MAX_VALUE; // without a lag the rule is off
    }

    /** On a replica: its replicas get its master's stream, and what a writable one changes by itself stays with it. */
    @Override
    public boolean isIdle() {
        return isReplica();
    }

    @Override
    public void feed(int database, Args words) {
        if (history.backlog() == null && config.flag(ConfigKey.APPENDONLY)) {
            history.assume(1); // nobody reads the stream, but WAITAOF has to know what was written when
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

    /** The offset of the data that it has; 0 of a replica that has none of its master's history, as while it loads. */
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

    // ---- the role

    /** Whether this was a master, and the one that it follows by {@code FAILOVER} has not taken its role yet. */
    public boolean hasSteppedBack() {
        return failover.state() == Failover.State.RUNS;
    }

    /** The master that this node replicates, or null. */
    public @Nullable Address master() {
        return replicaSide.master();
    }

    /**
     * Becomes a replica of {@code master}, or changes to it. Data are kept until the first synchronisation; this node's
     * own replicas stay, for if it can go on with the new master's history, so can they.
     */
    public void replicateFrom(Address master) {
        flush();
        replicaSide.follow(master);
        engine.conditionsChanged();
        engine.pauses().end(Pauses.Purpose.MIGRATE); // no key is this node's own any more
        engine.waiters().roleChanged();
    }

    /** Becomes a master, if it is none: the history branches, and the replicas must ask whether they can go on. */
    public void becomeMaster() {
        if (!isReplica()) {
            return;
        }
        replicaSide.leave();
        if (loading.takeLoss()) {
            engine.dataReplaced(); // the log has them still, which was good while this might start as a replica
        }
        engine.conditionsChanged();
        history.branch();
        engine.log()
                .notice("Setting secondary replication ID to " + history.previousId() + ", valid up to offset: "
                        + history.previousUpTo() + ". New replication ID is " + history.id());
        replicas.disconnectAll();
        noReplicasSinceMs = clock.nowMs();
    }

    /** Is a master without replicas and without a past. */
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
     * Puts a ping into the past of this master: with replicas at offset 0, which count as still loading, clients are
     * not told of them before the first ping, and a cluster that has lived for a while is beyond that.
     */
    public void assumePing() {
        RespWriter ping = new RespWriter();
        ping.array(1);
        ping.bulk(PING);
        history.assume(ping.length());
    }

    /** Has a ping at the beginning of its stream if there is nothing yet. */
    public void pingAtFirst() {
        if (offset() == 0 && history.backlog() == null) {
            assumePing();
        } else if (offset() == 0) { // somebody follows already
            history.append(-1, Args.of(PING));
        }
    }

    /**
     * Wall time of the last sign of life of the master while the link was up; the time at which the link went down when
     * it is down, 0 when it has never been up.
     */
    public long lastMasterInteractionMs() {
        return replicaSide.lastInteractionMs();
    }

    /** What a file of the data says of them: their history too, if others could go on with it. */
    public RdbInfo origin() {
        boolean known = isReplica() ? replicaSide.canContinue() : history.backlog() != null;
        return known
                ? new RdbInfo(RedisVersion.TEXT, nowMs(), 0, streamDb(), history.id(), offset(), false)
                : RdbInfo.of(RedisVersion.TEXT, nowMs(), 0);
    }

    /**
     * Goes on with the history of data that were loaded, if it is known: so a replica need not begin anew, nor do those of
     * a master.
     *
     * @param gone the keys of theirs that are not here
     * @param asReplica whether this node will follow a master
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

    /** The id of the history of this node's data. */
    public String historyId() {
        return history.id();
    }

    /** How many bytes of the stream have not left for the replicas that are online. */
    public int unfedBytes() {
        return replicas.online() == 0 ? 0 : turn.length();
    }

    /** How many snapshots of masters this node has loaded. */
    public long fullSyncs() {
        return replicaSide.fullSyncs();
    }

    /** The section of {@code INFO}. */
    public void writeInfo(InfoText out) {
        ReplicationInfo.write(this, out);
    }

    @Override
    public void loseTrack() {
        flush();
        history.restart();
        replicas.disconnectAll();
    }

    /** {@code DEBUG CHANGE-REPL-ID}: a history of another name, so that nobody can go on with it. */
    public void changeId() {
        history.restart();
    }

    // ---- the stream

    /** Sends what was written during this turn to the replicas that are online. */
    void flush() {
        if (turn.length() > 0) {
            try {
                engine.stats().netReplOutputBytes += (long) turn.length() * replicas.online();
                replicas.feed(turn.buffer(), 0, turn.length());
            } catch (OutOfMemoryError e) {
                engine.memory().await();
                replicas.disconnectAll(); // nobody knows who has got what: they come again, and go on from the backlog
                Warnings.log(
                        engine.log(), "Out of memory sending the replication stream; disconnecting the replicas", e);
            }
            turn.truncate(0);
        }
    }

    /** At the end of the turn, or of a pause, the replicas are asked to acknowledge at once. */
    void wantAcks() {
        wantsAcks = true;
    }

    /** Whether somebody waits for replicas to have all of the stream, so that nothing is to be added to it. */
    private boolean mustStandStill() {
        Pauses pauses = engine.pauses();
        return pauses.any(Pauses.Purpose.FAILOVER)
                || pauses.any(Pauses.Purpose.SHUTDOWN)
                || pauses.any(Pauses.Purpose.CLIENT_COMMAND);
    }

    /** Asks the replicas to acknowledge what they have, which adds to the stream. */
    public void askForAcks() {
        if (!isReplica() && replicas.online() > 0) {
            history.append(-1, Args.of(bytes("REPLCONF"), bytes("GETACK"), bytes("*")));
        }
    }

    static byte[] bytes(String text) {
        return text.getBytes(java.nio.charset.StandardCharsets.ISO_8859_1);
    }

    // ---- once a second

    private void cron() {
        scheduleCron();
        if (engine.cronPaused()) {
            return;
        }
        try {
            lookAfterLinks();
        } catch (OutOfMemoryError e) {
            engine.memory().await();
            loseTrack(); // what it was about to tell the replicas may be cut short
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

    /** Every so many turns of the cron since the start, whenever the replicas came. */
    private void pingReplicas() {
        if (cronTurns % config.number(ConfigKey.REPL_PING_REPLICA_PERIOD) == 0
                && !isReplica()
                && replicas.count() > 0
                // A failover waits for the offset to stand still.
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
