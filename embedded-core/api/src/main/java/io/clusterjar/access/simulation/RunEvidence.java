package io.clusterjar.access.simulation;

import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SanityCheck;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What one run has shown for the {@link SanityCheck}s. A run <i>expects</i> something, such as the success of a
 * command, and any run of the same test can <i>confirm</i> it. Used only by the thread that has control.
 */
public final class RunEvidence {
    private final Set<SanityCheck> waived;

    /** The message for each expectation. */
    private final Map<String, String> expected = new LinkedHashMap<>();

    private final Set<String> confirmed = new HashSet<>();

    public RunEvidence(Set<SanityCheck> waived) {
        this.waived = waived;
    }

    public static RunEvidence of(Run run) {
        return run.shared(RunEvidence.class, () -> new RunEvidence(Set.of()));
    }

    public boolean isWaived(SanityCheck check) {
        return waived.contains(check);
    }

    /** Returns the sentence that tells how to turn a check off. */
    public static String howToWaive(SanityCheck check) {
        return "If that is intended, waive SanityCheck." + check.name();
    }

    /** Fails the test with a message, which ends with a full stop, unless some run confirms the subject. */
    public void expect(SanityCheck check, String subject, String message) {
        if (!isWaived(check)) {
            expected.putIfAbsent(check.name() + " " + subject, message + " " + howToWaive(check));
        }
    }

    public void confirm(SanityCheck check, String subject) {
        confirmed.add(check.name() + " " + subject);
    }

    /** Adds the evidence of another run. */
    public void addAll(RunEvidence other) {
        other.expected.forEach(expected::putIfAbsent);
        confirmed.addAll(other.confirmed);
    }

    /** Returns the messages of the expectations of these checks that no run has confirmed. */
    public List<String> unconfirmed(SanityCheck... checks) {
        return expected.entrySet().stream()
                .filter(entry -> !confirmed.contains(entry.getKey()))
                .filter(entry ->
                        Stream.of(checks).anyMatch(check -> entry.getKey().startsWith(check.name() + " ")))
                .map(Map.Entry::getValue)
                .distinct()
                .sorted()
                .toList();
    }
}
