package io.clusterjar.search.query;

import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.engine.command.geo.Sphere;
import io.clusterjar.search.index.Document;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.query.Clause.Bound;
import io.clusterjar.search.query.Clause.Operator;
import io.clusterjar.search.schema.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Builds the matchers of a query tree. */
final class MatcherFactory {

    private final Index index;
    private final QueryOptions options;
    private final VectorSearch vectors;
    private final StepBudget budget;
    private final TermMatchers terms;

    MatcherFactory(Index index, QueryOptions options, VectorSearch vectors) {
        this.index = index;
        this.options = options;
        this.vectors = vectors;
        budget = options.budget();
        terms = new TermMatchers(index, budget);
    }

    boolean reachedExpansionLimit() {
        return terms.reachedExpansionLimit();
    }

    /** Returns the matcher of the documents that a vector clause found. */
    Matcher neighbors(VectorClause clause, VectorSearch.Neighbors neighbors, double weight) {
        long[] idsAndPlaces = new long[neighbors.ids().length];
        budget.spend((long) idsAndPlaces.length * PostingsMatcher.WORK_PER_LOOKUP);
        Arrays.setAll(idsAndPlaces, place -> (long) neighbors.ids()[place] << Integer.SIZE | place);
        Arrays.sort(idsAndPlaces);
        int[] ids = new int[idsAndPlaces.length];
        Arrays.setAll(ids, at -> (int) (idsAndPlaces[at] >>> Integer.SIZE));
        return new ListMatcher(
                ids,
                at -> new Hit.Value(weight, clause.distanceName(), neighbors.distances()[(int) idsAndPlaces[at]]),
                budget);
    }

    /** Returns the matcher of any node but KNN. */
    Matcher create(Node node) {
        double weight = node.weight;
        Clause clause = node.clause;
        if (clause instanceof Operator operator) {
            return operator(operator, node, weight);
        }
        if (clause instanceof Clause.Term term) {
            return terms.word(term.text(), node.fields, weight);
        }
        if (clause instanceof Clause.Pattern pattern) {
            return new UnionMatcher(terms.words(pattern, node.fields), weight, true, budget);
        }
        if (clause instanceof Clause.Fuzzy fuzzy) {
            return new UnionMatcher(terms.words(fuzzy, node.fields), weight, true, budget);
        }
        if (clause instanceof Clause.Tags tags) {
            List<Matcher> alternatives = new ArrayList<>();
            for (Node child : node.children) {
                alternatives.add(union(terms.tags(tags.field(), child), 1, true));
            }
            return union(alternatives, weight, false);
        }
        if (clause instanceof VectorDraft draft) {
            VectorClause range = draft.finish(node);
            return neighbors(range, vectors.within(range), weight);
        }
        return values(clause, new Hit.Value(weight, null, 0));
    }

    private Matcher operator(Operator operator, Node node, double weight) {
        List<Matcher> operands = new ArrayList<>();
        for (Node child : node.children) {
            operands.add(create(child));
        }
        return switch (operator) {
            case ALL -> all(weight);
            case NONE -> list(Stream.empty(), Hit.ABSENT);
            case OR -> union(operands, weight, false);
            case NOT, OPTIONAL -> new ComplementMatcher(operands.get(0), operator == Operator.OPTIONAL, weight, all(1));
            case PHRASE -> intersection(operands, weight, 0, true);
            case AND ->
                intersection(
                        operands,
                        weight,
                        node.slop == Node.NO_SLOP ? options.slop : node.slop,
                        node.isInOrder || options.isInOrder);
        };
    }

    private Matcher intersection(List<Matcher> operands, double weight, int slop, boolean isInOrder) {
        return operands.size() == 1 && weight == 1
                ? operands.get(0)
                : new IntersectionMatcher(operands, weight, slop, isInOrder, budget);
    }

    /** Leaves out operands that cannot match. As EXPLAINSCORE shows, a union of one operand is that operand. */
    private Matcher union(List<Matcher> operands, double weight, boolean stopsAtFirstHit) {
        List<Matcher> possible =
                operands.stream().filter(operand -> operand.bound() > 0).toList();
        return possible.size() == 1 && weight == 1
                ? possible.get(0)
                : new UnionMatcher(possible, weight, stopsAtFirstHit, budget);
    }

    private Matcher all(double weight) {
        Hit hit = new Hit.All(weight);
        return new PostingsMatcher<>(index.documents(), document -> hit, budget);
    }

    private Matcher values(Clause clause, Hit hit) {
        if (clause instanceof Clause.Range range) {
            return new RangeMatcher(source(range), index.documents().size(), hit, budget);
        }
        if (clause instanceof Clause.Radius radius) {
            return new RangeMatcher(source(radius), index.documents().size(), hit, budget);
        }
        if (clause instanceof Clause.Geometry shape) {
            return list(index.shapes(shape.field(), shape.relation(), shape.wellKnownText(), budget).stream(), hit);
        }
        if (clause instanceof Clause.Missing missing) {
            return new PostingsMatcher<>(index.missing(missing.field()), document -> hit, budget);
        }
        return list(((Clause.Keys) clause).keys().stream().map(index::document).filter(Objects::nonNull), hit);
    }

    private Matcher list(Stream<Document> documents, Hit hit) {
        return new ListMatcher(
                documents.mapToInt(Document::id).sorted().distinct().toArray(), at -> hit, budget);
    }

    private RangeMatcher.Source source(Clause.Range range) {
        Field field = range.field();
        Bound min = range.min();
        Bound max = range.max();
        return new RangeMatcher.Source(
                limit -> index.countRange(field, min.value(), min.isInclusive(), max.value(), max.isInclusive(), limit),
                () -> index.range(field, min.value(), min.isInclusive(), max.value(), max.isInclusive(), budget),
                document -> {
                    for (double value : numbers(document, field)) {
                        if ((min.isInclusive() ? value >= min.value() : value > min.value())
                                && (max.isInclusive() ? value <= max.value() : value < max.value())) {
                            return true;
                        }
                    }
                    return false;
                });
    }

    private RangeMatcher.Source source(Clause.Radius radius) {
        Field field = radius.field();
        Circle circle = radius.circle();
        return new RangeMatcher.Source(
                limit -> index.countNear(field, circle.latitude(), circle.meters(), limit),
                () -> index.withinRadius(field, circle.longitude(), circle.latitude(), circle.meters(), budget),
                document -> {
                    double[] places = numbers(document, field);
                    for (int i = 0; i < places.length; i += 2) {
                        double meters =
                                Sphere.distance(circle.longitude(), circle.latitude(), places[i], places[i + 1]);
                        if (meters <= circle.meters()) {
                            return true;
                        }
                    }
                    return false;
                });
    }

    private double[] numbers(Document document, Field field) {
        double[] numbers = document.numbers(field);
        budget.spend(numbers.length);
        return numbers;
    }
}
