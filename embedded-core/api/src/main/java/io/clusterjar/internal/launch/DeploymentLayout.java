package io.clusterjar.internal.launch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the cluster or replication topology of a deployment's nodes. All methods are called at a safepoint, except
 * {@link #requireCompatible}.
 */
@FunctionalInterface
public interface DeploymentLayout {
    /** Configures unstarted nodes as a new deployment. */
    void form(List<ManagedNode> nodes);

    /**
     * Checks that a previous deployment's directory matches this topology. Called before anything is written.
     *
     * @throws IllegalArgumentException if it does not
     */
    default void requireCompatible(DeploymentRecord previous) {}

    /**
     * Configures unstarted nodes in a directory, restoring the roles of any previous deployment.
     *
     * @return true if the topology is complete; false if the previous deployment ended degraded
     * @throws IllegalArgumentException if the persisted state does not match; it is left unchanged
     */
    default boolean restore(List<ManagedNode> nodes, DeploymentRecord previous) {
        form(nodes);
        return isComplete();
    }

    /** Returns true if {@link #form} yields a complete topology, and false if the user has to complete it. */
    default boolean isComplete() {
        return true;
    }

    /**
     * Adds an unstarted node to a running deployment. By default, it stays on its own.
     *
     * @param present all other nodes, including stopped ones
     * @param master the node to replicate from, or null for a master
     * @throws IllegalStateException if there is no running node to join
     */
    default void join(List<ManagedNode> present, ManagedNode added, @Nullable ManagedNode master) {}

    /** Connects the other nodes to a node that has {@link #join joined} and started. */
    default void connect(List<ManagedNode> present) {}

    /** Makes the remaining nodes forget a removed node. */
    default void leave(List<ManagedNode> remaining, ManagedNode removed) {}

    /** Returns the index of the master that {@link #form} gives each data node. A master has its own index. */
    default List<Integer> shards() {
        return List.of(0);
    }

    /** Returns a description that identifies this topology. */
    default String description() {
        return "";
    }

    /** Returns true if a restarted node keeps its last role, as after {@code CONFIG REWRITE}. */
    default boolean rewritesRoles() {
        return false;
    }

    /** Returns true if the deployment must persist the roles, because the nodes do not. */
    default boolean persistsRoles() {
        return false;
    }

    /** Returns true if the deployment must also persist the nodes' addresses. */
    default boolean persistsAddresses() {
        return false;
    }
}
