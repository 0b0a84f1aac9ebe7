package io.clusterjar.check;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The acknowledged writes that were lost.
 *
 * @param acknowledged the number of acknowledged writes that a later read checked
 * @param lost the lost writes, in order of acknowledgement
 * @since 0.1.0
 */
public record LossReport(int acknowledged, List<Loss> lost) {
    private static final int MAX_WITNESSES = 8;
    private static final double NANOS_PER_SECOND = 1e9;

    /**
     * An acknowledged write that was lost.
     *
     * @param write the write
     * @param succession the promotion or restart that caused the loss, or null if none was identified
     * @param excused true if the protocol permits the loss
     * @param reason why the loss is or is not permitted
     */
    public record Loss(Operation write, @Nullable Succession succession, boolean excused, String reason) {
        /** Creates a loss. */
        public Loss {
            Objects.requireNonNull(reason, "reason");
            Objects.requireNonNull(write, "write");
        }
    }

    /** Creates a report with a copy of the list. */
    public LossReport {
        Objects.requireNonNull(lost, "lost");
        lost = List.copyOf(lost);
    }

    /** {@return the losses that the protocol does not permit} */
    public List<Loss> inexcusable() {
        return lost.stream().filter(loss -> !loss.excused()).toList();
    }

    /**
     * {@return the time between the acknowledgements of the first and the last lost write, or zero if none was lost}
     */
    public Duration window() {
        return lost.isEmpty()
                ? Duration.ZERO
                : Duration.ofNanos(lost.getLast().write().returnedNs()
                        - lost.getFirst().write().returnedNs());
    }

    /** {@return a violation if any loss is not excused, otherwise a pass} */
    public Verdict verdict() {
        List<Loss> violations = inexcusable();
        if (violations.isEmpty()) {
            return Verdict.pass();
        }
        return Verdict.violation(
                violations.size() + " acknowledged writes were lost in violation of the loss contract (" + this
                        + "); the first: " + violations.getFirst().reason() + ":",
                violations.stream().limit(MAX_WITNESSES).map(Loss::write).toList());
    }

    /**
     * Returns a summary such as {@code lost 12 of 3400 acknowledged writes, 0 unexcused, from 61.204 s to 63.790 s
     * (2.586 s)}.
     */
    @Override
    public String toString() {
        String line = "lost " + lost.size() + " of " + acknowledged + " acknowledged writes";
        if (lost.isEmpty()) {
            return line;
        }
        return line
                + String.format(
                        java.util.Locale.ROOT,
                        ", %d unexcused, from %.3f s to %.3f s (%.3f s)",
                        inexcusable().size(),
                        lost.getFirst().write().returnedNs() / NANOS_PER_SECOND,
                        lost.getLast().write().returnedNs() / NANOS_PER_SECOND,
                        window().toNanos() / NANOS_PER_SECOND);
    }
}
