package io.clusterjar.search.cluster;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.search.index.Indexes;
import io.clusterjar.search.words.Misspelling;
import io.clusterjar.search.words.Misspelling.Correction;
import io.clusterjar.search.words.WordCommands;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@code FT.SPELLCHECK} on all shards. A word is misspelled if no shard has it, and a correction scores its share of
 * all documents.
 */
record ShardedSpellCheck(WordCommands commands, Indexes indexes) implements ShardedRead {
    private record Shard(long documents, List<Misspelling> misspellings) {}

    @Override
    public Shards.Merger begin(Call call) {
        indexes.require(call, call.args().text(1));
        return (resumed, replies) -> Misspelling.reply(
                resumed.reply(),
                merge(replies.stream().map(ShardedSpellCheck::read).toList()));
    }

    @Override
    public CallOutcome step(Call call, Shards.Step step) {
        List<Misspelling> misspellings = commands.spellCheck(call);
        StepWriter out = new StepWriter(call.reply());
        int documents = indexes.require(call, call.args().text(1)).documents().size();
        out.integer(step.isSupplement() ? 0 : documents); // a master's documents count only once
        out.list(misspellings, misspelling -> {
            out.text(misspelling.word());
            out.list(misspelling.corrections(), correction -> {
                out.text(correction.word());
                out.number(correction.score());
            });
        });
        return out.finish();
    }

    private static Shard read(RespValue reply) {
        StepReader in = new StepReader(reply);
        return new Shard(
                in.integer(),
                in.list(() -> new Misspelling(in.text(), in.list(() -> new Correction(in.text(), in.number())))));
    }

    private static List<Misspelling> merge(List<Shard> shards) {
        double documents =
                Math.max(1, shards.stream().mapToLong(Shard::documents).sum());
        Map<String, Integer> votes = new HashMap<>(); // neither map is iterated
        Map<String, SortedMap<String, Double>> scores = new HashMap<>();
        for (Shard shard : shards) {
            Set<String> seen = new HashSet<>();
            for (Misspelling misspelling : shard.misspellings()) {
                if (!seen.add(misspelling.word())) {
                    continue;
                }
                votes.merge(misspelling.word(), 1, Integer::sum);
                SortedMap<String, Double> counts = scores.computeIfAbsent(misspelling.word(), _ -> new TreeMap<>());
                for (Correction correction : misspelling.corrections()) {
                    counts.merge(correction.word(), Math.rint(correction.score() * shard.documents()), Double::sum);
                }
            }
        }
        List<Misspelling> merged = new ArrayList<>();
        for (Misspelling candidate : shards.getFirst().misspellings()) {
            if (votes.getOrDefault(candidate.word(), 0) == shards.size()) {
                SortedMap<String, Double> shares = new TreeMap<>(scores.get(candidate.word()));
                shares.replaceAll((_, count) -> count / documents);
                merged.add(Misspelling.of(candidate.word(), shares));
            }
        }
        return merged;
    }
}
