package io.clusterjar.testing;

import java.util.List;

/** Lets a quick test leave its further seeds and variants to the runs that include the slow tests. */
public final class Tier {
    /** Surefire's {@code excludedGroups} from the root POM, which an IDE can pass too. Without it, all repetitions run. */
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
