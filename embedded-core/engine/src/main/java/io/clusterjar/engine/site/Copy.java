package io.clusterjar.engine.site;

import io.clusterjar.engine.persistence.aof.AofStamp;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.replication.Replication;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The position and the promise of one node. The AOF stores the position with each batch of writes. The promise is in the
 * {@link PromiseFile}, because a replica also makes one while it has no writable AOF. Confined to the node's thread.
 */
final class Copy implements AofStamp.Source {
    private final Disk disk;
    private final AppendOnlyFile aof;
    private final Replication replication;
    /** True while this node is a master whose term has begun. */
    private final BooleanSupplier leading;

    private @Nullable Term term;
    private long offset;
    /** The term of the last stamp that is known to be fsynced. */
    private @Nullable Term durable;

    private Ballot promise = Ballot.NONE;

    Copy(Disk disk, AppendOnlyFile aof, Replication replication, BooleanSupplier leading) {
        this.leading = leading;
        this.disk = disk;
        this.aof = aof;
        this.replication = replication;
        aof.setStamps(this);
    }

    /**
     * Reads the stored state, once the AOF is loaded. Returns false if the promise is unreadable, which has the effect
     * of an outdated disk.
     */
    boolean load() {
        AofStamp stamp = aof.loadedStamp();
        term = stamp.term().isEmpty() ? null : Term.parse(stamp.term());
        offset = stamp.offset();
        durable = null;
        Ballot stored = PromiseFile.read(disk);
        promise = stored == null ? Ballot.NONE : stored;
        return stored != null;
    }

    @Nullable
    Term term() {
        return term;
    }

    @Nullable
    CopyPosition position() {
        return term == null ? null : new CopyPosition(term, offset);
    }

    /** Returns the latest term that this node has agreed to follow or has led. It acknowledges no earlier one. */
    Ballot promise() {
        return term != null && term.ballot().isAfter(promise) ? term.ballot() : promise;
    }

    /** Stores a promise before it is sent. */
    void promise(Ballot ballot) {
        if (ballot.isAfter(promise)) {
            PromiseFile.write(disk, ballot);
            promise = ballot;
        }
    }

    /** Sets the position of the data in memory. {@link #sync} makes it durable. */
    void moveTo(@Nullable CopyPosition position) {
        term = position == null ? null : position.term();
        offset = position == null ? 0 : position.offset();
        durable = null;
    }

    /** Fsyncs the term and the data, unless that has been done. Returns false if it is not possible now. */
    boolean sync() {
        if (!isDurable() && aof.syncStamp()) {
            durable = term;
        }
        return isDurable();
    }

    boolean isDurable() {
        return term != null && term.equals(durable);
    }

    /** Forgets the position and the promise, because the data now belongs to another history. */
    void clear() {
        boolean hadTerm = term != null;
        moveTo(null);
        if (hadTerm) {
            aof.syncStamp(); // after a failure, the AOF is rewritten or the node is held at its next start
        }
        if (!promise.equals(Ballot.NONE)) {
            PromiseFile.write(disk, Ballot.NONE);
            promise = Ballot.NONE;
        }
    }

    @Override
    public AofStamp stamp() {
        return term == null ? AofStamp.NONE : new AofStamp(term.toString(), offset);
    }

    /** A write outside the history, such as that of {@code PFCOUNT} on a replica without a link, does not count. */
    @Override
    public long onWrite() {
        if (leading.getAsBoolean()) {
            offset = Math.max(offset, replication.offset());
        } else if (replication.isMasterLinkUp()) {
            offset = Math.max(offset, replication.receivedOffset());
        }
        return offset;
    }
}
