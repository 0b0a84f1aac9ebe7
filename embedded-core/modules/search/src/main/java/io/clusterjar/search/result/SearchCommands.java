package io.clusterjar.search.result;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.search.index.Indexes;
import io.clusterjar.search.index.Timeouts;
import java.util.List;
import java.util.function.Predicate;

/** {@code FT.SEARCH}, as a shard step that a cluster runs on every master, and a final step that merges and replies. */
public final class SearchCommands implements CommandGroup {
    private enum Command implements CommandDefinition {
        FT_SEARCH
    }

    private final Indexes indexes;

    public SearchCommands(Indexes indexes) {
        this.indexes = indexes;
    }

    @Override
    public CommandDefinition[] definitions() {
        return Command.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        SearchRequest request = parse(call.args());
        return finish(call, request, List.of(shard(call, request, _ -> true)));
    }

    /** Parses the arguments of {@code FT.SEARCH}, including the command name. */
    public SearchRequest parse(Args args) {
        if (args.count() < 3) {
            throw CommandError.wrongArity("FT.SEARCH");
        }
        SearchRequest request = parseWithAnyScorer(args);
        request.options().checkScorer();
        return request;
    }

    /** Parses a search on behalf of FT.HYBRID, which needs no unstable feature for any scorer. */
    public SearchRequest parseWithAnyScorer(Args args) {
        return new SearchRequest(args, indexes.config());
    }

    /** Searches this node's documents. Those that fail the filter are neither counted nor candidates of KNN. */
    public ShardHits shard(Call call, SearchRequest request, Predicate<byte[]> keyFilter) {
        return new ShardSearch(call, indexes.requireForQuery(call, request.indexName), request).run(keyFilter);
    }

    /** Merges the answers of the shards and writes the reply. */
    public CallOutcome finish(Call call, SearchRequest request, List<ShardHits> shards) {
        if (call.reply().out().version() == 2 && shards.stream().anyMatch(ShardHits::isPartial)) {
            throw Timeouts.error(); // RESP2 has no place for the warning.
        }
        write(call, request, shards);
        return call.reply().done();
    }

    /** Writes the reply even if it is partial, for a caller that reports the warnings of the shards. */
    public void write(Call call, SearchRequest request, List<ShardHits> shards) {
        new SearchReply(call.reply(), request).write(shards);
    }
}
