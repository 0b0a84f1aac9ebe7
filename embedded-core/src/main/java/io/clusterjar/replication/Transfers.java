package io.clusterjar.replication;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.engine.saving.Child;
import io.clusterjar.persistence.Source;
import io.clusterjar.persistence.Spool;
import io.clusterjar.time.RandomSource;
import io.clusterjar.time.Timers;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The full resyncs of a node's replicas. {@link Child} writes a point-in-time snapshot that matches exactly one offset,
 * and the RDB is then sent in chunks. Later writes are buffered and follow the RDB.
 */
final class Transfers {
    private static final String REFUSED = "-ERR BGSAVE failed, replication can't continue\r\n";
    /** The initial delay before retrying a connection whose send window is full. */
    private static final long FIRST_WAIT_MS = 1;

    private static final long MAX_WAIT_MS = 128;
    private static final byte[] NOTHING = {};
    /** A snapshot in progress and the replicas that wait for it. */
    private static final class Writing {
        private final Spool rdb;
        private final boolean for70;
        private final long offset;
        private final List<ReplicaLink> links;
        private boolean announced;

        Writing(Spool rdb, boolean for70, long offset, List<ReplicaLink> links) {
            this.rdb = rdb;
            this.for70 = for70;
            this.offset = offset;
            this.links = links;
        }
    }

    private final Replication replication;
    private final Child child;
    private final Timers timers;
    private final RandomSource random;
    private @Nullable Writing writing;

    Transfers(Replication replication, Child child, Timers timers, RandomSource random) {
        this.replication = replication;
        this.child = child;
        this.timers = timers;
        this.random = random;
    }

    /** Starts one shared snapshot for the waiting replicas, and a separate one for those that want only functions. */
    void begin(List<ReplicaLink> waiting) {
        List<ReplicaLink> withKeys = new ArrayList<>();
        List<ReplicaLink> withoutKeys = new ArrayList<>();
        for (ReplicaLink link : waiting) {
            (link.withoutKeys() ? withoutKeys : withKeys).add(link);
        }
        if (!withoutKeys.isEmpty()) {
            beginHistory(withoutKeys);
            writeFunctions(withoutKeys);
        }
        withKeys.removeIf(this::joins);
        if (!withKeys.isEmpty() && child.task() == null) { // otherwise they wait until the snapshot writer is free
            boolean for70 = replication.replicas().wantsFor70(withKeys.get(0));
            withKeys.removeIf(link -> replication.replicas().wantsFor70(link) != for70);
            beginHistory(withKeys);
            write(withKeys, for70);
        }
    }

    /** Starts buffering the stream for these replicas, beginning with a {@code SELECT}. */
    private void beginHistory(List<ReplicaLink> links) {
        replication.flush();
        replication.history().forgetDb();
        for (ReplicaLink link : links) {
            link.awaitsSnapshot();
        }
    }

    private void writeFunctions(List<ReplicaLink> to) {
        try (Spool rdb = replication.snapshots().writeFunctions()) {
            announce(to, replication.offset());
            to.forEach(link -> begin(link, rdb));
        } catch (UncheckedIOException e) {
            refuse(to, e);
        }
    }

    private void write(List<ReplicaLink> to, boolean for70) {
        Spool rdb = replication.snapshots().spool();
        Writing begun = new Writing(rdb, for70, replication.offset(), to);
        writing = begun;
        child.begin(
                Child.Task.SYNCHRONISATION,
                replication.snapshots().info(),
                for70,
                rdb,
                failure -> written(begun, failure));
        if (writing == begun) {
            begun.announced = true;
            announce(to, begun.offset);
        }
    }

    private void announce(List<ReplicaLink> to, long offset) {
        for (ReplicaLink link : to) {
            if (link.usesPsync()) {
                link.sendLine("+FULLRESYNC " + replication.history().id() + " " + offset + "\r\n");
            }
        }
    }

