package io.clusterjar.runtime;

import java.util.ArrayList;
import java.util.List;

/**
 * The timers of one loop that continue a long computation. Their deadlines apply only while a test advances the clock;
 * otherwise the loop's thread makes them due at once.
 */
final class PendingSlices {
    private final List<ScheduledTask> timers = new ArrayList<>();

    void add(ScheduledTask timer) {
        dropFinished();
        timers.add(timer);
    }

    boolean isEmpty() {
        return timers.isEmpty();
    }

    /** Moves every deadline that is later than {@code nowNs} to {@code nowNs}. Allocates nothing. */
    void makeDue(long nowNs) {
        dropFinished();
        for (int i = 0; i < timers.size(); i++) {
            ScheduledTask timer = timers.get(i);
            if (timer.atNs > nowNs) {
                timer.heap.remove(timer);
                timer.atNs = nowNs;
                timer.heap.add(timer);
            }
        }
    }

    private void dropFinished() {
        for (int i = timers.size() - 1; i >= 0; i--) {
            if (timers.get(i).index == ScheduledTask.NOT_QUEUED) {
                timers.remove(i);
            }
        }
    }
}
