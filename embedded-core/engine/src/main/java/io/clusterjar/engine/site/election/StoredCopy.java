package io.clusterjar.engine.site.election;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.NodeRenamer;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.aof.checked.AofStamp;
import io.clusterjar.engine.persistence.aof.checked.CheckedFormat;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.Copy;
import io.clusterjar.engine.site.rules.CopyPosition;
import io.clusterjar.engine.site.rules.Term;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores a {@link Copy}. The AOF has the position with each batch of writes. The promise is in the {@link PromiseFile},
 * because a replica also makes one while it has no writable AOF. Confined to the node's thread.
 */
public final class StoredCopy implements Copy.Storage, AofStamp.Source {
    private final Copy copy = new Copy(this);
    private final Disk disk;
    private final AppendOnlyFile aof;
    private final CheckedFormat format;
    private final Replication replication;
    /** True while this node is a master whose term has begun. */
    private final BooleanSupplier leading;

    private boolean loaded;
    /** The last term that {@link #renameMembers} has seen. */
    private @Nullable Term checked;

    public StoredCopy(
            Disk disk, AppendOnlyFile aof, CheckedFormat format, Replication replication, BooleanSupplier leading) {
        this.leading = leading;
        this.disk = disk;
        this.aof = aof;
        this.replication = replication;
        this.format = format;
        format.setStamps(this);
    }

    public Copy copy() {
        return copy;
    }

    /**
     * Reads the stored state, once the AOF is loaded. Returns false if the promise is unreadable, which has the effect
     * of an outdated disk.
     */
    public boolean load() {
        AofStamp stamp = format.loadedStamp();
        Ballot promise = PromiseFile.read(disk);
        copy.load(
                stamp.term().isEmpty() ? null : new CopyPosition(Term.parse(stamp.term()), stamp.offset()),
                promise == null ? Ballot.NONE : promise);
        loaded = true;
        return promise != null;
    }

    /**
     * Gives the members of the term the IDs that they have had since a {@link Renaming}. A crash can separate that from
     * the change of {@code nodes.conf}, and a partial resync can deliver a term from before it.
     */
    public void renameMembers(ClusterState state) {
        Term term = copy.term();
        if (term == null || term.equals(checked)) {
            return;
        }
        checked = term;
        Term renamed = Renaming.of(state.myself().id()).apply(term);
        if (state.nodes().stream().anyMatch(node -> renamed.members().contains(Term.memberOf(node.id())))) {
            long offset = Objects.requireNonNull(copy.position()).offset();
            copy.load(
                    new CopyPosition(renamed, offset), Objects.requireNonNullElse(PromiseFile.read(disk), Ballot.NONE));
            sync(); // after a failure, the next start repeats the change
        }
    }

    /** Executes a renaming. {@code staying} has the new short IDs of the nodes that are not given up. */
    public void rename(ClusterAgent cluster, Renaming renaming, List<String> staying) {
        NodeRenamer.renameAll(
                cluster.state(), id -> renaming.idOf(id, staying.contains(renaming.memberOf(id))), Renaming::isGivenUp);
        cluster.stateMachine().save(true);
        checked = null;
        renameMembers(cluster.state());
    }

    @Override
    public void storePromise(Ballot ballot) {
        PromiseFile.write(disk, ballot);
    }

    @Override
    public boolean sync() {
        return aof.syncStamp();
    }

    @Override
    public AofStamp stamp() {
        if (!loaded) { // the node can stop, or rewrite its AOF, while it waits for its admission
            return format.loadedStamp();
        }
        CopyPosition position = copy.position();
        return position == null ? AofStamp.NONE : new AofStamp(position.term().toString(), position.offset());
    }

    /** A write outside the history, such as that of {@code PFCOUNT} on a replica without a link, does not count. */
    @Override
    public long onWrite() {
        if (leading.getAsBoolean()) {
            return copy.onWrite(replication.offset());
        }
        return copy.onWrite(replication.isMasterLinkUp() ? replication.receivedOffset() : 0);
    }
}
