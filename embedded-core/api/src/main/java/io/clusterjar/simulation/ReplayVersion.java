package io.clusterjar.simulation;

import java.util.Optional;

/** Compares the clusterjar version in a replay line with the running one, to explain a replay that differs. */
final class ReplayVersion {
    private static final String UNRELEASED = "unreleased";

    private ReplayVersion() {}

    /** Returns the running version, or {@code unreleased} if the classes are not in a jar. */
    static String current() {
        String version = ReplayLine.class.getPackage().getImplementationVersion();
        return version == null ? UNRELEASED : version;
    }

    /** Returns a message suffix if another version printed the line, otherwise an empty string. */
    static String hint(ReplayLine line) {
        return line.by().equals(current()) ? "" : "; " + otherVersion(line.by(), current());
    }

    /** Returns an explanation if the replay differs from the recorded run. */
    static Optional<String> describeDivergence(ReplayLine line, long replayTrace, boolean passed) {
        if (replayTrace == line.trace()) {
            return Optional.empty();
        }
        String difference = "the replay differs from the original run: " + cause(line.by(), current());
        return Optional.of(passed ? difference + ".\n" + advice(line.seed()) : difference);
    }

    /** Returns the possible causes of a difference. Only the version of a release identifies a build. */
    static String cause(String printedBy, String running) {
        if (!printedBy.equals(running)) {
            return otherVersion(printedBy, running);
        }
        if (running.equals(UNRELEASED) || running.endsWith("-SNAPSHOT")) {
            return "the cause is unknown, because another build of clusterjar " + running
                    + " may have printed the line";
        }
        return "the test or the code under test has changed, or it uses nondeterministic input such as the system"
                + " clock or unseeded randomness";
    }

    private static String otherVersion(String printedBy, String running) {
        return "clusterjar " + printedBy + " printed the line, and this is " + running
                + ", which may run the same seed differently";
    }

    private static String advice(long seed) {
        return "This pass does not prove that the bug is fixed. Search again without the replay line: run seed " + seed
                + ", the other seeds of the search that found it, and as many new ones.";
    }
}
