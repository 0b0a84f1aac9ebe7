package io.clusterjar.simulation.plan;

import io.clusterjar.engine.util.TextDecoder;
import java.time.Duration;
import java.util.Objects;

/**
 * The source of a run's faults: a fixed {@link FaultPlan} or a generating {@link FaultMix}.
 *
 * @since 0.1.0
 */
public sealed interface FaultSource permits FaultPlan, FaultMix {
    /**
     * Parses a mix if the text starts with the word {@code standard} or {@code application}, otherwise a plan. Lines
     * that start with {@code #} are comments.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    static FaultSource parse(String text) {
        Objects.requireNonNull(text, "text");
        String mix = TextDecoder.withoutMark(text)
                .replaceAll("(?md)^[ \\t]*#[^\\r\\n]*", "")
                .trim();
        return FaultMix.NAMES.contains(mix.split("\\s", 2)[0]) ? FaultMix.parse(mix) : FaultPlan.parse(text);
    }

    /** Returns the plan for a seed. Equal arguments always produce the same plan. */
    FaultPlan plan(long seed, Topology topology, Duration duration);
}
