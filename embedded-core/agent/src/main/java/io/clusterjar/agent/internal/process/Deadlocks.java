package io.clusterjar.agent.internal.process;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds cycles of tasks that wait without a timeout for each other's monitors, locks or termination. */
final class Deadlocks {
    private Deadlocks() {}

    /** Describes the cycle that a task closes by suspending, or returns null if there is none. */
    static @Nullable String find(Task last) {
        Task next = last.awaitedTask();
        if (next == null) {
            return null;
        }
        List<Task> cycle = new ArrayList<>(List.of(last));
        while (next != null && !cycle.contains(next)) {
            cycle.add(next);
            next = next.awaitedTask();
        }
        if (next != last) {
            return null;
        }
        StringBuilder out = new StringBuilder("Deadlock:");
        for (int i = 0; i < cycle.size(); i++) {
            Task awaited = cycle.get((i + 1) % cycle.size());
            out.append('\n').append(Stacks.describe(cycle.get(i), "waits for thread " + awaited.label()));
        }
        return out.toString();
    }
}
