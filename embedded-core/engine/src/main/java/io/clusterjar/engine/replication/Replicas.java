package io.clusterjar.engine.replication;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.core.Clients;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.profile.PersistenceFeature;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.NodeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The replicas of a node in order of connection, and the master's side of their synchronisation. */
final class Replicas implements SnapshotWriter.IdleListener {
    /** The exclusive limit on the length of an announced address. */
    private static final int MAX_IP_LENGTH = 256;

    /** The first Valkey version that reads the {@code VALKEY080} format. */
    private static final int FIRST_MAJOR_WITH_RDB_80 = 9;

    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final Clients clients;
    private final Replication replication;
    private final FullResyncs fullResyncs;
    private final RdbVersionFallback versionFallback = new RdbVersionFallback();
    private final List<ReplicaLink> links = new ArrayList<>();

    Replicas(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            Clients clients,
            Replication replication,
            SnapshotWriter snapshotWriter,
            Timers timers,
            RandomSource random) {
        this.env = env;
        this.execution = execution;
        this.clients = clients;
        this.replication = replication;
        this.fullResyncs = new FullResyncs(env, dataset, replication, snapshotWriter, timers, random);
        snapshotWriter.onIdle(this);
    }

    @Override
    public void onSnapshotWriterIdle() {
        startDueTransfers(replication.nowMs());
    }

    /** Returns the link for a connection, creating it on the first {@code REPLCONF} or {@code PSYNC}. */
    ReplicaLink linkOf(Connection connection) {
        ReplicaLink known = find(connection);
        if (known != null) {
            return known;
        }
        ReplicaLink link = new ReplicaLink(connection);
        links.add(link);
        connection.onClosed(new Runnable() {
            @Override
            public void run() {
                onClosed(link);
            }
        });
        return link;
    }

    private void onClosed(ReplicaLink link) {
        links.remove(link);
        if (link.state() != ReplicaLink.State.ANNOUNCED) {
            log().progress("Connection with replica " + link.address() + " lost.");
        }
        link.endTransfer();
        fullResyncs.onDisconnected(link);
        if (link.transferStarted() && link.usesPsync() && !link.rdbOnly()) {
            versionFallback.onDisconnected(link.address(), link.ackedAfterTransfer());
        }
        replication.onAck();
    }

    @Nullable
    ReplicaLink find(Connection connection) {
        for (ReplicaLink link : links) {
            if (link.connection() == connection) {
                return link;
            }
        }
        return null;
    }

    /** Returns the replicas that have requested synchronisation, including those online. */
    List<ReplicaLink> attached() {
        List<ReplicaLink> result = new ArrayList<>();
        for (ReplicaLink link : links) {
            if (link.state() != ReplicaLink.State.ANNOUNCED) {
                result.add(link);
            }
        }
        return result;
    }

    int count() {
        int count = 0;
        for (ReplicaLink link : links) {
            if (link.state() != ReplicaLink.State.ANNOUNCED) {
                count++;
            }
        }
        return count;
    }

    int countOnline() {
        int online = 0;
        for (ReplicaLink link : links) {
            if (link.isOnline()) {
                online++;
            }
        }
        return online;
    }

    /**
     * Returns true if {@code INFO} and {@code ROLE} report the replica as online. As in Redis, that includes one that
     * loads its snapshot. On an edge machine it does not, because that replica holds no usable copy.
     */
    boolean isReportedOnline(ReplicaLink link) {
        return link.isOnline() || (!isEdgeMachine() && link.awaitsFirstAck());
    }

    /** Returns the lag as Redis computes it: a difference of whole seconds. An edge machine ignores newlines. */
    long lagSeconds(ReplicaLink link, long nowMs) {
        return nowMs / 1000 - (isEdgeMachine() ? link.ackTimeMs() : link.ackOrNewlineTimeMs()) / 1000;
    }

    private boolean isEdgeMachine() {
        return replication.guard() != null;
    }

    /** Returns the number of online replicas within {@code min-replicas-max-lag}. */
    int countGood() {
        long maxLagSeconds = replication.config().number(ConfigKey.MIN_REPLICAS_MAX_LAG);
        long nowMs = replication.nowMs();
        int good = 0;
        for (ReplicaLink link : links) {
            if (isReportedOnline(link) && lagSeconds(link, nowMs) <= maxLagSeconds) {
                good++;
            }
        }
        return good;
    }

    GoodReplicas goodReplicas() {
        int required = replication.config().integer(ConfigKey.MIN_REPLICAS_TO_WRITE);
        long maxLagSeconds = replication.config().number(ConfigKey.MIN_REPLICAS_MAX_LAG);
        if (required == 0 || maxLagSeconds == 0) {
            return GoodReplicas.NOT_REQUIRED;
        }
        int recent = 0;
        for (ReplicaLink link : links) {
            if (link.isOnline() && replication.nowMs() - link.ackTimeMs() <= GoodReplicas.recentMs(maxLagSeconds)) {
                recent++;
            }
        }
        int good = countGood();
        return new GoodReplicas(required, good, Math.min(good, recent));
    }

