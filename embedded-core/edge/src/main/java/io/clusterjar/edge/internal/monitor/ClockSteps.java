package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.runtime.ClusterTime;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Publishes the steps of the wall clock, which come from the system or from a test's fault. Used at safepoints. */
final class ClockSteps {
    /** The largest change that is not reported. */
    static final long TOLERANCE_MS = 1000;

    private final Monitor monitor;
    private final ClusterTime time;
    private final List<Server> nodes;

    /** The last reported difference between each node's wall clock and monotonic time. Null before the first sample. */
    private long @Nullable [] offsetsMs;

    ClockSteps(Monitor monitor, ClusterTime time, List<Server> nodes) {
        this.monitor = monitor;
        this.time = time;
        this.nodes = nodes;
    }

    /** Publishes one event if all nodes have made the same step, and otherwise one for each node that has made one. */
    void sample() {
        long epochMs = time.epochNs() / 1_000_000;
        long[] current = new long[nodes.size()];
        for (int i = 0; i < current.length; i++) {
            current[i] = epochMs + nodes.get(i).managedNode().clock().skew().toMillis();
        }
        long[] known = offsetsMs;
        if (known == null) {
            offsetsMs = current;
            return;
        }
        boolean together = true;
        for (int i = 1; i < current.length; i++) {
            together &= current[i] - known[i] == current[0] - known[0];
        }
        for (int i = 0; i < current.length; i++) {
            long stepMs = current[i] - known[i];
            if (Math.abs(stepMs) > TOLERANCE_MS) {
                if (!together || i == 0) {
                    monitor.warn(
                            EdgeEvent.Type.CLOCK_STEPPED,
                            together ? null : nodes.get(i).name(),
                            describe(stepMs));
                }
                known[i] = current[i];
            }
        }
    }

    private static String describe(long stepMs) {
        String length = Durations.format(Duration.ofSeconds(Math.round(Math.abs(stepMs) / 1000.0)));
        return stepMs > 0
                ? "the wall clock stepped forward by " + length + ", so keys with a TTL expire earlier"
                : "the wall clock stepped back by " + length + ", so keys with a TTL expire later";
    }
}
