package io.clusterjar.search.cluster;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.search.index.Indexes;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** A command whose ordinary replies can be combined, so that a key which two masters have does no harm. */
record ShardedLookup(CommandGroup group, CommandDefinition definition, Indexes indexes, Shards.Merger merger)
        implements ShardedRead {
    @Override
    public Shards.Merger begin(Call call) {
        indexes.require(call, call.args().text(1));
        return merger;
    }

    @Override
    public CallOutcome step(Call call, Shards.Step step) {
        return group.run(definition, call);
    }

    /** Replies to {@code FT.TAGVALS}. */
    static CallOutcome mergeTags(Call call, List<RespValue> replies) {
        SortedSet<String> tags = new TreeSet<>();
        replies.forEach(reply -> tags.addAll(texts(reply)));
        call.reply().set(tags.size());
        tags.forEach(call.reply()::bulk);
        return call.reply().done();
    }

    /** Replies to {@code FT.GET}. */
    static CallOutcome mergeDocument(Call call, List<RespValue> replies) {
        for (RespValue reply : replies) {
            if (reply instanceof RespValue.Array) {
                return call.reply().texts(texts(reply));
            }
        }
        return call.reply().nullBulk();
    }

    /** Replies to {@code FT.MGET}. */
    static CallOutcome mergeDocuments(Call call, List<RespValue> replies) {
        int count = call.args().count() - 2;
        List<List<RespValue>> shards =
                replies.stream().map(StepReader::elements).toList();
        if (shards.stream().anyMatch(documents -> documents.size() != count)) {
            throw StepReader.invalid();
        }
        call.reply().array(count);
        for (int i = 0; i < count; i++) {
            int position = i;
            mergeDocument(
                    call,
                    shards.stream().map(documents -> documents.get(position)).toList());
        }
        return call.reply().done();
    }

    private static List<String> texts(RespValue reply) {
        StepReader in = new StepReader(reply);
        return StepReader.elements(reply).stream().map(_ -> in.text()).toList();
    }
}
