package io.clusterjar.search.query;

import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.engine.command.geo.Sphere;
import io.clusterjar.search.index.Document;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Shape;
import io.clusterjar.search.query.Clause.Bound;
import io.clusterjar.search.query.Clause.Operator;
import io.clusterjar.search.schema.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the matchers of a query tree. */
final class MatcherFactory {

    private static final String QUERY_TYPE = "Query type";

    private final Index index;
    private final QueryOptions options;
    private final VectorSearch vectors;
    private final StepBudget budget;
    private final TermMatchers terms;
    private final ListAllowance lists;

    MatcherFactory(Index index, QueryOptions options, VectorSearch vectors, StepBudget budget) {
        this.index = index;
        this.options = options;
        this.vectors = vectors;
        this.budget = budget;
        lists = new ListAllowance(index.documents(), budget);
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
        Hit hit = new Hit.Value(weight, null, 0);
        return switch (node.clause) {
            case Operator operator -> operator(operator, node, weight);
            case Clause.Term term -> term("TEXT", term.text(), terms.word(term.text(), node.fields, weight));
            case Clause.Pattern pattern ->
                expansion(pattern.form() + " - " + pattern.text(), terms.words(pattern, node.fields), weight);
            case Clause.Fuzzy fuzzy -> expansion("FUZZY - " + fuzzy.text(), terms.words(fuzzy, node.fields), weight);
            case Clause.Tags(Field field) -> {
                List<Matcher> alternatives = new ArrayList<>();
                for (Node child : node.children) {
                    alternatives.add(tag(field, child));
                }
                yield union("TAG", alternatives, options.scoresTags ? weight : 0);
            }
            case Clause.Range range -> leaf("NUMERIC", range(source(range), hit));
            case Clause.Radius radius -> leaf("GEO", range(source(radius), hit));
            case Clause.Geometry shape -> leaf("ID-LIST", shapes(shape, hit));
            case Clause.Missing(Field field) ->
                leaf("MISSING", new PostingsMatcher<>(index.missing(field), _ -> hit, budget));
            case Clause.Keys(List<String> keys) ->
                leaf("ID-LIST", list(keys.stream().map(index::document).filter(Objects::nonNull), hit));
            case VectorDraft draft -> leaf("METRIC - VECTOR DISTANCE", vectorRange(draft.finish(node), weight));
        };
    }

    private Matcher leaf(String type, Matcher matcher) {
        return profiled(type, matcher, List.of());
    }

    private Matcher profiled(String type, Matcher matcher, List<Matcher> operands) {
        return profiled(type, Map.of(), matcher, operands);
    }

    private Matcher profiled(String type, Map<String, String> details, Matcher matcher, List<Matcher> operands) {
        return options.isProfiled ? new ProfiledMatcher(matcher, type, details, operands) : matcher;
    }

    private Matcher term(String type, String text, Matcher matcher) {
        return profiled(type, Map.of(ProfiledMatcher.TERM, text), matcher, List.of());
    }

    private Matcher tag(Field field, Node alternative) {
        List<Matcher> tags = terms.tags(field, alternative);
        if (alternative.clause instanceof Clause.Pattern pattern) {
            Matcher any = tags.size() == 1 ? tags.getFirst() : new UnionMatcher(tags, 1, true, budget);
            return summarized(pattern.form() + " - " + pattern.text(), any, tags.size());
        }
        return tags.isEmpty() ? list(Stream.empty(), Hit.ABSENT) : term("TAG", wordsOf(alternative), tags.getFirst());
    }

    private static String wordsOf(Node tag) {
        return tag.clause instanceof Clause.Term term
                ? term.text()
                : tag.children.stream().map(MatcherFactory::wordsOf).collect(Collectors.joining(" "));
    }

    private Matcher expansion(String description, List<Matcher> words, double weight) {
        return summarized(description, new UnionMatcher(words, weight, true, budget), words.size());
    }

    /** A profile counts the terms of a pattern instead of listing them, as that of Redis does with LIMITED. */
    private Matcher summarized(String description, Matcher union, int termCount) {
        Map<String, String> details = new LinkedHashMap<>();
        details.put(QUERY_TYPE, description);
        details.put("Child iterators", "The number of iterators in the union is " + termCount);
        return profiled("UNION", details, union, List.of());
    }

    private Matcher operator(Operator operator, Node node, double weight) {
        List<Matcher> operands = new ArrayList<>();
        for (Node child : node.children) {
            operands.add(create(child));
        }
        return switch (operator) {
            case ALL -> profiled("WILDCARD", all(weight), operands);
            case NONE -> list(Stream.empty(), Hit.ABSENT);
            case OR -> union("UNION", operands, weight);
            case NOT, OPTIONAL ->
                profiled(
                        operator.name(),
                        new ComplementMatcher(operands.getFirst(), operator == Operator.OPTIONAL, weight, all(1)),
                        operands);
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
                ? operands.getFirst()
                : profiled("INTERSECT", new IntersectionMatcher(operands, weight, slop, isInOrder, budget), operands);
    }

    /** Leaves out operands that cannot match. As EXPLAINSCORE shows, a union of one operand is that operand. */
    private Matcher union(String queryType, List<Matcher> operands, double weight) {
        List<Matcher> possible =
                operands.stream().filter(operand -> operand.bound() > 0).toList();
        return possible.size() == 1 && weight == 1
                ? possible.getFirst()
                : profiled(
                        "UNION",
                        Map.of(QUERY_TYPE, queryType),
                        new UnionMatcher(possible, weight, false, budget),
                        possible);
    }

    private Matcher all(double weight) {
        Hit hit = new Hit.All(weight);
        return new PostingsMatcher<>(index.documents(), _ -> hit, budget);
    }

    private Matcher range(RangeMatcher.Source source, Hit hit) {
        return new RangeMatcher(source, index.documents().size(), hit, lists, budget);
    }

    private Matcher shapes(Clause.Geometry shape, Hit hit) {
        Field field = shape.field();
        Shape other = Shape.parse(shape.wellKnownText(), field);
        return lists.keepOrScan(
                list(index.shapes(field, shape.relation(), other, budget).stream(), hit),
                Integer.BYTES,
                document -> index.hasShape(document, field, shape.relation(), other, budget) ? hit : null);
    }

    private Matcher vectorRange(VectorClause range, double weight) {
        IntToDoubleFunction distances = index.vectors(range.field()).distancesWithin(range.blob(), range.radius());
        return lists.keepOrScan(
                neighbors(range, vectors.within(range), weight), ListAllowance.NEIGHBOR_BYTES, document -> {
                    double distance = distances.applyAsDouble(document.id());
                    return Double.isNaN(distance) ? null : new Hit.Value(weight, range.distanceName(), distance);
                });
    }

    private Matcher list(Stream<Document> documents, Hit hit) {
        return new ListMatcher(
                documents.mapToInt(Document::id).sorted().distinct().toArray(), _ -> hit, budget);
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