    /**
     * Attaches a replica to the snapshot in progress if another has buffered the stream since. Returns true on success.
     */
    private boolean joins(ReplicaLink link) {
        Writing current = writing;
        if (current == null || replication.replicas().wantsFor70(link) != current.for70) {
            return false;
        }
        for (ReplicaLink other : current.links) {
            if (!other.snapshotOnly() || link.snapshotOnly()) {
                replication.flush();
                link.awaitsSnapshot();
                link.keepAs(other);
                current.links.add(link);
                announce(List.of(link), current.offset);
                return true;
            }
        }
        return false;
    }

    private void written(Writing done, @Nullable UncheckedIOException failure) {
        writing = null;
        try (Spool rdb = done.rdb) {
            if (failure == null) {
                if (!done.announced) {
                    announce(done.links, done.offset);
                }
                List.copyOf(done.links).forEach(link -> begin(link, rdb));
            } else if (done.announced) {
                List.copyOf(done.links).forEach(link -> gaveUp(link, failure));
            } else {
                refuse(done.links, failure);
            }
        }
    }

    private void refuse(List<ReplicaLink> links, UncheckedIOException why) {
        replication.engine().log().warning("BGSAVE for replication failed: " + why.getMessage());
        for (ReplicaLink link : List.copyOf(links)) {
            link.refused();
            link.sendLine(REFUSED);
            link.connection().closeAfterReply();
        }
    }

    /** Removes a disconnected replica, and cancels the snapshot if no other needs it. */
    void left(ReplicaLink link) {
        Writing current = writing;
        if (current != null && current.links.remove(link) && current.links.isEmpty()) {
            cancel();
        }
    }

    void cancel() {
        Writing current = writing;
        writing = null;
        if (current != null) {
            child.cancel();
            current.rdb.close();
        }
    }

    private void begin(ReplicaLink link, Spool rdb) {
        Source source;
        try {
            source = rdb.open();
        } catch (UncheckedIOException e) {
            gaveUp(link, e);
            return;
        }
        byte[] end = NOTHING;
        if (replication.replicas().isDiskless(link)) {
            String mark = ReplicationId.random(random);
            link.sendLine("$EOF:" + mark + "\r\n");
            end = Replication.bytes(mark);
        } else {
            link.sendLine("$" + rdb.lengthBytes() + "\r\n");
        }
        long delayMicros = Math.max(0, replication.config().number(ConfigKey.RDB_KEY_SAVE_DELAY));
        long durationMs = delayMicros * replication.engine().databases().size() / 1000;
        long nowMs = replication.nowMs();
        link.transfers(new Transfer(link.stream(), source, end, nowMs, durationMs), nowMs);
        goOn(link, FIRST_WAIT_MS);
    }

    private void gaveUp(ReplicaLink link, UncheckedIOException why) {
        replication.engine().log().warning("Read error sending DB to replica: " + why.getMessage());
        link.connection().kill();
    }

    private void goOn(ReplicaLink link, long waitMs) {
        Transfer transfer = link.transfer();
        if (transfer == null) {
            return; // the replica has disconnected
        }
        long before = transfer.sentBytes();
        try {
            if (transfer.send(replication.nowMs())) {
                sent(link, transfer.isMarked());
                return;
            }
        } catch (UncheckedIOException e) {
            gaveUp(link, e);
            return;
        }
        boolean moves = transfer.sentBytes() > before;
        timers.after(waitMs, () -> goOn(link, moves ? FIRST_WAIT_MS : Math.min(MAX_WAIT_MS, waitMs * 2)));
    }

    private void sent(ReplicaLink link, boolean marked) {
        link.transferred();
        if (link.snapshotOnly()) {
            link.connection().closeAfterReply();
        } else if (!marked) {
            replication.replicas().finishFullResync(link); // with an EOF mark, the replica's ACK completes the resync
        }
    }
}
