package io.clusterjar.search.profile;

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
import io.clusterjar.search.hybrid.HybridCommands;
import io.clusterjar.search.hybrid.HybridCommands.ShardRankings;
import io.clusterjar.search.hybrid.HybridRequest;
import io.clusterjar.search.index.Indexes;
import io.clusterjar.search.profile.ProfileWriter.QueryProfile;
import io.clusterjar.search.query.IteratorProfile;
import io.clusterjar.search.query.QueryOptions;
import io.clusterjar.search.result.SearchCommands;
import io.clusterjar.search.result.SearchRequest;
import io.clusterjar.search.result.ShardHits;
import io.clusterjar.search.result.Stopwatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** {@code FT.PROFILE}. It runs a query, and reports the reads of each operation and the rows that left each stage. */
public final class ProfileCommands implements CommandGroup {
    /** The commands that can be profiled. */
    public enum Kind {
        SEARCH,
        AGGREGATE,
        HYBRID
    }

    /** A shard's result, with the work of each of its queries. FT.HYBRID has two. */
    public record Profiled<T>(T result, List<IteratorProfile> queries, double elapsedMs) {}

    private enum Command implements CommandDefinition {
        FT_PROFILE
    }

    private final Indexes indexes;
    private final SearchCommands searches;
    private final AggregateCommands aggregations;
    private final HybridCommands hybrids;

    public ProfileCommands(Indexes indexes, SearchCommands searches, AggregateCommands aggregations) {
        this.indexes = indexes;
        this.searches = searches;
        this.aggregations = aggregations;
        this.hybrids = new HybridCommands(indexes, searches, aggregations);
    }

    @Override
    public CommandDefinition[] definitions() {
        return Command.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        Stopwatch stopwatch = stopwatch();
        return switch (kind(call)) {
            case SEARCH -> finishSearch(call, List.of(search(call, _ -> true)));
            case AGGREGATE -> finishAggregation(call, List.of(aggregate(call, _ -> true)));
            case HYBRID -> finishHybrid(call, List.of(hybrid(call, _ -> true)), stopwatch);
        };
    }

    /** Starts to measure the execution time of a request. */
    public Stopwatch stopwatch() {
        return new Stopwatch(indexes.context());
    }

    /** Checks the index and the client's permissions, and returns the command to profile. */
    public Kind kind(Call call) {
        Args args = call.args();
        if (args.count() < 5) {
            throw CommandError.wrongArity("FT.PROFILE");
        }
        indexes.require(call, args.text(1));
        for (Kind kind : Kind.values()) {
            if (args.text(2).equalsIgnoreCase(kind.name())) {
                return kind;
            }
        }
        throw new CommandError("No `SEARCH` or `AGGREGATE` provided");
    }

    /** Runs the shard step of a search. */
    public Profiled<ShardHits> search(Call call, Predicate<byte[]> keyFilter) {
        SearchRequest request = searches.parse(profiled(call));
        return measure(List.of(request.options()), () -> searches.shard(call, request, keyFilter));
    }

    /** Runs the shard step of an aggregation. */
    public Profiled<ShardRows> aggregate(Call call, Predicate<byte[]> keyFilter) {
        AggregateRequest request = aggregation(call);
        return measure(List.of(request.options()), () -> aggregations.shardUntilTimeout(call, request, keyFilter));
    }

    /** Runs the shard step of a hybrid query. */
    public Profiled<ShardRankings> hybrid(Call call, Predicate<byte[]> keyFilter) {
        HybridRequest request = hybridRequest(call);
        return measure(
                List.of(request.textSearch().options(), request.vectorSearch().options()),
                () -> hybrids.shard(call, request, keyFilter));
    }

    private <T> Profiled<T> measure(List<QueryOptions> queries, Supplier<T> step) {
        Stopwatch stopwatch = stopwatch();
        queries.forEach(QueryOptions::enableProfile);
        T result = step.get();
        return new Profiled<>(
                result, queries.stream().map(QueryOptions::profile).toList(), stopwatch.elapsedMs());
    }

