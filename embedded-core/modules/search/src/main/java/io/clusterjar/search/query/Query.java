package io.clusterjar.search.query;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.index.Document;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Omission;
import io.clusterjar.search.index.Timeouts;
import io.clusterjar.search.query.Clause.Operator;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldMask;
import io.clusterjar.search.schema.FieldType;
import io.clusterjar.search.schema.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A parsed query of one request on one index. Every failure is a {@link CommandError} with Redis' text. */
public final class Query {

    /** A word or tag as the query spells it, with the text fields in which it must occur. */
    public record Word(String text, FieldMask fields) {}

    private final Index index;
    private final QueryOptions options;
    private final Node root;
    private final Scoring scoring;
    private final List<VectorClause> vectorClauses = new ArrayList<>();
    private final List<String> distanceNames = new ArrayList<>();
    private final List<Word> words = new ArrayList<>();
    private Map<Integer, Omission> uncertainHits = Map.of();
    private boolean reachedExpansionLimit;
    private boolean isPartial;
    private double scoreDivisor;

    private Query(Index index, QueryOptions options, Node root) {
        this.index = index;
        this.options = options;
        this.root = root;
        scoring = new Scoring(options, index.documents().size(), index.averageLength());
        collect(root);
        LanguageCheck.check(index, options, root);
    }

    /** Parses a query, adds the filters of its options and expands its words. */
    public static Query parse(Index index, String text, QueryOptions options) {
        Schema schema = index.schema();
        TokenReader tokens = new TokenReader(text, options.dialect(), options.parameters);
        Node root = new QueryParser(tokens, schema, options.keepsStopWords).parse();
        index.countDialect(options.dialect());
        if (!options.inFields.isEmpty()) {
            root.restrict(maskOf(schema, options.inFields));
        }
        root = withFilters(root, filters(schema, options));
        return new Query(index, options, options.isVerbatim ? root : new Expander(index, options).expand(root, null));
    }

    /** Returns the KNN clause, if the query has one. */
    public @Nullable VectorClause knn() {
        return root.clause instanceof VectorDraft draft && draft.isKnn() ? draft.finish(root) : null;
    }

    public boolean hasVectorClause() {
        return !vectorClauses.isEmpty();
    }

    /** Returns the names of the distances that the vector clauses yield. */
    public List<String> distanceNames() {
        return Collections.unmodifiableList(distanceNames);
    }

    /** Returns the plain words and tags in the order of the query, without expansions and patterns. */
    public List<Word> words() {
        return Collections.unmodifiableList(words);
    }

    /** Returns the warnings of {@link #runUntilTimeout}. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (isPartial) {
            warnings.add(Timeouts.ERROR);
        }
        if (reachedExpansionLimit) {
            warnings.add("Max prefix expansions limit was reached");
        }
        return warnings;
    }

    /** Returns true if a timeout ended {@link #runUntilTimeout}. */
    public boolean isPartial() {
        return isPartial;
    }

    /** Returns the score by which BM25STD.NORM has divided those of the matches, or 0 if it has not. */
    public double scoreDivisor() {
        return scoreDivisor;
    }

    /** Returns the text of FT.EXPLAIN. */
    public String explain() {
        return TreePrinter.print(root, index, options.budget());
    }

    /**
     * Returns the matches by ascending document number. If {@link QueryOptions#returnsOnTimeout}, a timeout ends them
     * early. The options then have a new budget, and the caller must report the {@link #warnings} or fail.
     *
     * @param isVisible excludes documents, which KNN then does not count as neighbours
     * @param hasMemoryFor returns true if the request may use a number of bytes
     */
    public List<Match> runUntilTimeout(
            VectorSearch vectors, ScoreUse scoreUse, Predicate<Document> isVisible, LongPredicate hasMemoryFor) {
        vectorClauses.forEach(vectors::check);
        MatcherFactory factory = new MatcherFactory(index, options, vectors, options.budget());

        MatchList matches = new MatchList(scoring, scoreUse != ScoreUse.NONE, distanceNames, hasMemoryFor);
        VectorClause knn = knn();
        Matcher matcher = null;
        try {
            Node filter = knn == null ? root : filterOf(knn);
            matcher = factory.create(filter);
            uncertainHits = new OmittedMatchCheck(index, options, vectors).run(filter, knn, isVisible);
            OmittedScoreCheck scores =
                    new OmittedScoreCheck(index.omissions(), filter, options.scorer, scoreUse, uncertainHits);
            if (knn == null) {
                forEachMatch(matcher, isVisible, (document, hit) -> {
                    scores.check(document, hit);
                    matches.add(document, hit, Hit.ABSENT);
                });
            } else {
                IntStream.Builder candidates = IntStream.builder();
                forEachMatch(matcher, isVisible, (document, _) -> candidates.add(document.id()));
                addNearest(vectors, knn, candidates.build().toArray(), scores, matches);
            }
        } catch (CommandError failure) {
            if (!options.returnsOnTimeout() || !options.budget().isExhausted()) {
                throw failure;
            }
            isPartial = true;
            options.renewBudget();
        }
        reachedExpansionLimit = factory.reachedExpansionLimit();
        scoreDivisor = options.dividesByBestScore() ? scoring.best() : 0;
        if (options.isProfiled) {
            options.profile = profile(
                    ProfiledMatcher.profileOf(matcher), knn, matches.toList().size());
        }
        return matches.toList();
    }

