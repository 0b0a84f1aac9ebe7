package io.clusterjar;

/**
 * The steps at which a slot migration can be held, in order.
 *
 * @see Reshard#to(ClusterNode, ReshardStep)
 * @since 0.1.0
 */
public enum ReshardStep {
    /**
     * The slots are {@code MIGRATING} on the source and {@code IMPORTING} on the target, and no key has moved. The
     * source serves existing keys and replies {@code ASK} for missing ones.
     */
    OPENED,

    /**
     * The first half of each slot's keys, in byte order and rounded down, has moved. The source replies {@code ASK} for
     * these keys. Both nodes reply {@code TRYAGAIN} to a multi-key command if only some of its keys have moved.
     */
    HALF_MOVED,

    /**
     * All keys have moved, but the source still owns the slots and replies {@code ASK} to every request. The target
     * serves requests after {@code ASKING} and replies {@code MOVED} otherwise.
     */
    ALL_MOVED,

    /**
     * The target has claimed the slots, but its cluster bus messages are held back, so the source still replies
     * {@code ASK}. If this lasts longer than the node timeout, the other nodes suspect the target.
     */
    TAKEN
}
