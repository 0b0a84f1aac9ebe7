package io.clusterjar.engine.persistence.rdb;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Counts the records of an RDB that are not loaded, so that a file causes only one warning for each kind. */
final class SkippedRecords {
    /** A file can name any number of modules. */
    private static final int MAX_KINDS = 16;

    private record Tally(long firstOffset, long count) {}

    private final Map<String, Tally> tallies = new LinkedHashMap<>();

    void add(String kind, long offset) {
        boolean fits = tallies.size() < MAX_KINDS || tallies.containsKey(kind);
        tallies.merge(
                fits ? kind : "other data",
                new Tally(offset, 1),
                (first, _) -> new Tally(first.firstOffset(), first.count() + 1));
    }

    void report(Consumer<String> warnings) {
        tallies.forEach((kind, tally) -> warnings.accept("Skipped " + kind + " at byte " + tally.firstOffset()
                + " of the RDB" + (tally.count() > 1 ? ", and " + (tally.count() - 1) + " more" : "")));
    }
}
