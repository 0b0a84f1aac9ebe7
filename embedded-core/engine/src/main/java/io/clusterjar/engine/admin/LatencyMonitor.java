package io.clusterjar.engine.admin;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.NodeEnvironment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The latest samples of each event that reached {@code latency-monitor-threshold}, at most one per second. */
final class LatencyMonitor {
    private static final int MAX_SAMPLES = 160;

    /** The maximum latency within one second. */
    record Sample(long timeSeconds, long latencyMs) {}

    static final class Event {
        private final String name;
        private final ArrayList<Sample> samples = new ArrayList<>();
        private long maxMs;
        private long sumMs;
        private long count;

        private Event(String name) {
            this.name = name;
        }

        private void add(long timeSeconds, long latencyMs) {
            maxMs = Math.max(maxMs, latencyMs);
            sumMs += latencyMs;
            count++;
            int last = samples.size() - 1;
            if (last >= 0 && samples.get(last).timeSeconds == timeSeconds) {
                if (latencyMs > samples.get(last).latencyMs) {
                    samples.set(last, new Sample(timeSeconds, latencyMs));
                }
                return;
            }
            if (samples.size() == MAX_SAMPLES) {
                samples.removeFirst();
            }
            samples.add(new Sample(timeSeconds, latencyMs));
        }

        String name() {
            return name;
        }

        /** Returns the samples, oldest first. Never empty. */
        List<Sample> samples() {
            return Collections.unmodifiableList(samples);
        }

        Sample latest() {
            return samples.getLast();
        }

        /** Returns the maximum since the event was last reset. */
        long maxMs() {
            return maxMs;
        }

        /** Returns the sum of all measurements, including those that share a second. */
        long sumMs() {
            return sumMs;
        }

        long count() {
            return count;
        }
    }

    private final NodeEnvironment env;
    private final Map<String, Event> events = new TreeMap<>();

    LatencyMonitor(NodeEnvironment env) {
        this.env = env;
    }

    /** Returns the threshold, or 0 if monitoring is disabled. */
    long thresholdMs() {
        return env.config().number(ConfigKey.LATENCY_MONITOR_THRESHOLD);
    }

    void addSampleIfNeeded(String event, long spentNs) {
        long latencyMs = spentNs / 1_000_000;
        if (thresholdMs() > 0 && latencyMs >= thresholdMs()) {
            events.computeIfAbsent(event, Event::new).add(env.nowMs() / 1000, latencyMs);
        }
    }

    /** Returns the events that have samples, sorted by name. */
    Collection<Event> events() {
        return Collections.unmodifiableCollection(events.values());
    }

    @Nullable
    Event event(String name) {
        return events.get(name);
    }

    boolean reset(String name) {
        return events.remove(name) != null;
    }

    /** Removes all events and returns their number. */
    int resetAll() {
        int count = events.size();
        events.clear();
        return count;
    }
}
