package io.clusterjar.search.query;

import io.clusterjar.search.index.Document;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A document that matches a query. */
public final class Match {

    private final Document document;
    private final Hit hit;
    private final Scoring scoring;
    private final double score;
    private final Hit knn;

    /** Takes the hit of the KNN clause apart from the others, because it has no part in the score. */
    Match(Document document, Hit hit, Hit knn, Scoring scoring, boolean isScored) {
        this.document = document;
        this.hit = hit;
        this.knn = knn;
        this.scoring = scoring;
        score = isScored ? scoring.score(document, hit, null) : 0;
    }

    public Document document() {
        return document;
    }

    /** Returns the score, or 0 if the query ran without scoring. */
    public double score() {
        return scoring.scaled(score);
    }

    /** Returns the distances that the matching vector clauses yield, by name. */
    public Map<String, Double> distances() {
        Map<String, Double> distances = new LinkedHashMap<>();
        Consumer<Hit> collector = leaf -> {
            if (leaf instanceof Hit.Value value && value.distanceName() != null) {
                distances.put(value.distanceName(), value.distance());
            }
        };
        collector.accept(knn);
        forEachLeaf(hit, collector);
        return distances;
    }

    /** Returns the terms of the index that matched. Stems, sounds and synonym groups have their prefix. */
    public Set<String> terms() {
        Set<String> terms = new LinkedHashSet<>();
        forEachLeaf(hit, leaf -> {
            if (leaf instanceof Hit.Term term && !term.isTag()) {
                terms.add(term.text());
            }
        });
        return terms;
    }

    /** Returns the calculation of the score. */
    public Explanation explanation() {
        return scoring.explain(document, hit);
    }

    private static void forEachLeaf(Hit hit, Consumer<Hit> action) {
        if (hit instanceof Hit.Group group) {
            for (Hit child : group.children()) {
                forEachLeaf(child, action);
            }
        } else {
            action.accept(hit);
        }
    }
}
