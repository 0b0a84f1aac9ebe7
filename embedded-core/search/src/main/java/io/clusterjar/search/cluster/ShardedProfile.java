package io.clusterjar.search.cluster;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.search.profile.ProfileCommands;

/** {@code FT.PROFILE} on all shards. The receiving node derives each shard's profile from its result. */
record ShardedProfile(ProfileCommands commands) implements ShardedRead {
    @Override
    public Shards.Merger begin(Call call) {
        if (commands.isSearch(call)) {
            return (resumed, replies) -> commands.finishSearch(
                    resumed,
                    replies.stream()
                            .map(StepReader::new)
                            .map(ShardedSearch::read)
                            .toList());
        }
        return (resumed, replies) -> commands.finishAggregation(
                resumed,
                replies.stream()
                        .map(StepReader::new)
                        .map(ShardedAggregate::read)
                        .toList());
    }

    @Override
    public CallOutcome step(Call call, Shards.Step step) {
        if (commands.isSearch(call)) {
            return ShardedSearch.reply(call, commands.search(call, step::includes));
        }
        return ShardedAggregate.reply(call, commands.aggregate(call, step::includes));
    }
}
