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
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Indexes;
import io.clusterjar.search.query.Query;
import io.clusterjar.search.result.SearchCommands;
import io.clusterjar.search.result.SearchRequest;
import io.clusterjar.search.result.ShardHits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * {@code FT.PROFILE}. It reports the root of the query and the rows that left each stage. Every duration is 0, because
 * a node's clock does not advance during a command.
 */
public final class ProfileCommands implements CommandGroup {
    private static final String INDEX_STAGE = "Index";

    private enum Command implements CommandDefinition {
        FT_PROFILE
    }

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
        Args args = call.args();
        if (args.count() < 5) {
            throw wrongArity();
        }
        Index index = indexes.require(call, args.text(1));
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
            throw wrongArity();
        }
        byte[][] profiled = Arrays.copyOfRange(args.toArray(), keyword - 1, args.count());
        profiled[1] = args.copy(1);
        return isSearch ? search(call, index, Args.of(profiled)) : aggregate(call, index, Args.of(profiled));
    }

    private static CommandError wrongArity() {
        return new CommandError("ERR wrong number of arguments for 'FT.PROFILE' command");
    }

    private CallOutcome search(Call call, Index index, Args args) {
        SearchRequest request = searches.parse(args);
        Query query = Query.parse(index, args.text(2), request.options());
        ShardHits shard = searches.shard(call, request, key -> true);
        List<Map.Entry<String, Long>> stages = new ArrayList<>();
        stages.add(Map.entry(INDEX_STAGE, shard.total()));
        if (request.isScored()) {
            stages.add(Map.entry("Scorer", shard.total()));
        }
        stages.add(Map.entry("Sorter", (long) shard.hits().size()));
        if (request.hasContent()) {
            stages.add(Map.entry("Loader", (long) shard.hits().size()));
        }
        begin(call.reply());
        searches.finish(call, request, List.of(shard));
        return writeProfile(call.reply(), query, shard.total(), stages, shard.warnings());
    }

    private CallOutcome aggregate(Call call, Index index, Args args) {
        AggregateRequest request = AggregateRequest.parse(args, 2, indexes.config());
        if (request.withCursor()) {
            throw new CommandError("FT.PROFILE does not support cursor");
        }
        Query query = Query.parse(index, args.text(2), request.options());
        ShardRows shard = aggregations.shard(call, request, key -> true);
        Batch batch = aggregations.evaluate(call, request, List.of(shard));
        long matches = shard.rows().size();
        List<Map.Entry<String, Long>> stages = new ArrayList<>(batch.stageCounts());
        stages.add(0, Map.entry(INDEX_STAGE, matches));
        begin(call.reply());
        batch.write(call.reply());
        return writeProfile(call.reply(), query, matches, stages, batch.warnings());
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
            Reply reply, Query query, long matches, List<Map.Entry<String, Long>> stages, List<String> warnings) {
        if (reply.out().version() == 3) {
            reply.status("Profile");
        }
        reply.map(2);
        reply.status("Shards");
        reply.array(1);
        reply.map(7);
        for (String name : List.of("Total profile time", "Parsing time", "Pipeline creation time", "Total GIL time")) {
            reply.status(name);
            reply.dbl(0);
        }
        text(reply, "Warning", warnings.isEmpty() ? "None" : warnings.get(0));
        reply.status("Iterators profile");
        writeRoot(reply, query, matches);
        reply.status("Result processors profile");
        reply.array(stages.size());
        for (Map.Entry<String, Long> stage : stages) {
            reply.map(3);
            text(reply, "Type", stage.getKey());
            writeCounter(reply, stage.getValue());
        }
        reply.status("Coordinator");
        return reply.map(0);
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
