package io.clusterjar.search.hybrid;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.search.aggregate.AggregateCommands;
import io.clusterjar.search.aggregate.AggregateRequest;
import io.clusterjar.search.aggregate.Batch;
import io.clusterjar.search.aggregate.ShardRows;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Indexes;
import io.clusterjar.search.index.Timeouts;
import io.clusterjar.search.query.Query;
import io.clusterjar.search.query.QueryOptions;
import io.clusterjar.search.result.Hit;
import io.clusterjar.search.result.Ranking;
import io.clusterjar.search.result.SearchCommands;
import io.clusterjar.search.result.ShardHits;
import io.clusterjar.search.result.Stopwatch;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldType;
import io.clusterjar.search.vector.Metric;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code FT.HYBRID}. Each shard ranks its documents twice and loads them; the final step fuses the global rankings. */
public final class HybridCommands implements CommandGroup {
    /** The name of the text ranking in replies. */
    public static final String TEXT = "SEARCH";

    /** The name of the vector ranking in replies. */
    public static final String VECTOR = "VSIM";

    /** The number of entries in the map of a reply. */
    public static final int ENTRIES = 4;

    /** A shard's two rankings, and the loaded fields of the documents in either. */
    public record ShardRankings(ShardHits text, ShardHits vector, ShardRows rows) {}

    private enum Command implements CommandDefinition {
        FT_HYBRID
    }

    /** One ranking of all shards. The fused score of each document is still that of this ranking. */
    private record Ranked(String name, List<Scores> documents, List<String> warnings) {
        /** Returns the warnings for a reply that has both rankings, where a timeout names the one that it cut. */
        Stream<String> namedWarnings() {
            return warnings.stream().map(text -> text.equals(Timeouts.ERROR) ? text + " (" + name + ")" : text);
        }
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
        Stopwatch stopwatch = stopwatch();
        HybridRequest request = parse(call, call.args());
        return finish(call, request, List.of(shard(call, request, _ -> true)), stopwatch);
    }

    /** Starts to measure the execution time of a request. */
    public Stopwatch stopwatch() {
        return new Stopwatch(indexes.context());
    }

    /** Parses the arguments, and checks the vector field and the client's access to the index. */
    public HybridRequest parse(Call call, Args args) {
        if (args.count() < 3) {
            throw CommandError.wrongArity("FT.HYBRID");
        }
        HybridRequest request = new HybridRequest(args, searches);
        metric(call, request);
        return request;
    }

    /** Ranks and loads this node's documents whose keys pass the filter. */
    public ShardRankings shard(Call call, HybridRequest request, Predicate<byte[]> keyFilter) {
        // The filter becomes part of a longer query, so it must be a complete query by itself.
        Index index = indexes.requireForQuery(call, request.indexName);
        QueryOptions options = searches.parse(request.filterSearch()).options();
        requireNoVectors(Query.parse(index, request.vector.filter(), options), "VSIM FILTER");
        requireNoVectors(Query.parse(index, request.text, options), "SEARCH");
        ShardHits text = searches.shard(call, request.textSearch(), keyFilter);
        ShardHits vector = searches.shard(call, request.vectorSearch(), keyFilter);
        Set<String> keys = new LinkedHashSet<>();
        text.hits().forEach(hit -> keys.add(hit.key()));
        vector.hits().forEach(hit -> keys.add(hit.key()));
        return new ShardRankings(
                text, vector, aggregations.shardUntilTimeout(call, aggregation(request, keys), _ -> true));
    }

    private static void requireNoVectors(Query query, String clause) {
        if (query.hasVectorClause()) {
            throw new CommandError("Vector expressions are not allowed in FT.HYBRID " + clause);
        }
    }

    /** Replies with the fused rankings of all shards, or with a cursor over each ranking. */
    public CallOutcome finish(Call call, HybridRequest request, List<ShardRankings> shards, Stopwatch stopwatch) {
        if (request.withCursor()) {
            return openCursors(call, request, shards);
        }
        Batch batch = evaluate(call, request, shards);
        call.reply().map(ENTRIES);
        writeEntries(call.reply(), batch, stopwatch);
        return call.reply().done();
    }

