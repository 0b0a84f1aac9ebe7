package io.clusterjar.engine.node;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.replication.Replication;
import java.util.ArrayList;
import java.util.List;

/** Lets a test cause a load of a node's data set, and hold it. Use it only on the node's thread or at a safepoint. */
public final class LoadControl {
    private final ServerConfig config;
    private final SnapshotLoader loading;
    private final Replication replication;
    private final boolean hasCheckpoints;

    LoadControl(ServerConfig config, SnapshotLoader loading, Replication replication, boolean hasCheckpoints) {
        this.config = config;
        this.loading = loading;
        this.replication = replication;
        this.hasCheckpoints = hasCheckpoints;
    }

    /** Sets whether the start-up load and the load of a full resync stay unfinished. */
    public void setHeld(boolean held) {
        loading.setHeld(held);
    }

    /** Finishes the load of a full resync that is no longer held, without waiting for its timer. */
    public void continueFullResync() {
        loading.continueDelayedLoad();
    }

    /** Returns true if the data has been read and only a hold or a delay keeps the node loading. */
    public boolean isWaiting() {
        return loading.isDelayed();
    }

    /** Makes a replica reconnect to its master and request a full resync. */
    public void requestFullResync() {
        replication.requestFullResync();
    }

    /**
     * Makes the next clean shutdown save an RDB file, unless an AOF or a checkpoint already keeps the data.
     *
     * @return true if the configuration alone would not have saved one
     */
    public boolean saveOnShutdown() {
        List<String> flags = new ArrayList<>(
                List.of(config.text(ConfigKey.SHUTDOWN_ON_SIGTERM).split(" ")));
        if (hasCheckpoints || config.flag(ConfigKey.APPENDONLY) || flags.contains("save")) {
            return false;
        }
        flags.removeAll(List.of("default", "nosave"));
        flags.add("save");
        config.set(ConfigKey.SHUTDOWN_ON_SIGTERM, String.join(" ", flags));
        return config.savePoints().length == 0;
    }
}
