package io.clusterjar.search.aggregate;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.expression.Expression;
import io.clusterjar.search.index.Document;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Timeouts;
import io.clusterjar.search.query.Evidence;
import io.clusterjar.search.query.Match;
import io.clusterjar.search.query.Query;
import io.clusterjar.search.query.ScoreUse;
import io.clusterjar.search.query.VectorClause;
import io.clusterjar.search.result.FieldLoader;
import io.clusterjar.search.result.VectorQueries;
import io.clusterjar.search.schema.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Runs the query of an aggregation on this node, and copies what the pipeline needs from each matching document. */
final class ShardStep {
    private final Call call;
    private final AggregateRequest request;
    private final Index index;
    private final Query query;
    private final Plan plan;
    private final FieldLoader loader;
    private final Work work;

    ShardStep(Call call, AggregateRequest request, Index index) {
        this.call = call;
        this.request = request;
        this.index = index;
        query = Query.parse(index, request.query(), request.options());
        plan = new Plan(request, index.schema(), query.distanceNames());
        loader = new FieldLoader(call, index, request.options().dialect());
        // A cursor loads the rows of all its reads at once, so the timeout of one read must not limit that.
        work = new Work(
                call,
                request.withCursor() ? Timeouts.budget(0) : request.options().budget());
    }

    /** Returns the rows. If the configuration allows it, a timeout ends them with a warning instead of an error. */
    ShardRows run(Predicate<byte[]> keyFilter) {
        Set<String> columns = new LinkedHashSet<>(plan.columns());
        List<ShardRows.Document> rows = new ArrayList<>();
        Set<String> warnings = new LinkedHashSet<>();
        try {
            addRows(keyFilter, columns, rows);
        } catch (CommandError failure) {
            if (!request.options().returnsOnTimeout() || !work.isAborted()) {
                throw failure;
            }
            warnings.add(Timeouts.ERROR);
        }
        warnings.addAll(query.warnings());
        VectorClause knn = query.knn();
        return new ShardRows(
                List.copyOf(columns), knn == null ? -1 : knn.k(), rows, List.copyOf(warnings), query.scoreDivisor());
    }

    private void addRows(Predicate<byte[]> keyFilter, Set<String> columns, List<ShardRows.Document> rows) {
        VectorClause knn = query.knn();
        Predicate<Document> isVisible = document -> keyFilter.test(Bytes.latin1(document.key()));
        List<Match> matches = query.runUntilTimeout(
                new VectorQueries(index),
                request.addsScores() ? ScoreUse.VALUES : ScoreUse.NONE,
                isVisible,
                call::hasMemoryFor);
        if (query.isPartial() && !request.withCursor()) {
            work.renew(call, request.options().budget());
        }
        Evidence evidence = plan.readsTerms() && !matches.isEmpty() ? query.evidence(new VectorQueries(index)) : null;
        long needed = knn == null && !request.countsAll() ? rowsToRead() : Long.MAX_VALUE;
        for (Match match : matches.subList(0, (int) Math.min(needed, matches.size()))) {
            Map<String, Datum> fields = fields(match);
            if (plan.loadsAll() && !plan.isGrouped()) {
                columns.addAll(fields.keySet());
            }
            List<String> terms = evidence == null ? List.of() : terms(evidence, match);
            double distance = knn == null ? 0 : match.distances().getOrDefault(knn.distanceName(), 0.0);
            rows.add(new ShardRows.Document(fields, terms, distance));
        }
    }

    /** Returns how many rows the pipeline reads at most. Only a LIMIT before any filter, sort or group bounds that. */
    private long rowsToRead() {
        for (Step step : request.steps()) {
            switch (step) {
                case Step.Arrange page
                when !page.sorted() && page.count() > 0 -> {
                    return page.offset() + page.count();
                }
                case Step.Arrange _, Step.Filter _, Step.Group _ -> {
                    return Long.MAX_VALUE;
                }
                case Step.Load _, Step.LoadAll _, Step.Apply _ -> {}
            }
        }
        return Long.MAX_VALUE;
    }

    private Map<String, Datum> fields(Match match) {
        work.allocate(Work.ROW_BYTES);
        Document document = match.document();
        Map<String, Datum> fields = new LinkedHashMap<>();
        for (String name : query.distanceNames()) {
            put(fields, name, distance(match, name));
        }
        if (request.addsScores()) {
            put(fields, Plan.SCORE, Datum.of(match.score()));
        }
        for (Field field : plan.sortables()) {
            put(fields, field.name(), loader.sortable(document, field));
        }
        plan.loads().forEach((name, path) -> put(fields, name, load(match, path)));
        if (plan.loadsAll()) {
            loader.loadAll(document).forEach((name, value) -> put(fields, name, value));
        }
        return fields;
    }

    private List<String> terms(Evidence evidence, Match match) {
        List<String> terms = evidence.terms(match).stream()
                .limit(Expression.MAX_MATCHED_TERMS)
                .toList();
        work.allocate((long) Long.BYTES * terms.size());
        return terms;
    }

    private @Nullable Datum load(Match match, String path) {
        Datum distance = distance(match, path);
        return distance != null ? distance : loader.load(match.document(), path);
    }

    private static @Nullable Datum distance(Match match, String name) {
        Double distance = match.distances().get(name);
        return distance == null ? null : Datum.of(distance);
    }

    private void put(Map<String, Datum> fields, String name, @Nullable Datum value) {
        work.operate();
        if (value != null) {
            work.allocate(value.sizeBytes());
            fields.putIfAbsent(name, value);
        }
    }
}
