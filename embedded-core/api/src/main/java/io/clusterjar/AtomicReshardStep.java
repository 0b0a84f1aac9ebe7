package io.clusterjar;

/**
 * The steps at which an atomic slot migration can be held, in order.
 *
 * @see AtomicReshard#to(ClusterNode, AtomicReshardStep)
 * @since 0.1.0
 */
public enum AtomicReshardStep {
    /**
     * The source has sent the existing keys and keeps sending changes. It serves all requests. The target hides the
     * keys and replies {@code MOVED}.
     */
    COPIED,

    /**
     * The source has paused all writes, also those to its other slots, and still serves reads. The target has not
     * claimed the slots yet. The write pause does not time out while it is held.
     */
    HANDOFF
}
