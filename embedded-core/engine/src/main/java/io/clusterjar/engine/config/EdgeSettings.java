package io.clusterjar.engine.config;

import org.jspecify.annotations.Nullable;

/** The rules of an edge machine that apply to a node. They put its data before Redis' behaviour. */
public sealed interface EdgeSettings {
    /** A node of a test deployment or of the standalone server, which behaves like Redis. */
    enum None implements EdgeSettings {
        INSTANCE
    }

    /**
     * The node of a machine without peers. Its master, if any, is a central server.
     *
     * @param holdsOutbox true for the private node of an outbox. After damage, it starts with the events before that.
     */
    record Machine(boolean confirmsReplies, @Nullable QueueLimits outboxLimits, boolean holdsOutbox)
            implements EdgeSettings {}

    /** A node of a site, in which each shard has {@code siteCopies} nodes. */
    record Site(
            int siteCopies,
            boolean confirmsReplies,
            @Nullable QueueLimits outboxLimits) implements EdgeSettings {}

    default boolean protectsData() {
        return !(this instanceof None);
    }

    /** Returns the number of copies of each shard, or 0 outside a site. */
    default int siteCopies() {
        return 0;
    }

    /** Returns true if a master holds each reply until a majority of the copies has confirmed it. */
    default boolean confirmsReplies() {
        return false;
    }

    /** Returns true for a machine that confirms its replies and has no peer to take over. */
    default boolean confirmsAlone() {
        return confirmsReplies() && this instanceof Machine;
    }

    /** Returns the limits of the events that a node queues with its writes, or null if its machine has no outbox. */
    default @Nullable QueueLimits outboxLimits() {
        return null;
    }

    default boolean holdsOutbox() {
        return false;
    }

    /** Returns these settings for a node of a site. */
    default Site inSite(int copies) {
        return new Site(copies, confirmsReplies(), outboxLimits());
    }
}
