package io.clusterjar.runtime;

import java.time.Duration;
import java.util.List;

/** Advances the clocks of connected runtimes together. {@link ClusterTime#advance} refuses to advance only one. */
public final class LockstepClocks {
    private LockstepClocks() {}

    /** Advances each clock in turn, by a duration that must be well below the node timeout. */
    public static void advance(List<NodeRuntime> runtimes, Duration duration) {
        for (NodeRuntime runtime : runtimes) {
            runtime.advance(duration.toNanos(), () -> false);
        }
    }
}
