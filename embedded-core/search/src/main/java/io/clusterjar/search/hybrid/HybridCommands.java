package io.clusterjar.search.hybrid;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.search.aggregate.AggregateCommands;
import io.clusterjar.search.aggregate.AggregateRequest;
import io.clusterjar.search.aggregate.Batch;
import io.clusterjar.search.aggregate.ShardRows;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Indexes;
import io.clusterjar.search.result.FieldLoader;
import io.clusterjar.search.result.Hit;
import io.clusterjar.search.result.SearchCommands;
import io.clusterjar.search.result.ShardHits;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldType;
import io.clusterjar.search.vector.Metric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** {@code FT.HYBRID}. Each shard ranks its documents twice and loads them; the final step fuses the global rankings. */
public final class HybridCommands implements CommandGroup {
    /** A shard's two rankings, and the loaded fields of the documents in either. */
    public record ShardRankings(ShardHits text, ShardHits vector, ShardRows rows) {}

    private enum Command implements CommandDefinition {
        FT_HYBRID
    }

    /** A document's scores. A ranking that does not contain the document leaves its score null. */
    private static final class Scores {
        double fused;

        @Nullable
        Double text;

        @Nullable
        Double vector;
    }

    private final Indexes indexes;
    private final SearchCommands searches;
    private final AggregateCommands aggregations;

    public HybridCommands(Indexes indexes, SearchCommands searches, AggregateCommands aggregations) {
        this.indexes = indexes;
        this.searches = searches;
        this.aggregations = aggregations;
    }

    @Override
    public CommandDefinition[] definitions() {
        return Command.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        HybridRequest request = parse(call);
        return finish(call, request, List.of(shard(call, request, key -> true)));
    }

    /** Parses the arguments, and checks the vector field and the client's access to the index. */
    public HybridRequest parse(Call call) {
        if (call.args().count() < 3) {
            throw CommandError.wrongArity("FT.HYBRID");
        }
        HybridRequest request = new HybridRequest(call.args());
        metric(call, request);
        return request;
    }

    /** Ranks and loads this node's documents whose keys pass the filter. */
    public ShardRankings shard(Call call, HybridRequest request, Predicate<byte[]> keyFilter) {
        ShardHits text = searches.shard(call, searches.parseWithAnyScorer(request.textSearch()), keyFilter);
        ShardHits vector = searches.shard(call, searches.parse(request.vectorSearch()), keyFilter);
        Set<String> keys = new HashSet<>();
        text.hits().forEach(hit -> keys.add(hit.key()));
        vector.hits().forEach(hit -> keys.add(hit.key()));
        ShardRows rows = aggregations.shard(call, aggregation(request), key -> keys.contains(Bytes.text(key)));
        return new ShardRankings(text, vector, rows);
    }

    /** Fuses the rankings of all shards, runs the aggregation and replies. */
    public CallOutcome finish(Call call, HybridRequest request, List<ShardRankings> shards) {
        Map<String, Scores> scores = fuse(request, metric(call, request), shards);
        Map<String, Map<String, Datum>> loaded = new HashMap<>();
        List<String> columns = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (ShardRankings shard : shards) {
            for (ShardRows.Document row : shard.rows().rows()) {
                loaded.put(
                        Objects.requireNonNull(row.fields().get(FieldLoader.KEY))
                                .text(),
                        row.fields());
            }
            columns.addAll(shard.rows().columns());
            warnings.addAll(shard.text().warnings());
            warnings.addAll(shard.vector().warnings());
        }
        List<ShardRows.Document> rows = scores.entrySet().stream()
                .sorted(Comparator.comparingDouble(entry -> -entry.getValue().fused))
                .map(entry -> row(request, loaded.getOrDefault(entry.getKey(), Map.of()), entry.getValue()))
                .toList();
        Batch batch =
                aggregations.evaluate(call, aggregation(request), List.of(new ShardRows(columns, -1, rows, warnings)));
        return write(call.reply(), batch);
    }

    private AggregateRequest aggregation(HybridRequest request) {
        return AggregateRequest.parse(request.aggregation(), 2, indexes.config());
    }

    private Metric metric(Call call, HybridRequest request) {
        Index index = indexes.requireForQuery(call, request.indexName);
        Field field = index.schema().field(request.vector.field);
        if (field == null || field.type() != FieldType.VECTOR) {
            throw new CommandError("Expected a VECTOR field `" + request.vector.field + "`");
        }
        return index.vectors(field).options().metric();
    }

    private static Map<String, Scores> fuse(HybridRequest request, Metric metric, List<ShardRankings> shards) {
        Fusion fusion = request.fusion;
        Map<String, Scores> byKey = new LinkedHashMap<>();
        int rank = 0;
        for (Hit hit : best(shards, ShardRankings::text, hit -> -hit.score(), fusion.window)) {
            Scores scores = byKey.computeIfAbsent(hit.key(), key -> new Scores());
            scores.text = hit.score();
            scores.fused += fusion.ofText(++rank, hit.score());
        }
        rank = 0;
        long limit = Math.min(fusion.window, request.vector.nearest);
        for (Hit hit : best(shards, ShardRankings::vector, HybridCommands::distance, limit)) {
            double similarity = metric == Metric.L2 ? 1 / (1 + distance(hit)) : 1 - distance(hit) / 2;
            Scores scores = byKey.computeIfAbsent(hit.key(), key -> new Scores());
            scores.vector = similarity;
            scores.fused += fusion.ofVector(++rank, similarity);
        }
        return byKey;
    }

    private static List<Hit> best(
            List<ShardRankings> shards,
            Function<ShardRankings, ShardHits> ranking,
            ToDoubleFunction<Hit> order,
            long limit) {
        return shards.stream()
                .flatMap(shard -> ranking.apply(shard).hits().stream())
                .sorted(Comparator.comparingDouble(order)
                        .thenComparingInt(Hit::documentId)
                        .thenComparing(Hit::key))
                .limit(limit)
                .toList();
    }

    private static double distance(Hit hit) {
        return hit.sortKey() instanceof Datum.Num number ? number.value() : Double.NaN;
    }

    private static ShardRows.Document row(HybridRequest request, Map<String, Datum> loaded, Scores scores) {
        Map<String, Datum> fields = new LinkedHashMap<>(loaded);
        if (!request.yields(FieldLoader.KEY)) {
            fields.remove(FieldLoader.KEY);
        }
        put(fields, HybridRequest.SCORE, request.yields(HybridRequest.SCORE) ? scores.fused : null);
        put(fields, request.textScoreName, scores.text);
        put(fields, request.vector.scoreName, scores.vector);
        put(fields, request.fusion.scoreName, scores.fused);
        return new ShardRows.Document(fields, List.of(), 0);
    }

    private static void put(Map<String, Datum> fields, @Nullable String name, @Nullable Double score) {
        if (name != null) {
            fields.compute(name, (key, loaded) -> score == null ? null : Datum.of(score.doubleValue()));
        }
    }

    private static CallOutcome write(Reply reply, Batch batch) {
        reply.map(4);
        reply.status("total_results");
        reply.integer(batch.count());
        reply.status("results");
        batch.writeRows(reply);
        reply.status("warnings");
        reply.array(batch.warnings().size());
        batch.warnings().forEach(reply::status);
        reply.status("execution_time");
        return reply.dbl(0); // A node's clock does not advance during a command.
    }
}
