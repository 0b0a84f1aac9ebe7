package io.clusterjar.simulation.plan;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.fault.spec.LegacySyntax;
import java.time.Duration;
import java.util.Objects;

/**
 * One step of a fault plan. The text form is {@code @<start>+<length> <fault>}, such as
 * {@code @5s+30s isolate node-1}. With a fault under its old name, a time without a unit is in
 * milliseconds. Other faults require units.
 *
 * @param at the start time, relative to the start of the run; zero to 50 years
 * @param lasting how long the fault is active; zero to 50 years
 * @param fault the fault to inject
 * @since 0.1.0
 */
public record FaultStep(Duration at, Duration lasting, FaultSpec fault) {
    /** Validates the times and truncates them to milliseconds. */
    public FaultStep {
        Objects.requireNonNull(at, "at");
        Objects.requireNonNull(fault, "fault");
        Objects.requireNonNull(lasting, "lasting");
        TimeLimits.check("at", at);
        TimeLimits.check("lasting", lasting);
        at = Duration.ofMillis(at.toMillis());
        lasting = Duration.ofMillis(lasting.toMillis());
    }

    /**
     * Parses the text form.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static FaultStep parse(String text) {
        Objects.requireNonNull(text, "text");
        String[] words = text.strip().split("\\s+", 2);
        int plus = words[0].indexOf('+');
        if (!words[0].startsWith("@") || plus < 0 || words.length < 2) {
            throw new IllegalArgumentException(
                    "step=" + text + " must be @<start>+<length>, a space and a fault, such as @5s+30s isolate node-1");
        }
        try {
            FaultSpec fault = FaultSpec.parse(words[1]);
            boolean old = LegacySyntax.hasOldVerb(words[1]);
            return new FaultStep(
                    time("start", words[0].substring(1, plus), old),
                    time("length", words[0].substring(plus + 1), old),
                    fault);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("step=" + text + ": " + e.getMessage(), e);
        }
    }

    private static Duration time(String name, String text, boolean unitIsOptional) {
        if (!unitIsOptional && text.matches("\\+?0*[1-9][0-9]*")) {
            throw new IllegalArgumentException(
                    name + "=" + text + " needs a unit, such as " + text + "s or " + text + "ms");
        }
        return Durations.parse(name, LegacySyntax.withUnit(text, "ms"));
    }

    @Override
    public String toString() {
        return "@" + Durations.format(at) + "+" + Durations.format(lasting) + " " + fault;
    }
}