    int countAcked(long offset) {
        int count = 0;
        for (ReplicaLink link : links) {
            if (link.isOnline() && link.ackOffset() >= offset) {
                count++;
            }
        }
        return count;
    }

    int countExternalAcked(long offset) {
        return (int) links.stream()
                .filter(link -> link.stream().isExternal() && link.isOnline() && link.ackOffset() >= offset)
                .count();
    }

    /** Includes the replicas that are still synchronising. */
    int countExternal() {
        return (int) links.stream()
                .filter(link -> link.stream().isExternal() && !link.rdbOnly())
                .count();
    }

    int countFsynced(long offset) {
        int count = 0;
        for (ReplicaLink link : links) {
            if (link.isOnline() && link.fsyncedOffset() >= offset) {
                count++;
            }
        }
        return count;
    }

    long largestPendingBytes() {
        return links.stream().mapToLong(ReplicaLink::pendingBytes).max().orElse(0);
    }

    void feed(byte[] bytes, int offset, int length) {
        for (int i = 0; i < links.size(); ) {
            ReplicaLink link = links.get(i);
            link.feed(bytes, offset, length);
            clients.checkOutput(link.connection(), link.pendingBytes());
            if (i < links.size() && links.get(i) == link) {
                i++; // otherwise it exceeded its output buffer limit and was removed
            }
        }
    }

    /** Closes the connections of online replicas after their pending output is sent. */
    void closeGracefully() {
        for (ReplicaLink link : links) {
            link.closeGracefully();
        }
    }

    void revokeHandshakes() {
        links.forEach(ReplicaLink::revoke);
    }

    void disconnectAll() {
        for (ReplicaLink link : attached()) {
            link.connection().kill();
        }
    }

    // ---- synchronisation

    RdbDialect rdbDialect(ReplicaLink link) {
        return needsRdb11(link)
                ? RdbDialect.REDIS_7_2
                : versionFallback.dialect(link.address(), replication.config().profile());
    }

    private boolean needsRdb11(ReplicaLink link) {
        return replication.config().profile().has(PersistenceFeature.RDB_11_FOR_OLDER_REPLICAS)
                && link.supportsEof()
                && link.majorVersion() < FIRST_MAJOR_WITH_RDB_80;
    }

    /** Handles {@code PSYNC}: continues from the backlog if possible, otherwise starts a full resync. */
    void handlePsync(ReplicaLink link, String id, long from) {
        replication.flush();
        ReplicationState replState = replication.replState();
        if (replState.canPartialResync(id, from)) {
            log().progress("Partial resynchronization request from " + link.address() + " accepted. Sending "
                    + (replState.offset() + 1 - from) + " bytes of backlog starting from offset " + from + ".");
            env.stats().syncPartialOk++;
            link.sendLine(link.supportsPsync2() ? "+CONTINUE " + replState.id() + "\r\n" : "+CONTINUE\r\n");
            Backlog backlog = replState.backlog();
            if (backlog != null) {
                boolean early =
                        replication.config().isInjected(InjectedBug.SENDS_A_BYTE_TWICE) && from > backlog.firstOffset();
                backlog.sendFrom(early ? from - 1 : from, link.stream());
            }
            link.putOnline(replication.nowMs());
            return;
        }
        if (!id.startsWith("?")) {
            env.stats().syncPartialErr++;
        }
        log().progress(fullResyncReason(link, id, from));
        requestFullResync(link);
    }

    private String fullResyncReason(ReplicaLink link, String id, long from) {
        ReplicationState replState = replication.replState();
        if (id.startsWith("?")) {
            return "Full resync requested by replica " + link.address();
        }
        boolean current = id.equalsIgnoreCase(replState.id());
        if (!current && !id.equalsIgnoreCase(replState.secondaryId())) {
            return "Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '" + id
                    + "', my replication IDs are '" + replState.id() + "' and '" + replState.secondaryId() + "')";
        }
        if (!current && from > replState.secondaryOffset()) {
            return "Partial resynchronization not accepted: Requested offset for second ID was " + from
                    + ", but I can reply up to " + replState.secondaryOffset();
        }
        return "Unable to partial resync with replica " + link.address() + " for lack of backlog (Replica request was: "
                + from + ").";
    }

    /** Completes the full resync of a replica and puts it online. */
    void finishFullResync(ReplicaLink link) {
        link.putOnline(replication.nowMs());
        log().progress("Synchronization with replica " + link.address() + " succeeded");
        if (env.clusterEnabled()
                && replication.config().profile().has(ClusterFeature.EARLY_REPLICA_PING)
                && !replication.isReplica()) {
            replication.ensureNonZeroOffset();
        }
    }

    private NodeLog log() {
        return env.log();
    }

