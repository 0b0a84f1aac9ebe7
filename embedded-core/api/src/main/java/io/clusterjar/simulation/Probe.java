package io.clusterjar.simulation;

import java.util.Objects;

/**
 * A coverage goal: an event that at least one run must reach. Otherwise the simulation fails, because it did not
 * exercise the intended scenario.
 *
 * <p>Nodes report {@code started}, {@code crashed}, {@code stopped}, {@code failed}, {@code paused}, {@code resumed},
 * {@code suspected}, {@code failed-by-quorum}, {@code failed-as-told}, {@code recovered}, {@code cluster-ok},
 * {@code cluster-fail}, {@code became-replica}, {@code slots-moved}, {@code election-scheduled},
 * {@code election-started}, {@code election-barred}, {@code elected}, {@code vote-granted},
 * {@code vote-denied-<reason>} (such as {@code vote-denied-stale-epoch}) and {@code manual-failover}. Each fault that
 * takes effect reports {@code fault-<name>}, such as {@code fault-isolate}. Workloads report their own events with
 * {@link Run#reached}.
 *
 * <p>A simulated application reports {@code requests-overlapped} if two requests of its test were in progress at once,
 * and {@code fault-met-request} if a fault hit such a request or a call of an instance.
 *
 * @param name lower-case letters and digits, separated by hyphens
 * @since 0.1.0
 */
public record Probe(String name) {
    /** Validates the name. */
    public Probe {
        Objects.requireNonNull(name, "name");
        if (!name.matches("[a-z0-9]+(-[a-z0-9]+)*")) {
            throw new IllegalArgumentException(
                    "name=" + name + " must be lower case with hyphens, such as vote-granted");
        }
    }

    /** Returns a probe for the named event. */
    public static Probe reached(String name) {
        return new Probe(name);
    }
}
