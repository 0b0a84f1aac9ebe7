package io.clusterjar.testing;

import java.util.List;

/** Lets a quick test leave its further seeds and variants to the runs that include the slow tests. */
public final class Tier {
    /** The root POM passes Surefire's {@code excludedGroups}. Without it, as in an IDE, every repetition runs. */
    private static final String EXCLUDED_TAGS = "clusterjar.test.excludedTags";

    private Tier() {}

    /** Returns true if this run leaves out the tests that are tagged {@code slow}. */
    public static boolean isQuick() {
        return isQuick(System.getProperty(EXCLUDED_TAGS, ""));
    }

    static boolean isQuick(String excludedTags) {
        return List.of(excludedTags.split(",", -1)).contains("slow");
    }

    /** Returns {@code quick} in a quick run, and otherwise {@code all}, which must include its cases. */
    public static <T> T select(T quick, T all) {
        return isQuick() ? quick : all;
    }
}
