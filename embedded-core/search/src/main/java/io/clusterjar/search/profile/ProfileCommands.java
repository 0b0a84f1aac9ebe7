package io.clusterjar.search.profile;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.search.aggregate.AggregateCommands;
import io.clusterjar.search.aggregate.AggregateRequest;
import io.clusterjar.search.aggregate.Batch;
import io.clusterjar.search.aggregate.ShardRows;
import io.clusterjar.search.index.Indexes;
import io.clusterjar.search.query.Query;
import io.clusterjar.search.query.QueryOptions;
import io.clusterjar.search.result.SearchCommands;
import io.clusterjar.search.result.SearchRequest;
import io.clusterjar.search.result.ShardHits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * {@code FT.PROFILE}. It reports the root of the query and the rows that left each stage. Every duration is 0, because
 * a node's clock does not advance during a command.
 */
public final class ProfileCommands implements CommandGroup {
    private static final String INDEX_STAGE = "Index";

    private enum Command implements CommandDefinition {
        FT_PROFILE
    }

    private record ShardProfile(long matches, List<Map.Entry<String, Long>> stages, List<String> warnings) {}

    private final Indexes indexes;
    private final SearchCommands searches;
    private final AggregateCommands aggregations;

    public ProfileCommands(Indexes indexes, SearchCommands searches, AggregateCommands aggregations) {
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
        return isSearch(call)
                ? finishSearch(call, List.of(search(call, key -> true)))
                : finishAggregation(call, List.of(aggregate(call, key -> true)));
    }

    /** Checks the request and the client's permissions. Returns true for a search, and false for an aggregation. */
    public boolean isSearch(Call call) {
        profiled(call);
        return call.args().is(2, "search");
    }

    /** Runs the shard step of a search. */
    public ShardHits search(Call call, Predicate<byte[]> keyFilter) {
        return searches.shard(call, searches.parse(profiled(call)), keyFilter);
    }

    /** Runs the shard step of an aggregation. */
    public ShardRows aggregate(Call call, Predicate<byte[]> keyFilter) {
        return aggregations.shard(call, aggregation(call), keyFilter);
    }

