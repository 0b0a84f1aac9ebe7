package io.clusterjar.search.cluster;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.search.hybrid.HybridCommands;
import io.clusterjar.search.hybrid.HybridCommands.ShardRankings;
import io.clusterjar.search.hybrid.HybridRequest;

/** {@code FT.HYBRID} on all shards. The receiving node merges each ranking before it fuses them. */
record ShardedHybrid(HybridCommands commands) implements ShardedRead {
    @Override
    public Shards.Merger begin(Call call) {
        HybridRequest request = commands.parse(call);
        return (resumed, replies) -> commands.finish(
                resumed, request, replies.stream().map(ShardedHybrid::read).toList());
    }

    @Override
    public CallOutcome step(Call call, Shards.Step step) {
        ShardRankings rankings = commands.shard(call, commands.parse(call), step::includes);
        StepWriter out = new StepWriter(call.reply());
        ShardedSearch.write(out, rankings.text());
        ShardedSearch.write(out, rankings.vector());
        ShardedAggregate.write(out, rankings.rows());
        return out.finish();
    }

    private static ShardRankings read(RespValue reply) {
        StepReader in = new StepReader(reply);
        return new ShardRankings(ShardedSearch.read(in), ShardedSearch.read(in), ShardedAggregate.read(in));
    }
}
