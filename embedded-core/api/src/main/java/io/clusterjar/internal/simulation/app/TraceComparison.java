package io.clusterjar.internal.simulation.app;

import io.clusterjar.runtime.TraceEvent;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the first event of a second run that differs from the first run. Used only by the thread that has control. */
public final class TraceComparison implements Consumer<TraceEvent> {
    /** The number of identical events that are shown before the difference. */
    public static final int PRECEDING_EVENTS = 6;

    private final TraceLog first;
    private final long startNs;
    private final ArrayDeque<TraceEvent> preceding = new ArrayDeque<>();
    private long identical;
    private @Nullable TraceEvent different;

    /** Takes the base time at which both runs start. */
    public TraceComparison(TraceLog first, long startNs) {
        this.first = first;
        this.startNs = startNs;
    }

    @Override
    public void accept(TraceEvent event) {
        if (different != null) {
            return;
        }
        if (first.differsAt(identical, event)) {
            different = event;
        } else if (identical < first.comparable()) {
            identical++;
            if (preceding.size() == PRECEDING_EVENTS) {
                preceding.remove();
            }
            preceding.add(event);
        }
    }

    /** Describes the first difference of two runs that have ended and are known to differ. */
    public String describe() {
        if (different == null && identical == first.comparable()) {
            return identical == first.count()
                    ? "all " + identical + " events of the instances are identical, so the cause is in an assertion, an"
                            + " invariant or other code of the test"
                    : "the first " + identical + " events are identical, and later ones are not compared; shorten the"
                            + " run to see the difference";
        }
        Optional<TraceEvent> original = first.event(identical);
        String inFirst = original.map(event -> event.describeAgainst(different == null ? event : different, startNs))
                .orElse(identical < first.count() ? "another event, too late in the run to be kept" : "ended");
        String inSecond = different == null ? "ended" : different.describeAgainst(original.orElse(different), startNs);
        StringBuilder out = new StringBuilder("first difference, after " + identical + " identical events:");
        preceding.forEach(event -> out.append("\n  both:   ").append(event.describe(startNs)));
        out.append("\n  first:  ").append(inFirst).append("\n  second: ").append(inSecond);
        if (inFirst.equals(inSecond)) {
            out.append("\n  the difference is in data that was too long to keep, or in what"
                    + " the test did before this event");
        }
        return out.toString();
    }
}
