package io.clusterjar.search.cluster;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.search.hybrid.HybridCommands;
import io.clusterjar.search.hybrid.HybridCommands.ShardRankings;
import io.clusterjar.search.hybrid.HybridRequest;
import io.clusterjar.search.result.Stopwatch;

/** {@code FT.HYBRID} on all shards. The receiving node merges each ranking before it fuses them. */
record ShardedHybrid(HybridCommands commands) implements ShardedRead {
    /** Starts a result, and identifies its columns. */
    private static final String LAYOUT = "hybrid-2";

    @Override
    public Shards.Merger begin(Call call) {
        Stopwatch stopwatch = commands.stopwatch();
        HybridRequest request = commands.parse(call, call.args());
        return (resumed, replies) -> commands.finish(
                resumed,
                request,
                replies.stream().map(StepReader::new).map(ShardedHybrid::read).toList(),
                stopwatch);
    }

    @Override
    public CallOutcome step(Call call, Shards.Step step) {
        ShardRankings rankings = commands.shard(call, commands.parse(call, call.args()), step::includes);
        StepWriter out = new StepWriter(call.reply());
        write(out, rankings);
        return out.finish();
    }

    static void write(StepWriter out, ShardRankings rankings) {
        out.text(LAYOUT);
        ShardedSearch.write(out, rankings.text());
        ShardedSearch.write(out, rankings.vector());
        ShardedAggregate.write(out, rankings.rows());
    }

    static ShardRankings read(StepReader in) {
        if (!in.text().equals(LAYOUT)) {
            throw StepReader.invalid();
        }
        return new ShardRankings(ShardedSearch.read(in), ShardedSearch.read(in), ShardedAggregate.read(in));
    }
}
