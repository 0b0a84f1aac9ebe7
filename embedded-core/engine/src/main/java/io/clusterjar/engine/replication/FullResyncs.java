package io.clusterjar.engine.replication;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.persistence.rdb.UnstorableKeyException;
import io.clusterjar.engine.persistence.rdb.VersionAdvice;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.profile.RdbDialect;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The full resyncs of a node's replicas. {@link SnapshotWriter} writes a point-in-time snapshot that matches exactly
 * one offset, and the RDB is then sent in chunks. Later writes are buffered and follow the RDB.
 */
final class FullResyncs {
    private static final String REFUSED = "-ERR BGSAVE failed, replication can't continue\r\n";
    /** The initial delay before retrying a connection whose send window is full. */
    private static final long MIN_WAIT_MS = 1;

    private static final long MAX_WAIT_MS = 128;
    private static final byte[] EMPTY = {};
    /** A snapshot in progress and the replicas that wait for it. */
    private final class PendingSnapshot implements SnapshotWriter.Callback {
        private final RdbSpool rdb;
        private final RdbDialect dialect;
        private final long offset;
        private final List<ReplicaLink> links;
        private boolean announced;

        PendingSnapshot(RdbSpool rdb, RdbDialect dialect, long offset, List<ReplicaLink> links) {
            this.rdb = rdb;
            this.dialect = dialect;
            this.offset = offset;
            this.links = links;
        }

        @Override
        public void onWritten(@Nullable UncheckedIOException failure) {
            onSnapshotWritten(this, failure);
        }
    }

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final Replication replication;
    private final SnapshotWriter snapshotWriter;
    private final Timers timers;
    private final RandomSource random;
    private @Nullable PendingSnapshot pending;

    FullResyncs(
            NodeEnvironment env,
            Dataset dataset,
            Replication replication,
            SnapshotWriter snapshotWriter,
            Timers timers,
            RandomSource random) {
        this.env = env;
        this.dataset = dataset;
        this.replication = replication;
        this.snapshotWriter = snapshotWriter;
        this.timers = timers;
        this.random = random;
    }

    /** Starts one shared snapshot for the waiting replicas, and a separate one for those that want only functions. */
    void start(List<ReplicaLink> waiting) {
        List<ReplicaLink> withKeys = new ArrayList<>();
        List<ReplicaLink> functionsOnly = new ArrayList<>();
        for (ReplicaLink link : waiting) {
            (link.functionsOnly() ? functionsOnly : withKeys).add(link);
        }
        if (!functionsOnly.isEmpty()) {
            startBuffering(functionsOnly);
            writeFunctions(functionsOnly);
        }
        for (ReplicaLink link : List.copyOf(withKeys)) {
            if (tryAttach(link)) {
                withKeys.remove(link);
            }
        }
        if (!withKeys.isEmpty()
                && snapshotWriter.task() == null) { // otherwise they wait until the snapshot writer is free
            RdbDialect dialect = replication.replicas().rdbDialect(withKeys.getFirst());
            if (withKeys.size() > 1) {
                withKeys.removeIf(link -> replication.replicas().rdbDialect(link) != dialect);
            }
            startBuffering(withKeys);
            write(withKeys, dialect);
        }
    }

    /** Starts buffering the stream for these replicas, beginning with a {@code SELECT}. */
    private void startBuffering(List<ReplicaLink> links) {
        replication.flush();
        replication.replState().forceSelect();
        for (ReplicaLink link : links) {
            link.startBuffering();
        }
    }

    private void writeFunctions(List<ReplicaLink> to) {
        try (RdbSpool rdb = replication.snapshots().writeFunctions()) {
            sendFullResyncReply(to, replication.offset());
            to.forEach(link -> startTransfer(link, rdb));
        } catch (UncheckedIOException e) {
            reject(to, e);
        }
    }

    private void write(List<ReplicaLink> to, RdbDialect dialect) {
        RdbSpool rdb = replication.snapshots().newSpool();
        PendingSnapshot started = new PendingSnapshot(rdb, dialect, replication.offset(), to);
        pending = started;
        snapshotWriter.start(
                SnapshotWriter.Task.FULL_SYNC, replication.snapshots().info(), dialect, rdb, started);
        if (pending == started) {
            started.announced = true;
            sendFullResyncReply(to, started.offset);
        }
    }

    private void sendFullResyncReply(List<ReplicaLink> to, long offset) {
        for (ReplicaLink link : to) {
            if (link.usesPsync()) {
                link.sendLine("+FULLRESYNC " + replication.replState().id() + " " + offset + "\r\n");
            } else {
                link.unknownOffset = offset;
            }
        }
    }

