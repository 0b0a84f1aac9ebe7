package io.clusterjar.engine.core;

/**
 * The progress of a write, for recovery from heap exhaustion. A value may be partially modified, or modified but not
 * yet propagated.
 */
final class WriteProgress {
    private boolean partial;
    private boolean propagated = true;

    void markStarted() {
        partial = true;
        propagated = false;
    }

    void markApplied() {
        partial = false;
    }

    /** Records that all changes were propagated or a full resync was forced. */
    void markPropagated() {
        propagated = true;
    }

    boolean isPartial() {
        return partial;
    }

    boolean isPropagated() {
        return propagated;
    }
}
