package io.clusterjar.search.query;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.index.Document;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/** Collects and scores the matches of one query, and fails the request if they outgrow the available memory. */
final class MatchList {

    private static final int STEP_BYTES = 1024 * 1024;
    private static final int OBJECT_BYTES = 48;

    private final List<Match> matches = new ArrayList<>();
    private final Scoring scoring;
    private final boolean isScored;
    private final LongPredicate hasMemoryFor;
    private long usedBytes;
    private long grantedBytes = STEP_BYTES;

    MatchList(Scoring scoring, boolean isScored, LongPredicate hasMemoryFor) {
        this.scoring = scoring;
        this.isScored = isScored;
        this.hasMemoryFor = hasMemoryFor;
    }

    void add(Document document, Hit hit, Hit knn) {
        usedBytes += OBJECT_BYTES + bytesOf(hit);
        if (usedBytes > grantedBytes) {
            grantedBytes = usedBytes + STEP_BYTES;
            if (!hasMemoryFor.test(grantedBytes)) {
                throw CommandError.outOfMemory();
            }
        }
        matches.add(new Match(document, hit, knn, scoring, isScored));
    }

    List<Match> toList() {
        return matches;
    }

    private static long bytesOf(Hit hit) {
        long bytes = OBJECT_BYTES;
        if (hit instanceof Hit.Group group) {
            bytes += OBJECT_BYTES; // The list of children.
            for (Hit child : group.children()) {
                bytes += bytesOf(child);
            }
        }
        return bytes;
    }
}
