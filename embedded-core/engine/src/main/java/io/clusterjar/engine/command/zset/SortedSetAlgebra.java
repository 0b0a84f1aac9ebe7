package io.clusterjar.engine.command.zset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Encodings;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.zset.AlgebraOptions.Source;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.SortedSetValue;
import java.util.List;
import java.util.Locale;

/** Union, intersection and difference of sorted sets. */
final class SortedSetAlgebra {
    private SortedSetAlgebra() {}

    static CallOutcome reply(Call call, SetOperation operation) {
        AlgebraOptions options = AlgebraOptions.parse(call, name(call), 1, operation, false, false);
        SortedSetValue result = combine(call, options, operation, false);
        ScoredReply reply = new ScoredReply(call.reply(), options.withScores);
        reply.writeHeader(result.size());
        result.forRange(0, result.size(), false, reply);
        return call.reply().done();
    }

    static CallOutcome store(Call call, SetOperation operation, String event) {
        AlgebraOptions options = AlgebraOptions.parse(call, name(call), 2, operation, true, false);
        EncodingLimits limits = Encodings.limits(call.config());
        SortedSetValue result = combine(call, options, operation, true);
        result.compact(limits);
        return SortedSetRange.storeAt(call, result, event);
    }

    static CallOutcome zintercard(Call call) {
        AlgebraOptions options = AlgebraOptions.parse(call, name(call), 1, SetOperation.INTERSECTION, false, true);
        long limit = options.limit == 0 ? Long.MAX_VALUE : options.limit;
        long[] count = {0};
        intersect(options, (_, _) -> ++count[0] < limit);
        return call.reply().integer(count[0]);
    }

    private static String name(Call call) {
        return call.args().text(0).toLowerCase(Locale.ROOT);
    }

    private static SortedSetValue combine(Call call, AlgebraOptions options, SetOperation operation, boolean stored) {
        EncodingLimits limits = Encodings.limits(call.config());
        SortedSetValue result = new SortedSetValue();
        MemoryBudget budget = stored ? MemoryBudget.forStore(call, result) : MemoryBudget.forReply(call, result);
        result.toTable(); // A listpack would lose the sign of -0, which is visible in replies.
        SortedSetValue.Visitor collect = (member, score) -> {
            result.put(member, 0, member.length, score, limits);
            budget.add(member.length);
            return true;
        };
        switch (operation) {
            case UNION -> union(options, result, collect);
            case INTERSECTION -> intersect(options, collect);
            case DIFFERENCE -> subtract(options, collect);
        }
        return result;
    }

    private static void union(AlgebraOptions options, SortedSetValue result, SortedSetValue.Visitor collect) {
        for (Source source : options.sources) {
            source.forEach((member, score) -> {
                double previous = result.score(member, 0, member.length);
                return collect.visit(member, Double.isNaN(previous) ? score : options.aggregate(previous, score));
            });
        }
    }

    private static void intersect(AlgebraOptions options, SortedSetValue.Visitor visitor) {
        List<Source> sources = options.sources;
        sources.get(0).forEach((member, first) -> {
            double score = first;
            for (int i = 1; i < sources.size(); i++) {
                Source source = sources.get(i);
                double other = source.score(member);
                if (Double.isNaN(other)) {
                    return true;
                }
                score = options.aggregate(score, source.weight() * other);
            }
            return visitor.visit(member, score);
        });
    }

    private static void subtract(AlgebraOptions options, SortedSetValue.Visitor visitor) {
        List<Source> sources = options.sources;
        sources.get(0).forEach((member, score) -> {
            for (int i = 1; i < sources.size(); i++) {
                if (!Double.isNaN(sources.get(i).score(member))) {
                    return true;
                }
            }
            return visitor.visit(member, score);
        });
    }
}
