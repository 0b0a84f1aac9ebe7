package io.clusterjar.api.skipping;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Everything that one run observed, as an ordered list of lines for each source. */
final class Observations {
    private final Map<String, List<String>> bySource = new TreeMap<>();
    private final Schedule schedule;
    private final LongSupplier nowMs;

    Observations(Schedule schedule, LongSupplier nowMs) {
        this.schedule = schedule;
        this.nowMs = nowMs;
    }

    void add(String source, String text) {
        add(source, nowMs.getAsLong(), text);
    }

    /** Records the exact millisecond, except during the reaction to a fault, whose timing has random jitter. */
    void add(String source, long timeMs, String text) {
        long disturbanceMs = schedule.disturbanceAt(timeMs);
        String time = disturbanceMs < 0 ? "at " + timeMs : "in reaction to " + disturbanceMs;
        bySource.computeIfAbsent(source, _ -> new ArrayList<>()).add(time + " ms: " + text);
    }

    boolean isReacting() {
        return schedule.disturbanceAt(nowMs.getAsLong()) >= 0;
    }

    Map<String, List<String>> bySource() {
        return bySource;
    }
}
