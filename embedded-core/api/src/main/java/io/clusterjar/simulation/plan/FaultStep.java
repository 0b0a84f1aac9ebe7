package io.clusterjar.simulation.plan;

import io.clusterjar.engine.port.time.TimeLimits;
import java.time.Duration;
import java.util.Objects;

/**
 * One step of a fault plan. The text form is {@code @<at>+<lasting> <fault>}, with both times in milliseconds.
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
        int blank = text.indexOf(' ');
        int plus = text.indexOf('+');
        if (!text.startsWith("@") || plus < 0 || blank < plus) {
            throw new IllegalArgumentException(
                    "step=" + text + " must start with @<at>+<lasting> in milliseconds, followed by a space");
        }
        try {
            Duration at = Duration.ofMillis(Long.parseLong(text.substring(1, plus)));
            Duration lasting = Duration.ofMillis(Long.parseLong(text.substring(plus + 1, blank)));
            return new FaultStep(at, lasting, FaultText.parse(text.substring(blank + 1)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("step=" + text + " must start with @<at>+<lasting> in milliseconds", e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("step=" + text + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return "@" + at.toMillis() + "+" + lasting.toMillis() + " " + fault;
    }
}
