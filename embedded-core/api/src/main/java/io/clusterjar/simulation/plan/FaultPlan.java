package io.clusterjar.simulation.plan;

import io.clusterjar.ActiveFault;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.util.TextDecoder;
import io.clusterjar.engine.util.TextHash;
import io.clusterjar.internal.fault.spec.FaultSyntax;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.simulation.plan.TopologyCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * An immutable schedule of faults, ordered by start time. Steps are independent, so any of them can be removed.
 *
 * <p>The text form has one step per line, such as {@code @5s+20s isolate node-1,client(inside)}. See
 * {@link FaultSpec} for the faults and {@link Selector} for their targets.
 *
 * @since 0.1.0
 */
public final class FaultPlan implements FaultSource {
    /** The empty plan. */
    public static final FaultPlan NONE = new FaultPlan(List.of());

    private final List<FaultStep> steps;

    private FaultPlan(List<FaultStep> steps) {
        this.steps = steps;
    }

    /** Returns a plan of these steps, sorted by start time. */
    public static FaultPlan of(FaultStep... steps) {
        Objects.requireNonNull(steps, "steps");
        return of(Arrays.asList(steps));
    }

    /** Returns a plan of these steps, sorted by start time. */
    public static FaultPlan of(List<FaultStep> steps) {
        Objects.requireNonNull(steps, "steps");
        List<FaultStep> sorted = new ArrayList<>(steps);
        sorted.sort(Comparator.comparing(FaultStep::at));
        return new FaultPlan(List.copyOf(sorted));
    }

    /**
     * Parses the text form. Line breaks or {@code ;} separate steps. Lines that start with {@code #} are comments.
     *
     * <p>A start or length without a unit is in milliseconds if the {@linkplain FaultSpec#parse old spelling} has the
     * fault's name. With any other name, such as {@code latency} or {@code isolate}, a value other than 0 requires a
     * unit.
     *
     * @throws IllegalArgumentException if a step is malformed
     */
    public static FaultPlan parse(String text) {
        Objects.requireNonNull(text, "text");
        return of(TextDecoder.withoutMark(text)
                .lines()
                .filter(line -> !line.strip().startsWith("#"))
                .flatMap(line -> FaultSyntax.split(line, ";").stream())
                .map(String::trim)
                .filter(step -> !step.isEmpty())
                .map(FaultStep::parse)
                .toList());
    }

    /** Returns the steps, ordered by start time. */
    public List<FaultStep> steps() {
        return steps;
    }

    /** Returns a copy with one more step. */
    public FaultPlan with(Duration at, Duration lasting, FaultSpec fault) {
        List<FaultStep> more = new ArrayList<>(steps);
        more.add(new FaultStep(at, lasting, fault));
        return of(more);
    }

    /**
     * Validates the steps against a topology.
     *
     * @throws IllegalArgumentException if a step can never have an effect, for example because its node does not exist
     */
    public void check(Topology topology) {
        Objects.requireNonNull(topology, "topology");
        for (FaultStep step : steps) {
            TopologyCheck.problem(FaultValue.of(step.fault()), topology).ifPresent(reason -> {
                throw new IllegalArgumentException("step=" + step + ": " + reason);
            });
        }
    }

    /**
     * Validates the steps against the duration of a run.
     *
     * @throws IllegalArgumentException if a step starts too late, or partitions a side from itself
     */
    public void check(Duration duration) {
        Objects.requireNonNull(duration, "duration");
        for (FaultStep step : steps) {
            if (step.at().compareTo(duration) >= 0) {
                throw new IllegalArgumentException("step=" + step + " would never start: the fault phase ends after "
                        + Durations.format(duration) + "; increase the duration or start the step earlier");
            }
            FaultValue fault = FaultValue.of(step.fault());
            if ((fault.kind() == ActiveFault.Kind.PARTITION || fault.kind() == ActiveFault.Kind.BRIDGE)
                    && fault.selector("a").equals(fault.selector("b"))) {
                throw new IllegalArgumentException("step=" + step + " has no effect: both sides are the same");
            }
        }
    }

    /** Returns this plan without the nodes and steps that do not apply to the topology. */
    public FaultPlan within(Topology topology) {
        Objects.requireNonNull(topology, "topology");
        List<FaultStep> remaining = new ArrayList<>();
        for (FaultStep step : steps) {
            FaultValue fault = FaultValue.of(step.fault());
            if (fault.selectors().stream()
                    .allMatch(side -> TopologyCheck.within(side, topology).isPresent())) {
                fault = fault.withSelectors(
                        side -> TopologyCheck.within(side, topology).orElseThrow());
                if (TopologyCheck.problem(fault, topology).isEmpty()) {
                    remaining.add(new FaultStep(step.at(), step.lasting(), fault.spec()));
                }
            }
        }
        return of(remaining);
    }

    /** Returns a 64-bit hash of the text form. */
    public long hash() {
        return TextHash.of(toString());
    }

    @Override
    public FaultPlan plan(long seed, Topology topology, Duration duration) {
        Objects.requireNonNull(topology, "topology");
        Objects.requireNonNull(duration, "duration");
        return this;
    }

    /** Returns the text form with semicolons between the steps, as a replay line contains it. */
    public String inOneLine() {
        return steps.stream().map(FaultStep::toString).collect(Collectors.joining("; "));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FaultPlan that && steps.equals(that.steps);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash());
    }

    @Override
    public String toString() {
        return steps.stream().map(step -> step + "\n").collect(Collectors.joining());
    }
}