    /** Returns the arguments that FT.SEARCH or FT.AGGREGATE would have. */
    private Args profiled(Call call) {
        Args args = call.args();
        if (args.count() < 5) {
            throw CommandError.wrongArity("FT.PROFILE");
        }
        indexes.require(call, args.text(1));
        boolean isSearch = args.is(2, "search");
        if (args.is(2, "hybrid")) {
            throw new CommandError("FT.PROFILE HYBRID is not supported");
        } else if (!isSearch && !args.is(2, "aggregate")) {
            throw new CommandError("No `SEARCH` or `AGGREGATE` provided");
        }
        // LIMITED omits the children of the query's root, which this report never lists.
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

    /** Replies with the merged hits and the profile of each shard. */
    public CallOutcome finishSearch(Call call, List<ShardHits> shards) {
        SearchRequest request = searches.parse(profiled(call));
        Query query = query(call, request.options());
        begin(call.reply());
        searches.finish(call, request, shards);
        return writeProfile(
                call.reply(),
                query,
                shards.stream().map(shard -> profile(request, shard)).toList(),
                List.of());
    }

    private static ShardProfile profile(SearchRequest request, ShardHits shard) {
        List<Map.Entry<String, Long>> stages = new ArrayList<>();
        if (request.isScored()) {
            stages.add(Map.entry("Scorer", shard.total()));
        }
        stages.add(Map.entry("Sorter", (long) shard.hits().size()));
        if (request.hasContent()) {
            stages.add(Map.entry("Loader", (long) shard.hits().size()));
        }
        return new ShardProfile(shard.total(), stages, shard.warnings());
    }

    /** Replies with the rows and the profile. With several shards, the pipeline's stages belong to the coordinator. */
    public CallOutcome finishAggregation(Call call, List<ShardRows> shards) {
        AggregateRequest request = aggregation(call);
        Query query = query(call, request.options());
        Batch batch = aggregations.evaluate(call, request, shards);
        begin(call.reply());
        batch.write(call.reply());
        if (shards.size() == 1) {
            ShardProfile only = new ShardProfile(shards.get(0).rows().size(), batch.stageCounts(), batch.warnings());
            return writeProfile(call.reply(), query, List.of(only), List.of());
        }
        List<ShardProfile> profiles = shards.stream()
                .map(shard -> new ShardProfile(shard.rows().size(), List.of(), shard.warnings()))
                .toList();
        return writeProfile(call.reply(), query, profiles, batch.stageCounts());
    }

    private AggregateRequest aggregation(Call call) {
        AggregateRequest request = AggregateRequest.parse(profiled(call), 2, indexes.config());
        if (request.withCursor()) {
            throw new CommandError("FT.PROFILE does not support cursor");
        }
        return request;
    }

    private Query query(Call call, QueryOptions options) {
        Args args = profiled(call);
        return Query.parse(indexes.require(call, args.text(1)), args.text(2), options);
    }

    private static void begin(Reply reply) {
        if (reply.out().version() == 3) {
            reply.map(2);
            reply.status("Results");
        } else {
            reply.array(2);
        }
    }

    private static CallOutcome writeProfile(
            Reply reply, Query query, List<ShardProfile> shards, List<Map.Entry<String, Long>> coordinatorStages) {
        if (reply.out().version() == 3) {
            reply.status("Profile");
        }
        reply.map(2);
        reply.status("Shards");
        reply.array(shards.size());
        shards.forEach(shard -> writeShard(reply, query, shard));
        reply.status("Coordinator");
        reply.map(coordinatorStages.isEmpty() ? 0 : 1);
        if (!coordinatorStages.isEmpty()) {
            writeStages(reply, coordinatorStages);
        }
        return reply.done();
    }

    private static void writeShard(Reply reply, Query query, ShardProfile shard) {
        reply.map(7);
        for (String name : List.of("Total profile time", "Parsing time", "Pipeline creation time", "Total GIL time")) {
            reply.status(name);
            reply.dbl(0);
        }
        text(
                reply,
                "Warning",
                shard.warnings().isEmpty() ? "None" : shard.warnings().get(0));
        reply.status("Iterators profile");
        writeRoot(reply, query, shard.matches());
        List<Map.Entry<String, Long>> stages = new ArrayList<>(shard.stages());
        stages.add(0, Map.entry(INDEX_STAGE, shard.matches()));
        writeStages(reply, stages);
    }

    private static void writeStages(Reply reply, List<Map.Entry<String, Long>> stages) {
        reply.status("Result processors profile");
        reply.array(stages.size());
        for (Map.Entry<String, Long> stage : stages) {
            reply.map(3);
            text(reply, "Type", stage.getKey());
            writeCounter(reply, stage.getValue());
        }
    }

    private static void writeRoot(Reply reply, Query query, long matches) {
        String kind = query.rootKind();
        boolean isTerm =
                (kind.equals("TEXT") || kind.equals("TAG")) && query.words().size() == 1;
        reply.map(isTerm ? 5 : 3);
        text(reply, "Type", kind);
        if (isTerm) {
            text(reply, "Term", query.words().get(0).text());
        }
        writeCounter(reply, matches);
        if (isTerm) {
            reply.status("Size");
            reply.integer(matches);
        }
    }

    private static void writeCounter(Reply reply, long rows) {
        reply.status("Time");
        reply.dbl(0);
        reply.status("Counter");
        reply.integer(rows);
    }

    private static void text(Reply reply, String name, String value) {
        reply.status(name);
        if (value.indexOf('\r') < 0 && value.indexOf('\n') < 0) {
            reply.status(value);
        } else {
            reply.bulk(Bytes.latin1(value));
        }
    }
}
