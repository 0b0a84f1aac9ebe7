package io.clusterjar.engine.node;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.rdb.PrefetchingLoader;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.persistence.rdb.RdbVisitor;
import io.clusterjar.engine.persistence.snapshot.RdbPersistence;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.store.Keyspace;
import java.util.List;

/**
 * Replaces the data of a node that has not started yet. The new data is built separately and takes effect with
 * {@link #commit}. Used at one safepoint.
 */
public final class DataImport {
    private final Engine engine;
    private final StartupLoader startup;
    private final Replication replication;
    private final RdbPersistence saving;
    private final AppendOnlyFile aof;
    private final ServerConfig config;
    private final Keyspace keys;
    private final FunctionLibraries functions;
    private final PrefetchingLoader loader;
    private boolean committed;

    DataImport(
            Engine engine, StartupLoader startup, Replication replication, RdbPersistence saving, AppendOnlyFile aof) {
        this.engine = engine;
        this.startup = startup;
        this.replication = replication;
        this.saving = saving;
        this.aof = aof;
        config = engine.env().config();
        startup.finish(); // opens the AOF and the off-heap store
        keys = engine.dataset().databases().emptyCopy();
        functions = engine.dataset().libraries().emptyCopy();
        long nowMs = engine.env().clock().nowMs();
        loader = new PrefetchingLoader(
                new RdbLoader(keys, functions, EncodingLimits.of(config), nowMs, true).configure(config), keys);
    }

    /** Returns the visitor that receives the new data. */
    public RdbVisitor visitor() {
        return loader;
    }

    /** Gives a master and its replicas, which import the same data, one history. They then need no full resync. */
    public void shareHistoryWith(List<DataImport> replicas) {
        if (!replicas.isEmpty()) {
            RdbInfo info = new RdbInfo("", 0, 0, 0, replication.replicationId(), replication.offset(), false);
            replication.restore(info, List.of(), false);
            replicas.forEach(replica -> replica.replication.restore(info, List.of(), true));
        }
    }

    /**
     * Installs the new data and writes it to the AOF, or else to the RDB file if there are save points.
     *
     * @param alwaysSaves true to write the RDB file also without save points
     * @throws java.io.UncheckedIOException if it cannot be written
     * @throws io.clusterjar.engine.persistence.rdb.RdbRejectedException if one of the last keys is a duplicate
     */
    public void commit(boolean alwaysSaves) {
        loader.flush();
        committed = true;
        engine.dataset().replace(keys, functions, engine.blockedClients());
        engine.blockedClients().onDataReset();
        startup.complete();
        boolean needsDump = alwaysSaves && !config.flag(ConfigKey.APPENDONLY) && config.savePoints().length == 0;
        if (!(needsDump ? saving.saveImported() : persist())) {
            throw Disk.failure("cannot write the data to the node's disk; see the log");
        }
    }

    /** Drops the new data. If it was committed, also empties the node's files as far as its disk allows. */
    public void abort() {
        keys.clear();
        if (committed) {
            engine.dataset().clear();
            saving.removeFile();
            persist();
        }
    }

    private boolean persist() {
        Dataset dataset = engine.dataset();
        if (config.flag(ConfigKey.APPENDONLY)) {
            dataset.notifyReplaced();
            aof.writeFirstBase();
            return aof.canShutDown();
        }
        return config.savePoints().length == 0 || saving.saveIfConfigured();
    }
}