    /** Returns the arguments that the profiled command would have. */
    private static Args profiled(Call call) {
        Args args = call.args();
        // LIMITED omits the terms of patterns, which this report never lists.
        int keyword = args.is(3, "limited") ? 4 : 3;
        if (!args.is(keyword, "query")) {
            throw new CommandError("The QUERY keyword is expected");
        } else if (keyword + 1 == args.count()) {
            throw CommandError.wrongArity("FT.PROFILE");
        }
        byte[][] profiled = Arrays.copyOfRange(args.toArray(), keyword - 1, args.count());
        profiled[1] = args.copy(1);
        return Args.of(profiled);
    }

    private AggregateRequest aggregation(Call call) {
        AggregateRequest request = AggregateRequest.parse(profiled(call), 2, indexes.config());
        refuseCursor(request.withCursor());
        return request;
    }

    private HybridRequest hybridRequest(Call call) {
        HybridRequest request = hybrids.parse(call, profiled(call));
        refuseCursor(request.withCursor());
        return request;
    }

    private static void refuseCursor(boolean withCursor) {
        if (withCursor) {
            throw new CommandError("FT.PROFILE does not support cursor");
        }
    }

    /** Replies with the merged hits and the profile of each shard. */
    public CallOutcome finishSearch(Call call, List<Profiled<ShardHits>> shards) {
        SearchRequest request = searches.parse(profiled(call));
        ProfileWriter writer = writer(call);
        writer.begin();
        searches.write(call, request, results(shards));
        return writer.finish(shards, shard -> writer.query(profile(request, shard.result(), shard, 0)), List.of());
    }

    /** Replies with the rows and the profile. With several shards, the pipeline's stages belong to the coordinator. */
    public CallOutcome finishAggregation(Call call, List<Profiled<ShardRows>> shards) {
        Batch batch = aggregations.evaluate(call, aggregation(call), results(shards), true);
        boolean isAlone = shards.size() == 1;
        ProfileWriter writer = writer(call);
        writer.begin();
        batch.write(call.reply());
        return writer.finish(
                shards,
                shard -> writer.query(new QueryProfile(
                        shard.elapsedMs(),
                        shard.queries().getFirst(),
                        shard.result().rows().size(),
                        isAlone ? batch.stageCounts() : List.of(),
                        isAlone || shard.result().warnings().isEmpty()
                                ? batch.warnings()
                                : shard.result().warnings())),
                isAlone ? List.of() : batch.stageCounts());
    }

    /** Replies as FT.HYBRID does, followed by the profile. The stages after the fusion belong to the coordinator. */
    public CallOutcome finishHybrid(Call call, List<Profiled<ShardRankings>> shards, Stopwatch stopwatch) {
        HybridRequest request = hybridRequest(call);
        Batch batch = hybrids.evaluate(call, request, results(shards));
        Reply reply = call.reply();
        ProfileWriter writer = writer(call);
        writer.beginAfterEntries(HybridCommands.ENTRIES);
        HybridCommands.writeEntries(reply, batch, stopwatch);
        return writer.finish(
                shards,
                shard -> {
                    reply.map(2);
                    reply.status(HybridCommands.TEXT);
                    writer.query(profile(request.textSearch(), shard.result().text(), shard, 0));
                    reply.status(HybridCommands.VECTOR);
                    writer.query(profile(request.vectorSearch(), shard.result().vector(), shard, 1));
                },
                batch.stageCounts());
    }

    private ProfileWriter writer(Call call) {
        return new ProfileWriter(call.reply(), indexes.config().version());
    }

    private static <T> List<T> results(List<Profiled<T>> shards) {
        return shards.stream().map(Profiled::result).toList();
    }

    private static QueryProfile profile(SearchRequest request, ShardHits hits, Profiled<?> shard, int query) {
        List<Map.Entry<String, Long>> stages = new ArrayList<>();
        if (request.isScored()) {
            stages.add(Map.entry("Scorer", hits.total()));
        }
        stages.add(Map.entry("Sorter", (long) hits.hits().size()));
        if (request.hasContent()) {
            stages.add(Map.entry("Loader", (long) hits.hits().size()));
        }
        return new QueryProfile(shard.elapsedMs(), shard.queries().get(query), hits.total(), stages, hits.warnings());
    }
}
