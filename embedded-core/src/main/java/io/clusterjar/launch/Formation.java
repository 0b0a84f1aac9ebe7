package io.clusterjar.launch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the cluster or replication topology of a deployment's nodes. All methods are called at a safepoint, except
 * {@link #requireFits}.
 */
@FunctionalInterface
public interface Formation {
    /** Configures unstarted nodes as a new deployment. */
    void form(List<Member> members);

    /**
     * Checks that a previous deployment's directory matches this topology. Called before anything is written.
     *
     * @throws IllegalArgumentException if it does not
     */
    default void requireFits(DeploymentRecord before) {}

    /**
     * Configures unstarted nodes in a directory, restoring the roles of any previous deployment.
     *
     * @return true if the topology is complete; false if the previous deployment ended degraded
     * @throws IllegalArgumentException if the persisted state does not match; it is left unchanged
     */
    default boolean formAgain(List<Member> members, DeploymentRecord before) {
        form(members);
        return makesWhole();
    }

    /** Returns true if {@link #form} yields a complete topology, and false if the user has to complete it. */
    default boolean makesWhole() {
        return true;
    }

    /**
     * Adds an unstarted node to a running deployment. By default, it stays on its own.
     *
     * @param present all other nodes, including stopped ones
     * @param master the node to replicate from, or null for a master
     * @throws IllegalStateException if there is no running node to join
     */
    default void join(List<Member> present, Member newcomer, @Nullable Member master) {}

    /** Connects the other nodes to a node that has {@link #join joined} and started. */
    default void connect(List<Member> present) {}

    /** Makes the remaining nodes forget a removed node. */
    default void leave(List<Member> staying, Member gone) {}

    /** Returns a description that identifies this topology. */
    default String title() {
        return "";
    }

    /** Returns true if a restarted node keeps its last role, as after {@code CONFIG REWRITE}. */
    default boolean rewritesRoles() {
        return false;
    }

    /** Returns true if the deployment must persist the roles, because the nodes do not. */
    default boolean mustRememberRoles() {
        return false;
    }

    /** Returns true if the deployment must also persist the nodes' addresses. */
    default boolean mustRememberAddresses() {
        return false;
    }
}