    /** Fuses the rankings of all shards and runs the aggregation, without replying. */
    public Batch evaluate(Call call, HybridRequest request, List<ShardRankings> shards) {
        Ranked text = textRanking(request, shards);
        Ranked vector = vectorRanking(call, request, shards);
        ShardRows rows = rows(
                request,
                shards,
                request.fusion.fuse(text.documents(), vector.documents()),
                Stream.concat(text.namedWarnings(), vector.namedWarnings()).toList());
        return aggregations.evaluate(call, aggregation(request, Set.of()), List.of(rows), true);
    }

    private CallOutcome openCursors(Call call, HybridRequest request, List<ShardRankings> shards) {
        List<Long> ids = aggregations.openCursors(
                call,
                aggregation(request, Set.of()),
                Stream.of(textRanking(request, shards), vectorRanking(call, request, shards))
                        .map(ranking -> rows(request, shards, ranking.documents(), ranking.warnings()))
                        .toList());
        Reply reply = call.reply();
        reply.map(2);
        reply.status(TEXT);
        reply.integer(ids.get(0));
        reply.status(VECTOR);
        return reply.integer(ids.get(1));
    }

    private AggregateRequest aggregation(HybridRequest request, Set<String> keys) {
        AggregateRequest aggregation = AggregateRequest.parse(request.aggregation(keys), 2, indexes.config());
        aggregation.hideSortOnlyFields();
        return aggregation;
    }

    private Metric metric(Call call, HybridRequest request) {
        Index index = indexes.requireForQuery(call, request.indexName);
        Field field = index.schema().field(request.vector.field);
        if (field == null || field.type() != FieldType.VECTOR) {
            throw new SearchError(ErrorCode.SYNTAX, "Expected a VECTOR field `" + request.vector.field + "`");
        }
        return index.vectors(field).options().metric();
    }

    private static Ranked textRanking(HybridRequest request, List<ShardRankings> shards) {
        Ranking ranking = Ranking.merge(
                request.textSearch(), shards.stream().map(ShardRankings::text).toList());
        return new Ranked(
                TEXT,
                ranking.page().stream()
                        .map(hit -> new Scores(hit, hit.score(), null, hit.score()))
                        .toList(),
                ranking.warnings());
    }

    private Ranked vectorRanking(Call call, HybridRequest request, List<ShardRankings> shards) {
        Metric metric = metric(call, request);
        Ranking ranking = Ranking.merge(
                request.vectorSearch(),
                shards.stream().map(ShardRankings::vector).toList());
        return new Ranked(
                VECTOR,
                ranking.page().stream().map(hit -> similarity(hit, metric)).toList(),
                ranking.warnings());
    }

    /** Joins the documents with the fields that the shards have loaded. */
    private static ShardRows rows(
            HybridRequest request, List<ShardRankings> shards, List<Scores> documents, List<String> rankingWarnings) {
        Set<String> warnings = new LinkedHashSet<>(rankingWarnings);
        Map<String, Map<String, Datum>> loaded = new HashMap<>();
        List<String> columns = new ArrayList<>();
        for (ShardRankings shard : shards) {
            for (ShardRows.Document row : shard.rows().rows()) {
                loaded.put(
                        Objects.requireNonNull(row.fields().get(Columns.IDENTITY))
                                .text(),
                        row.fields());
            }
            columns.addAll(shard.rows().columns());
            warnings.addAll(shard.rows().warnings());
        }
        return new ShardRows(columns, -1, request.columns.rows(documents, loaded), List.copyOf(warnings));
    }

    /** Converts a distance to a score, which is 1 for equal vectors and falls to 0 for far or opposite ones. */
    private static Scores similarity(Hit hit, Metric metric) {
        double distance = hit.sortKey() instanceof Datum.Num number ? number.value() : Double.NaN;
        double similarity = metric == Metric.L2 ? 1 / (1 + distance) : 1 - distance / 2;
        return new Scores(hit, null, similarity, similarity);
    }

    /** Writes the {@link #ENTRIES} entries of the reply, after the caller has begun the map. */
    public static void writeEntries(Reply reply, Batch batch, Stopwatch stopwatch) {
        reply.status("total_results");
        reply.integer(batch.count());
        reply.status("results");
        batch.writeRows(reply);
        reply.status("warnings");
        reply.array(batch.warnings().size());
        batch.warnings().forEach(reply::status);
        reply.status("execution_time");
        reply.dbl(stopwatch.elapsedMs());
    }
}
