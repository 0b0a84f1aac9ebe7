package io.clusterjar.internal.timeline;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the recorded events have changed, including events that were evicted. Guarded by its recorder. */
final class ChangeSummary {
    private final Map<TimelineLane, Long> firstRoles = new HashMap<>();
    private final Set<String> changedRoles = new LinkedHashSet<>();
    private long count;

    void onEvent(EventKind kind, @Nullable TimelineLane lane, long firstNumber) {
        if (kind.affectsClients()) {
            count++;
        }
        if (kind == EventKind.ROLE && lane != null) {
            Long firstRole = firstRoles.putIfAbsent(lane, firstNumber);
            if (firstRole != null && firstRole != firstNumber) {
                changedRoles.add(lane.name());
            }
        }
    }

    /** Returns the number of events that affect clients. It never decreases. */
    long count() {
        return count;
    }

    Set<String> changedRoles() {
        return Set.copyOf(changedRoles);
    }

    void clearRoles() {
        firstRoles.clear();
        changedRoles.clear();
    }
}
