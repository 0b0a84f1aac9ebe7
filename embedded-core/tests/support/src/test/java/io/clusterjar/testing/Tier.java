package io.clusterjar.testing;

import java.util.List;

/** Lets a test leave its further seeds and variants to the later tiers of CONTRIBUTING.md. */
public final class Tier {
    /** Surefire's {@code excludedGroups} from the root POM, which an IDE can pass too. Without it, all repetitions run. */
    private static final String EXCLUDED_TAGS = "clusterjar.test.excludedTags";

    private Tier() {}

    /** Returns true if this run leaves out the tests that are tagged {@code slow}. */
    public static boolean isQuick() {
        return select(true, false, false);
    }

    /** Returns true if this run includes the tests that are tagged {@code long}. */
    public static boolean isLong() {
        return select(false, false, true);
    }

    /** Returns {@code quick} in a quick run, and otherwise {@code all}, which must include its cases. */
    public static <T> T select(T quick, T all) {
        return select(quick, all, all);
    }

    /** Returns the value for the tier of this run. Each value must include the cases of the one before it. */
    public static <T> T select(T quick, T slow, T all) {
        return selectFor(System.getProperty(EXCLUDED_TAGS, ""), quick, slow, all);
    }

    static <T> T selectFor(String excludedTags, T quick, T slow, T all) {
        List<String> tags = List.of(excludedTags.split(",", -1));
        if (tags.contains("slow")) {
            return quick;
        }
        return tags.contains("long") ? slow : all;
    }
}
