package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Publishes each change of a list of problems as one {@link EdgeEvent.Type#HEALTH_CHANGED} event. A warning has all
 * current problems, because the rate limit keeps only the latest event. Not thread-safe.
 */
final class ProblemEvents {
    private final Monitor monitor;
    private final @Nullable String node;
    private List<String> published = List.of();

    /** Creates an instance for a node, or for the whole machine if {@code node} is null. */
    ProblemEvents(Monitor monitor, @Nullable String node) {
        this.monitor = monitor;
        this.node = node;
    }

    void update(List<Problem> problems) {
        List<String> texts = problems.stream().map(Problem::text).toList();
        if (texts.equals(published)) {
            return;
        }
        if (texts.isEmpty()) {
            monitor.info(EdgeEvent.Type.HEALTH_CHANGED, node, "resolved: " + String.join("; ", published));
        } else {
            monitor.warn(EdgeEvent.Type.HEALTH_CHANGED, node, String.join("; ", texts));
        }
        published = texts;
    }
}