    /** Queues a replica for a full resync. */
    void requestFullResync(ReplicaLink link) {
        env.stats().syncFull++;
        link.markWaiting(replication.nowMs());
        if (replication.replState().backlog() == null) {
            replication
                    .replState()
                    .openBacklog(replication.config().number(ConfigKey.REPL_BACKLOG_SIZE), !replication.isReplica());
        }
        boolean delayed = isDiskless(link) && replication.syncDelayMs() > 0;
        if (!delayed) {
            fullResyncs.start(List.of(link));
        } else {
            startDueTransfers(replication.nowMs());
        }
    }

    /** Returns true if the replica gets a diskless transfer, delimited by an EOF mark instead of a length. */
    boolean isDiskless(ReplicaLink link) {
        return link.supportsEof() && (replication.config().flag(ConfigKey.REPL_DISKLESS_SYNC) || needsRdb11(link));
    }

    private void startDueTransfers(long nowMs) {
        long delayMs = replication.syncDelayMs();
        long maxReplicas = replication.config().number(ConfigKey.REPL_DISKLESS_SYNC_MAX_REPLICAS);
        List<ReplicaLink> waiting = new ArrayList<>();
        boolean due = false;
        for (ReplicaLink link : links) {
            if (link.state() == ReplicaLink.State.WAIT_BGSAVE_START) {
                waiting.add(link);
                due |= nowMs - link.waitingSinceMs() >= delayMs || !isDiskless(link);
            }
        }
        boolean inScript = execution.isSuspended();
        if (!waiting.isEmpty() && !inScript && (due || (maxReplicas > 0 && waiting.size() >= maxReplicas))) {
            fullResyncs.start(waiting);
        }
    }

    // ---- REPLCONF

    /** Applies the {@code REPLCONF} option at {@code index}, whose value is the next argument. */
    void applyOption(ReplicaLink link, Args args, int index) {
        String option = args.text(index);
        String value = args.text(index + 1);
        switch (option.toLowerCase(Locale.ROOT)) {
            case "listening-port" -> link.port((int) NumericArgs.parseLong(args, index + 1));
            case "ip-address" -> {
                if (value.length() >= MAX_IP_LENGTH) {
                    throw new CommandError("ERR REPLCONF ip-address provided by replica instance is too long: "
                            + value.length() + " bytes");
                }
                link.ip(value);
            }
            case "capa" -> link.addCapability(value.toLowerCase(Locale.ROOT));
            case "rdb-only" -> link.rdbOnly(flag(args, index + 1));
            case "rdb-filter-only" -> {
                if (!value.isBlank() && !value.strip().equalsIgnoreCase("functions")) {
                    throw new CommandError("ERR Unsupported rdb-filter-only option: " + value);
                }
                link.functionsOnly(true);
            }
            default -> {
                if (option.equalsIgnoreCase("set-cluster-node-id")
                        && replication.config().profile().has(ClusterFeature.SHUTDOWN_FAILOVER)) {
                    replication.commands().setNodeId(link, value);
                } else if (!VersionedReplconf.apply(replication.config().profile(), link, args, index)) {
                    throw new CommandError("ERR Unrecognized REPLCONF option: " + option);
                }
            }
        }
    }

    static boolean flag(Args args, int index) {
        long value = NumericArgs.parseLong(args, index);
        if (value != 0 && value != 1) {
            throw new CommandError("ERR value is out of range, value must between 0 and 1");
        }
        return value == 1;
    }

    void onAck(ReplicaLink link, long offset) {
        link.onAck(offset, replication.nowMs());
        replication.failover().check();
        if (link.state() == ReplicaLink.State.TRANSFER && link.transfer() == null) {
            finishFullResync(link);
        }
        replication.onAck();
    }

    // ---- cron

    void cron(long nowMs) {
        if (links.isEmpty()) {
            return;
        }
        startDueTransfers(nowMs);
        long timeoutMs = replication.config().number(ConfigKey.REPL_TIMEOUT) * 1000;
        for (ReplicaLink link : List.copyOf(links)) {
            switch (link.state()) {
                case ANNOUNCED -> {}
                case WAIT_BGSAVE_START -> link.sendLine("\n");
                case WAIT_BGSAVE_END -> {
                    link.sendLine("\n");
                    clients.checkOutput(link.connection(), link.pendingBytes());
                }
                case TRANSFER -> {
                    link.checkProgress(nowMs);
                    checkLimits(link, nowMs, timeoutMs);
                }
                case ONLINE -> checkLimits(link, nowMs, timeoutMs);
            }
        }
    }

    private void checkLimits(ReplicaLink link, long nowMs, long timeoutMs) {
        // A loading replica sends newlines instead of ACKs. One that used SYNC never acknowledges.
        long lastActiveMs = Math.max(link.ackTimeMs(), link.connection().lastActiveMs());
        if (link.usesPsync() && nowMs - lastActiveMs > timeoutMs) {
            log().fault("Disconnecting timedout replica (" + (link.isOnline() ? "streaming" : "full") + " sync): "
                    + link.address());
            link.connection().kill();
        } else {
            clients.checkOutput(link.connection(), link.pendingBytes());
        }
    }
}
