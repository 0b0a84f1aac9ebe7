package io.clusterjar.search.query;

import io.clusterjar.search.index.Document;
import io.clusterjar.search.index.Omission;
import io.clusterjar.search.index.Omissions;
import io.clusterjar.search.index.Postings;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Fails a query if an {@link Omission} could change the scores that the request needs. Omitted words and tags affect
 * other documents too, through the average length and the number of documents that hold a term.
 *
 * <p>A request needs the scores if it returns them, or if they could change its order, which a cluster always assumes.
 */
final class OmittedScoreCheck {
    private record Scored(Document document, Hit hit) {}

    private final Omissions omissions;
    private final Scorer scorer;
    private final ScoreUse use;
    private final Map<Integer, Omission> uncertainHits;

    /** The omissions that could change the statistics. */
    private Postings<Omission> inStatistics;

    private @Nullable Scored first;

    /** Takes the result of {@link OmittedMatchCheck#run}. */
    OmittedScoreCheck(
            Omissions omissions, Node root, Scorer scorer, ScoreUse use, Map<Integer, Omission> uncertainHits) {
        this.omissions = omissions;
        this.scorer = scorer;
        this.uncertainHits = uncertainHits;
        this.use = omissions.documents().isEmpty() || scorer == Scorer.DOCSCORE || scorer == Scorer.HAMMING
                ? ScoreUse.NONE
                : use;
        inStatistics = omissions.text().isEmpty() ? omissions.undecided() : omissions.text();
        if (this.use != ScoreUse.NONE) {
            findOmittedTags(root);
        }
    }

    private void findOmittedTags(Node node) {
        if (inStatistics.isEmpty() && node.clause instanceof Clause.Tags tags) {
            inStatistics = omissions.of(tags.field());
        }
        node.children.forEach(this::findOmittedTags);
    }

    /** Checks the next match. */
    void check(Document document, Hit hit) {
        if (use == ScoreUse.NONE) {
            return;
        }
        Scored match = new Scored(document, hit);
        if (use == ScoreUse.VALUES) {
            requireOwnInputs(match);
            requireStatistics(hit);
        } else if (first == null) {
            first = match;
        } else {
            requireOwnInputs(first);
            requireOwnInputs(match);
            // Matches with alike hits and equal document scores have the same order under all statistics.
            if (first.document().score() != document.score() || !areAlike(first.hit(), hit)) {
                requireStatistics(first.hit());
                requireStatistics(hit);
            }
        }
    }

    private void requireOwnInputs(Scored match) {
        Omission omission = uncertainHits.get(match.document().id());
        if (omission == null && canScore(match.hit())) {
            omission = omissions.text().find(match.document().id());
        }
        if (omission != null) {
            throw omission.error();
        }
    }

    private void requireStatistics(Hit hit) {
        if (scorer != Scorer.DISMAX && canScore(hit)) {
            Omissions.requireNone(inStatistics);
        }
    }

    private boolean canScore(Hit hit) {
        if (hit instanceof Hit.Group group) {
            return group.weight() != 0 && group.children().stream().anyMatch(this::canScore);
        }
        return hit.weight() != 0 && !(hit instanceof Hit.Value && scorer.isStandardBm25());
    }

    private static boolean areAlike(Hit a, Hit b) {
        if (a.weight() != b.weight()) {
            return false;
        }
        if (a instanceof Hit.Group left && b instanceof Hit.Group right) {
            List<Hit> ours = left.children();
            List<Hit> theirs = right.children();
            return ours.size() == theirs.size()
                    && IntStream.range(0, ours.size()).allMatch(i -> areAlike(ours.get(i), theirs.get(i)));
        }
        if (a instanceof Hit.Term left && b instanceof Hit.Term right) {
            return left.text().equals(right.text())
                    && left.isTag() == right.isTag()
                    && left.frequency() == right.frequency()
                    && left.documentCount() == right.documentCount();
        }
        return a.getClass() == b.getClass();
    }
}
