package io.clusterjar.simulation;

import java.util.Optional;

/** Compares the clusterjar version in a replay line with the running one, to explain a replay that differs. */
final class ReplayVersion {
    private ReplayVersion() {}

    /** Returns the running version, or {@code unreleased} if the classes are not in a jar. */
    static String current() {
        String version = ReplayLine.class.getPackage().getImplementationVersion();
        return version == null ? "unreleased" : version;
    }

    /** Returns a message suffix if another version printed the line, otherwise an empty string. */
    static String hint(ReplayLine line) {
        return line.by().equals(current())
                ? ""
                : "; clusterjar " + line.by() + " printed the line, and this is " + current()
                        + ", which may run the same seed differently";
    }

    /** Returns an explanation if the replay differs from the recorded run. */
    static Optional<String> describeDivergence(ReplayLine line, long replayTrace) {
        if (replayTrace == line.trace()) {
            return Optional.empty();
        }
        String reason = hint(line);
        return Optional.of("the replay differs from the original run"
                + (reason.isEmpty()
                        ? ": the code under test has changed, or it uses nondeterministic input "
                                + "such as the system clock or unseeded randomness"
                        : reason));
    }
}