    /** Returns the evidence for the matches of {@link #runUntilTimeout}. */
    public Evidence evidence(VectorSearch vectors) {
        // The timeout has already covered this work, which repeats a part of the first evaluation.
        StepBudget budget = Timeouts.budget(0);
        VectorClause knn = knn();
        Matcher matcher = knn != null && !knn.isHybrid()
                ? new PostingsMatcher<>(index.documents(), _ -> new Hit.Value(1, null, 0), budget)
                : new MatcherFactory(index, options, vectors, budget).create(knn == null ? root : filterOf(knn));
        return new Evidence(matcher, scoring, uncertainHits);
    }

    private Node filterOf(VectorClause knn) {
        return knn.isHybrid() ? root.children.getFirst() : new Node(Operator.ALL);
    }

    private void addNearest(
            VectorSearch vectors, VectorClause knn, int[] candidates, OmittedScoreCheck scores, MatchList matches) {
        VectorSearch.Neighbors nearest = vectors.nearest(knn, candidates);
        // A matcher runs once. A second one supplies the hits of the few documents that remain.
        MatcherFactory factory = new MatcherFactory(index, options, vectors, options.budget());
        Matcher again = factory.create(filterOf(knn));
        forEachMatch(factory.neighbors(knn, nearest, 1), _ -> true, (document, distance) -> {
            Hit hit = knn.isHybrid() ? Objects.requireNonNull(again.match(document)) : distance;
            scores.check(document, hit);
            matches.add(document, hit, distance);
        });
    }

    private static IteratorProfile profile(IteratorProfile matcher, @Nullable VectorClause knn, int matches) {
        if (knn == null) {
            return matcher;
        }
        return new IteratorProfile(
                "VECTOR",
                Map.of("Vector search mode", knn.isHybrid() ? "HYBRID_ADHOC_BF" : "STANDARD_KNN"),
                matches,
                IteratorProfile.NO_SIZE,
                knn.isHybrid() ? List.of(matcher) : List.of());
    }

    private void forEachMatch(Matcher matcher, Predicate<Document> isVisible, BiConsumer<Document, Hit> action) {
        for (int id = matcher.nextCandidate(0); id != Matcher.END; id = matcher.nextCandidate(id + 1)) {
            Document document = Objects.requireNonNull(index.document(id));
            Hit hit = matcher.match(document);
            if (hit != null && isVisible.test(document)) {
                action.accept(document, hit);
            }
        }
    }

    private void collect(Node node) {
        if (node.clause instanceof Clause.Term term && !term.isExpansion()) {
            words.add(new Word(term.text(), node.fields));
        }
        if (node.clause instanceof VectorDraft draft) {
            if (vectorClauses.size() == QueryLimits.MAX_VECTOR_CLAUSES) {
                throw new CommandError("Query has more than " + QueryLimits.MAX_VECTOR_CLAUSES + " vector clauses");
            }
            VectorClause clause = draft.finish(node);
            vectorClauses.add(clause);
            if (clause.distanceName() != null) {
                addDistanceName(clause.distanceName());
            }
        }
        for (Node child : node.children) {
            collect(child);
        }
    }

    private void addDistanceName(String name) {
        if (index.schema().field(name) != null) {
            throw new SearchError(ErrorCode.INDEX_EXISTS, "Property `" + name + "` already exists in schema");
        }
        if (distanceNames.contains(name)) {
            throw new SearchError(ErrorCode.FIELD_DUP, "Property `" + name + "` specified more than once");
        }
        distanceNames.add(name);
    }

    private static FieldMask maskOf(Schema schema, List<String> names) {
        FieldMask mask = FieldMask.NONE;
        for (String name : names) {
            Field field = schema.field(name);
            mask = field == null ? mask : mask.or(field.mask());
        }
        return mask;
    }

    private static List<Node> filters(Schema schema, QueryOptions options) {
        List<Node> filters = new ArrayList<>();
        if (options.inKeys != null) {
            filters.add(new Node(new Clause.Keys(options.inKeys)));
        }
        for (QueryOptions.RangeFilter filter : options.rangeFilters) {
            Field field = filterField(schema, filter.field(), FieldType.NUMERIC, options);
            filters.add(new Node(field == null ? Operator.NONE : new Clause.Range(field, filter.min(), filter.max())));
        }
        for (QueryOptions.RadiusFilter filter : options.radiusFilters) {
            Field field = filterField(schema, filter.field(), FieldType.GEO, options);
            filters.add(new Node(field == null ? Operator.NONE : new Clause.Radius(field, filter.circle())));
        }
        return filters;
    }

    private static @Nullable Field filterField(Schema schema, String name, FieldType type, QueryOptions options) {
        Field field = schema.field(name);
        if (field != null && field.type() == type) {
            return field;
        }
        if (options.dialect() == 1) {
            return null;
        }
        throw field == null
                ? new SearchError(ErrorCode.SYNTAX, "Unknown Field '" + name + "'")
                : new CommandError("Field '" + name + "' is not a " + type + " field");
    }

    /** Intersects the query with filters. They narrow the candidates of KNN, not its result. */
    private static Node withFilters(Node query, List<Node> filters) {
        if (filters.isEmpty()) {
            return query;
        }
        Node all = new Node(Operator.AND);
        all.children.addAll(filters);
        if (query.clause instanceof VectorDraft draft && draft.isKnn()) {
            all.children.addAll(query.children);
            query.children.clear();
            query.children.add(all);
            return query;
        }
        all.children.add(query);
        return all;
    }
}