    /**
     * Attaches a replica to the snapshot in progress if another has buffered the stream since. Returns true on success.
     */
    private boolean tryAttach(ReplicaLink link) {
        PendingSnapshot current = pending;
        if (current == null || replication.replicas().rdbDialect(link) != current.dialect) {
            return false;
        } else if (replication.guard() != null && !replication.guard().sharesSnapshots()) {
            return false;
        }
        for (ReplicaLink other : current.links) {
            if (!other.rdbOnly() || link.rdbOnly()) {
                replication.flush();
                link.startBuffering();
                link.copyBufferFrom(other);
                current.links.add(link);
                sendFullResyncReply(List.of(link), current.offset);
                return true;
            }
        }
        return false;
    }

    private void onSnapshotWritten(PendingSnapshot done, @Nullable UncheckedIOException failure) {
        pending = null;
        try (RdbSpool rdb = done.rdb) {
            if (failure == null) {
                if (usesDisk(done.links)) {
                    dataset.persistence().onDiskSync(rdb.lengthBytes() <= RdbSpool.MAX_IN_MEMORY_BYTES);
                }
                if (!done.announced) {
                    sendFullResyncReply(done.links, done.offset);
                }
                for (ReplicaLink link : List.copyOf(done.links)) {
                    startTransfer(link, rdb);
                }
            } else if (failure.getCause() instanceof UnstorableKeyException) {
                failOlderReplicas(done, failure);
            } else if (done.announced) {
                List.copyOf(done.links).forEach(link -> abort(link, failure));
            } else {
                reject(done.links, failure);
            }
        }
    }

    private boolean usesDisk(List<ReplicaLink> links) {
        for (ReplicaLink link : links) {
            if (!replication.replicas().isDiskless(link)) {
                return true;
            }
        }
        return false;
    }

    /** Closes the connections after {@code +FULLRESYNC}, as Valkey does when its snapshot process fails. */
    private void failOlderReplicas(PendingSnapshot done, UncheckedIOException cause) {
        env.log()
                .warning(cause.getMessage()
                        + ". A replica before Valkey 9.0 cannot synchronise with this data; for an embedded replica, "
                        + VersionAdvice.select(replication.config().profile()));
        if (!done.announced) {
            sendFullResyncReply(done.links, done.offset);
        }
        List.copyOf(done.links).forEach(link -> link.connection().kill());
    }

    private void reject(List<ReplicaLink> links, UncheckedIOException cause) {
        env.log().warning("BGSAVE for replication failed: " + cause.getMessage());
        for (ReplicaLink link : List.copyOf(links)) {
            link.resetSync();
            link.sendLine(REFUSED);
            link.connection().closeAfterReply();
        }
    }

    /** Removes a disconnected replica, and cancels the snapshot if no other needs it. */
    void onDisconnected(ReplicaLink link) {
        PendingSnapshot current = pending;
        if (current != null && current.links.remove(link) && current.links.isEmpty()) {
            cancel();
        }
    }

    void cancel() {
        PendingSnapshot current = pending;
        pending = null;
        if (current != null) {
            snapshotWriter.cancel();
            current.rdb.close();
        }
    }

    private void startTransfer(ReplicaLink link, RdbSpool rdb) {
        ByteSource source;
        try {
            source = rdb.open();
        } catch (UncheckedIOException e) {
            abort(link, e);
            return;
        }
        byte[] eofMark = EMPTY;
        if (replication.replicas().isDiskless(link)) {
            String mark = ReplicationId.random(random);
            link.sendLine("$EOF:" + mark + "\r\n");
            eofMark = Replication.bytes(mark);
        } else {
            link.sendLine("$" + rdb.lengthBytes() + "\r\n");
        }
        long delayMicros = Math.max(0, replication.config().number(ConfigKey.RDB_KEY_SAVE_DELAY));
        long durationMs = delayMicros * dataset.databases().size() / 1000;
        long nowMs = replication.nowMs();
        link.startTransfer(new RdbSender(link.stream(), source, eofMark, nowMs, durationMs), nowMs);
        continueTransfer(link, MIN_WAIT_MS);
    }

    private void abort(ReplicaLink link, UncheckedIOException cause) {
        env.log().warning("Read error sending DB to replica: " + cause.getMessage());
        link.connection().kill();
    }

    private void continueTransfer(ReplicaLink link, long waitMs) {
        RdbSender transfer = link.transfer();
        if (transfer == null) {
            return; // the replica has disconnected
        }
        long before = transfer.sentBytes();
        try {
            if (transfer.send(replication.nowMs())) {
                onSent(link, transfer.hasEofMark());
                return;
            }
        } catch (UncheckedIOException e) {
            abort(link, e);
            return;
        }
        boolean progressed = transfer.sentBytes() > before;
        timers.after(
                waitMs, () -> continueTransfer(link, progressed ? MIN_WAIT_MS : Math.min(MAX_WAIT_MS, waitMs * 2)));
    }

    private void onSent(ReplicaLink link, boolean hasEofMark) {
        link.endTransfer();
        if (link.rdbOnly()) {
            link.connection().closeAfterReply();
        } else if (!hasEofMark) {
            replication.replicas().finishFullResync(link); // with an EOF mark, the replica's ACK completes the resync
        }
    }
}
