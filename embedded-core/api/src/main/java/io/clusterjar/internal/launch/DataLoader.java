package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.ServerConfig;
import java.util.List;

/** Gives the nodes of one deployment their initial data. The default methods load nothing. */
public interface DataLoader {
    DataLoader NONE = new DataLoader() {};

    /** An immutable description of initial data. Its text form is part of that of the deployment. */
    interface Source {
        /**
         * Opens the data for nodes with this configuration. Throws if it is missing.
         *
         * @param alwaysSaves true to store the data on the disks of nodes without persistence too
         */
        DataLoader open(ServerConfig config, boolean alwaysSaves);
    }

    /** Opens the initial data of a deployment, if it has any. */
    static DataLoader of(LaunchSpec spec, boolean isVirtualTime) {
        Source source = spec.initialData();
        return source == null ? NONE : source.open(spec.definitions().getFirst().config(), isVirtualTime);
    }

    /**
     * Loads the data into nodes that have their roles but have not started, at a safepoint.
     *
     * @param reopened true if the nodes' directory holds a previous deployment
     */
    default void onStart(List<ManagedNode> nodes, boolean reopened) {}

    /** Throws if the data can no longer be loaded. Called before a reset changes anything. */
    default void checkAvailable() {}

    /** Like {@link #onStart}, but leaves a failure to {@link #onReady}, so that the reset completes without data. */
    default void onReset(List<ManagedNode> nodes) {}

    /**
     * Completes a start or reset once the nodes accept commands.
     *
     * @return true if it has written to the masters, so that the replicas must catch up
     */
    default boolean onReady(Launcher launcher) {
        return false;
    }

    /** Writes the data to the running masters, and returns true if there is any. */
    default boolean restore(Launcher launcher) {
        return false;
    }
}
