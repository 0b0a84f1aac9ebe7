package io.clusterjar.runtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The problems of the listeners of an edge machine. Thread-safe, and never waits for a loop. */
public final class BindWatches {
    private final List<BindWatch> watches = new CopyOnWriteArrayList<>();

    BindWatches() {}

    void add(BindWatch watch) {
        watches.add(watch);
    }

    void remove(BindWatch watch) {
        watches.remove(watch);
    }

    /** Describes the listeners that are not bound yet, and the lost addresses that no other listener replaces. */
    public List<String> outages() {
        return watches.stream()
                .filter(watch -> !watch.isBound() || watches.stream().noneMatch(other -> other.replaces(watch)))
                .map(BindWatch::problem)
                .filter(problem -> !problem.isEmpty())
                .distinct()
                .toList();
    }

    /** Describes the other lost addresses. */
    public List<String> losses() {
        List<String> outages = outages();
        return watches.stream()
                .map(BindWatch::problem)
                .filter(problem -> !problem.isEmpty() && !outages.contains(problem))
                .distinct()
                .toList();
    }
}
