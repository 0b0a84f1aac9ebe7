package io.clusterjar.engine;

/**
 * The progress of a write, for recovery from heap exhaustion. A value may be partially modified, or modified but not
 * yet propagated.
 */
final class Progress {
    private boolean halfChanged;
    private boolean told = true;

    void begins() {
        halfChanged = true;
        told = false;
    }

    void changed() {
        halfChanged = false;
    }

    /** Records that all changes were propagated or a full resync was forced. */
    void told() {
        told = true;
    }

    boolean isHalfChanged() {
        return halfChanged;
    }

    boolean isTold() {
        return told;
    }
}
