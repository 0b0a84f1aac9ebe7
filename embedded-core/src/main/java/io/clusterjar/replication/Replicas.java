package io.clusterjar.replication;

import io.clusterjar.base.NodeLog;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.Words;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.Flaw;
import io.clusterjar.engine.Connection;
import io.clusterjar.engine.saving.Child;
import io.clusterjar.protocol.Args;
import io.clusterjar.time.RandomSource;
import io.clusterjar.time.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The replicas of a node in order of connection, and the master's side of their synchronisation. */
final class Replicas {
    /** The exclusive limit on the length of an announced address. */
    private static final int MAX_IP_LENGTH = 256;

    private final Replication replication;
    private final Transfers transfers;
    private final FailedSnapshots failed = new FailedSnapshots();
    private final List<ReplicaLink> links = new ArrayList<>();

    Replicas(Replication replication, Child child, Timers timers, RandomSource random) {
        this.replication = replication;
        this.transfers = new Transfers(replication, child, timers, random);
        child.whenFree(() -> startDueTransfers(replication.nowMs()));
    }

    /** Returns the link for a connection, creating it on the first {@code REPLCONF} or {@code PSYNC}. */
    ReplicaLink linkOf(Connection connection) {
        ReplicaLink known = find(connection);
        if (known != null) {
            return known;
        }
        ReplicaLink link = new ReplicaLink(connection);
        links.add(link);
        connection.onClosed(() -> {
            links.remove(link);
            if (link.state() != ReplicaLink.State.ANNOUNCED) {
                log().progress("Connection with replica " + link.address() + " lost.");
            }
            link.transferred();
            transfers.left(link);
            if (link.gotSnapshot() && link.usesPsync() && !link.snapshotOnly()) {
                failed.left(link.address(), link.wasHeard());
            }
            replication.waiters().check();
        });
        return link;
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
    List<ReplicaLink> synchronising() {
        List<ReplicaLink> asked = new ArrayList<>();
        for (ReplicaLink link : links) {
            if (link.state() != ReplicaLink.State.ANNOUNCED) {
                asked.add(link);
            }
        }
        return asked;
    }

    int count() {
        return synchronising().size();
    }

    int online() {
        int online = 0;
        for (ReplicaLink link : links) {
            if (link.isOnline()) {
                online++;
            }
        }
        return online;
    }

    /** Returns the number of online replicas within {@code min-replicas-max-lag}. */
    int good() {
        long maxLagSeconds = replication.config().number(ConfigKey.MIN_REPLICAS_MAX_LAG);
        long nowMs = replication.nowMs();
        int good = 0;
        for (ReplicaLink link : links) {
            if (link.isOnline() && link.lagSeconds(nowMs) <= maxLagSeconds) {
                good++;
            }
        }
        return good;
    }

    int acknowledged(long offset) {
        int count = 0;
        for (ReplicaLink link : links) {
            if (link.isOnline() && link.ackOffset() >= offset) {
                count++;
            }
        }
        return count;
    }

    int logged(long offset) {
        int count = 0;
        for (ReplicaLink link : links) {
            if (link.isOnline() && link.loggedOffset() >= offset) {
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
            replication.engine().checkReplicaOutput(link.connection(), link.pendingBytes());
            if (i < links.size() && links.get(i) == link) {
                i++; // otherwise it exceeded its output buffer limit and was removed
            }
        }
    }

    /** Closes the connections of online replicas after their pending output is sent. */
    void endLinks() {
        for (ReplicaLink link : links) {
            link.endInOrder();
        }
    }

    void disconnectAll() {
        for (ReplicaLink link : synchronising()) {
            link.connection().kill();
        }
    }

    // ---- synchronisation

    boolean wantsFor70(ReplicaLink link) {
        return failed.wantsFor70(link.address());
    }

    /** Handles {@code PSYNC}: continues from the backlog if possible, otherwise starts a full resync. */
    void synchronise(ReplicaLink link, String id, long from) {
        replication.flush();
        ReplicationHistory history = replication.history();
        if (history.canContinue(id, from)) {
            log().progress("Partial resynchronization request from " + link.address() + " accepted. Sending "
                    + (history.offset() + 1 - from) + " bytes of backlog starting from offset " + from + ".");
            replication.engine().stats().syncPartialOk++;
            link.sendLine(link.capableOfPsync2() ? "+CONTINUE " + history.id() + "\r\n" : "+CONTINUE\r\n");
            Backlog backlog = history.backlog();
            if (backlog != null) {
                boolean early = replication.config().has(Flaw.SENDS_A_BYTE_TWICE) && from > backlog.firstOffset();
                backlog.sendFrom(early ? from - 1 : from, link.stream());
            }
            link.goesOnline(replication.nowMs());
            return;
        }
        if (!id.startsWith("?")) {
            replication.engine().stats().syncPartialErr++;
        }
        log().progress(whyFullResync(link, id, from));
        requestSnapshot(link);
    }

    private String whyFullResync(ReplicaLink link, String id, long from) {
        ReplicationHistory history = replication.history();
        if (id.startsWith("?")) {
            return "Full resync requested by replica " + link.address();
        }
        boolean current = id.equalsIgnoreCase(history.id());
        if (!current && !id.equalsIgnoreCase(history.previousId())) {
            return "Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '" + id
                    + "', my replication IDs are '" + history.id() + "' and '" + history.previousId() + "')";
        }
        if (!current && from > history.previousUpTo()) {
            return "Partial resynchronization not accepted: Requested offset for second ID was " + from
                    + ", but I can reply up to " + history.previousUpTo();
        }
        return "Unable to partial resync with replica " + link.address() + " for lack of backlog (Replica request was: "
                + from + ").";
    }

    /** Completes the full resync of a replica and puts it online. */
    void finishFullResync(ReplicaLink link) {
        link.goesOnline(replication.nowMs());
        log().progress("Synchronization with replica " + link.address() + " succeeded");
    }

    private NodeLog log() {
        return replication.engine().log();
    }

    /** Queues a replica for a full resync. */
    void requestSnapshot(ReplicaLink link) {
        replication.engine().stats().syncFull++;
        link.waits(replication.nowMs());
        if (replication.history().backlog() == null) {
            replication
                    .history()
                    .openBacklog(replication.config().number(ConfigKey.REPL_BACKLOG_SIZE), !replication.isReplica());
        }
        boolean delayed = isDiskless(link) && replication.config().number(ConfigKey.REPL_DISKLESS_SYNC_DELAY) > 0;
        if (!delayed) {
            transfers.begin(List.of(link));
        } else {
            startDueTransfers(replication.nowMs());
        }
    }

    /** Returns true if the replica gets a diskless transfer, delimited by an EOF mark instead of a length. */
    boolean isDiskless(ReplicaLink link) {
        return link.capableOfEof() && replication.config().flag(ConfigKey.REPL_DISKLESS_SYNC);
    }

    private void startDueTransfers(long nowMs) {
        long delayMs = replication.config().number(ConfigKey.REPL_DISKLESS_SYNC_DELAY) * 1000;
        long maxReplicas = replication.config().number(ConfigKey.REPL_DISKLESS_SYNC_MAX_REPLICAS);
        List<ReplicaLink> waiting = new ArrayList<>();
        boolean due = false;
        for (ReplicaLink link : links) {
            if (link.state() == ReplicaLink.State.WAITS) {
                waiting.add(link);
                due |= nowMs - link.waitsSinceMs() >= delayMs || !isDiskless(link);
            }
        }
        boolean halfDone = replication.engine().innerCalls().isSuspended();
        if (!waiting.isEmpty() && !halfDone && (due || (maxReplicas > 0 && waiting.size() >= maxReplicas))) {
            transfers.begin(waiting);
        }
    }

    // ---- REPLCONF

    /** Applies the {@code REPLCONF} option at {@code index}, whose value is the next argument. */
    void option(ReplicaLink link, Args args, int word) {
        String option = args.text(word);
        String value = args.text(word + 1);
        switch (option.toLowerCase(Locale.ROOT)) {
            case "listening-port" -> link.port((int) Words.integer(args, word + 1));
            case "ip-address" -> {
                if (value.length() >= MAX_IP_LENGTH) {
                    throw new CommandError("ERR REPLCONF ip-address provided by replica instance is too long: "
                            + value.length() + " bytes");
                }
                link.ip(value);
            }
            case "capa" -> link.capable(value.toLowerCase(Locale.ROOT));
            case "rdb-only" -> link.snapshotOnly(flag(args, word + 1));
            case "rdb-filter-only" -> {
                if (!value.isBlank() && !value.strip().equalsIgnoreCase("functions")) {
                    throw new CommandError("ERR Unsupported rdb-filter-only option: " + value);
                }
                link.withoutKeys(true);
            }
            default -> throw new CommandError("ERR Unrecognized REPLCONF option: " + option);
        }
    }

    private static boolean flag(Args args, int word) {
        long value = Words.integer(args, word);
        if (value != 0 && value != 1) {
            throw new CommandError("ERR value is out of range, value must between 0 and 1");
        }
        return value == 1;
    }

    void acknowledge(ReplicaLink link, long offset) {
        link.acknowledged(offset, replication.nowMs());
        replication.failover().check();
        if (link.state() == ReplicaLink.State.TRANSFER && link.transfer() == null) {
            finishFullResync(link);
        }
        replication.waiters().check();
    }

    // ---- cron

    void cron(long nowMs) {
        startDueTransfers(nowMs);
        long timeoutMs = replication.config().number(ConfigKey.REPL_TIMEOUT) * 1000;
        for (ReplicaLink link : List.copyOf(links)) {
            switch (link.state()) {
                case ANNOUNCED -> {}
                case WAITS -> link.sendLine("\n");
                case SNAPSHOT -> {
                    link.sendLine("\n");
                    replication.engine().checkReplicaOutput(link.connection(), link.pendingBytes());
                }
                case TRANSFER -> {
                    link.lookAtProgress(nowMs);
                    check(link, nowMs, timeoutMs);
                }
                case ONLINE -> check(link, nowMs, timeoutMs);
            }
        }
    }

    private void check(ReplicaLink link, long nowMs, long timeoutMs) {
        // A loading replica sends newlines instead of ACKs. One that used SYNC never acknowledges.
        long heardMs = Math.max(link.ackTimeMs(), link.connection().lastActiveMs());
        if (link.usesPsync() && nowMs - heardMs > timeoutMs) {
            log().fault("Disconnecting timedout replica (" + (link.isOnline() ? "streaming" : "full") + " sync): "
                    + link.address());
            link.connection().kill();
        } else {
            replication.engine().checkReplicaOutput(link.connection(), link.pendingBytes());
        }
    }
}
