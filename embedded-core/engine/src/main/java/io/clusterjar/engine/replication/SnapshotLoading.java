package io.clusterjar.engine.replication;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.profile.PersistenceFeature;
import org.jspecify.annotations.Nullable;

/** Decisions on how a replica loads the RDB of a full resync. */
final class SnapshotLoading {
    private SnapshotLoading() {}

    /** Wraps a received RDB so that {@link #loadMode} can examine its header, if the profile does that. */
    static ByteSource prepare(Replication replication, ByteSource rdb) {
        return replication.config().profile().has(PersistenceFeature.KEEPS_DATA_ON_REFUSED_RDB)
                ? new PeekedRdb(rdb)
                : rdb;
    }

    /** Accepts from a master of the same deployment only what the real server would accept. */
    static RdbCompatibility rules(Replication replication, @Nullable MasterLink link) {
        return RdbCompatibility.of(
                replication.config(), link != null && link.stream().isExternal());
    }

    /** Returns true if a load leaves the old data in place until it has succeeded. */
    static boolean swaps(ServerConfig config) {
        return config.text(ConfigKey.REPL_DISKLESS_LOAD).equals("swapdb");
    }

    /** Applies {@code repl-diskless-load}. Clients read the old data meanwhile if the replication ID is the same. */
    static SnapshotLoader.Mode loadMode(Replication replication, ByteSource rdb, @Nullable String id) {
        if (rdb instanceof PeekedRdb peeked
                && !RdbCompatibility.of(replication.config()).acceptsHeader(peeked.header())) {
            return SnapshotLoader.Mode.SWAP; // the load fails at once, and the old data remains
        }
        if (!swaps(replication.config())) {
            return SnapshotLoader.Mode.FLUSH_FIRST;
        }
        boolean wouldLoseWrites =
                replication.guard() != null && !replication.config().flag(ConfigKey.REPLICA_READ_ONLY);
        return replication.replState().id().equalsIgnoreCase(id)
                        && !wouldLoseWrites
                        && !replication.loader().isHeld()
                ? SnapshotLoader.Mode.SWAP_ASYNC
                : SnapshotLoader.Mode.SWAP;
    }

    /** Returns the database that is selected when the replication stream continues after the snapshot. */
    static int streamDatabase(Dataset dataset, Replication replication, RdbLoader loaded) {
        try {
            int index = Integer.parseInt(loaded.auxiliary().getOrDefault("repl-stream-db", "0"));
            return index > 0 && index < dataset.databases().count() ? index : 0;
        } catch (NumberFormatException _) {
            return 0; // the stream then starts with a SELECT
        }
    }
}
