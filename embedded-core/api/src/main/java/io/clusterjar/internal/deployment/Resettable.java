package io.clusterjar.internal.deployment;

/**
 * A subsystem with state that {@link Deployment#reset} restores. The methods are the phases of a reset, in order. In
 * each phase, the subsystems run in the order of their {@linkplain Deployment#addResettable registration}.
 */
public interface Resettable {
    /** Runs first. Detaches observers, which must not see the events that the reset causes. */
    default void beginReset() {}

    /** Runs while the nodes are still running. Completes work that must precede the reset. */
    default void prepareReset() {}

    /** Runs at the reset's safepoint, before the nodes are restored. Ends faults and held operations. */
    default void beforeNodesReset() {}

    /** Runs at the same safepoint, after the nodes are restored. */
    default void afterNodesReset() {}

    /** Runs last, when the deployment is ready again. Discards what was recorded during the reset. */
    default void finishReset() {}
}
