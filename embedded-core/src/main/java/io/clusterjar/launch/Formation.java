package io.clusterjar.launch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** How the nodes of a deployment come together. All is done at a safepoint, before any of them has started. */
@FunctionalInterface
public interface Formation {
    /** Joins nodes as for the first time. */
    void form(List<Member> members);

    /**
     * Looks whether this can be made of what an earlier deployment has left in a directory, where nothing is written
     * before.
     *
     * @throws IllegalArgumentException when it cannot
     */
    default void requireFits(DeploymentRecord before) {}

    /**
     * Joins nodes that keep their files in a directory, where an earlier deployment may have left some: then they stand
     * to each other as they did at its end.
     *
     * @param before what the directory says of that deployment
     * @return whether clients will find all that was asked for; else something was missing already at the end
     * @throws IllegalArgumentException when what was asked for cannot be made of what the nodes remember; that stays
     *     as it is
     */
    default boolean formAgain(List<Member> members, DeploymentRecord before) {
        form(members);
        return makesWhole();
    }

    /** Whether clients find all that was asked for once the nodes are joined; else they do the rest themselves. */
    default boolean makesWhole() {
        return true;
    }

    /**
     * Lets one more join those who are there, as the deployment goes on. It has not started yet. By default it stays on
     * its own.
     *
     * @param present all others, some of whom may be down
     * @param master whom it is to replicate; null for a master
     * @throws IllegalStateException when nobody is there whom it could join
     */
    default void join(List<Member> present, Member newcomer, @Nullable Member master) {}

    /** Connects the other nodes to a node that has {@link #join joined} and started. */
    default void connect(List<Member> present) {}

    /** Lets those who stay forget one who has left and is down, as the deployment goes on. */
    default void leave(List<Member> staying, Member gone) {}

    /** What was asked for, in words; the same for no other formation. */
    default String title() {
        return "";
    }

    /** Whether each life of a node begins in the role that the last one had, as with a redis.conf that is rewritten. */
    default boolean rewritesRoles() {
        return false;
    }

    /** Whether the nodes forget whom they follow, so that the deployment has to remember it. */
    default boolean mustRememberRoles() {
        return false;
    }

    /** Whether it has to remember with the roles where the nodes were, for others know them by that. */
    default boolean mustRememberAddresses() {
        return false;
    }
}
