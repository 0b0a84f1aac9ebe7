package io.clusterjar.engine.command.zset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.ScanOptions;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.SortedSetValue;
import io.clusterjar.engine.util.Numbers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Read-only commands for counts, scores and ranks, and {@code ZSCAN}. */
final class SortedSetReads {
    private SortedSetReads() {}

    static CallOutcome zcard(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        return call.reply().integer(set == null ? 0 : set.size());
    }

    static CallOutcome count(Call call, RangeKind kind) {
        MemberRange range = MemberRange.parse(call, 2, 3, kind);
        SortedSetValue set = call.read(1, SortedSetValue.class);
        return call.reply().integer(set == null ? 0 : Math.max(0, range.end(set) - range.first(set)));
    }

    static CallOutcome zscore(Call call) {
        return score(call.reply(), call.read(1, SortedSetValue.class), call.args(), 2);
    }

    static CallOutcome zmscore(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        call.reply().array(call.args().count() - 2);
        for (int argIndex = 2; argIndex < call.args().count(); argIndex++) {
            score(call.reply(), set, call.args(), argIndex);
        }
        return call.reply().done();
    }

    private static CallOutcome score(Reply reply, @Nullable SortedSetValue set, Args args, int argIndex) {
        double score =
                set == null ? Double.NaN : set.score(args.buffer(), args.offset(argIndex), args.length(argIndex));
        return Double.isNaN(score) ? reply.nullBulk() : reply.dbl(score);
    }

    static CallOutcome rank(Call call, boolean reverse) {
        Args args = call.args();
        if (args.count() > 4) {
            throw new CommandError(
                    "ERR wrong number of arguments for '" + (reverse ? "zrevrank" : "zrank") + "' command");
        }
        boolean withScore = args.count() == 4;
        if (withScore && !args.is(3, "withscore")) {
            throw CommandError.syntax();
        }
        SortedSetValue set = call.read(1, SortedSetValue.class);
        Reply reply = call.reply();
        int rank = set == null ? -1 : set.rank(args.buffer(), args.offset(2), args.length(2));
        if (set == null || rank < 0) {
            return withScore ? reply.nullArray() : reply.nullBulk();
        }
        if (withScore) {
            reply.array(2);
        }
        CallOutcome outcome = reply.integer(reverse ? set.size() - 1 - rank : rank);
        return withScore ? score(reply, set, args, 2) : outcome;
    }

    static CallOutcome zscan(Call call) {
        long cursor = ScanOptions.cursor(call, 2);
        SortedSetValue set = call.read(1, SortedSetValue.class);
        List<byte[]> members = new ArrayList<>();
        List<Double> scores = new ArrayList<>();
        long next = 0;
        boolean isPacked = set == null || !set.isTable();
        boolean withScores = true;
        if (set != null) {
            ScanOptions options = ScanOptions.parse(call, ScanOptions.Target.SORTED_SET);
            withScores = !options.namesOnly();
            MemoryBudget budget = MemoryBudget.forReply(call, null);
            next = set.scan(ScanOptions.origin(call), cursor, options.count(), (member, score) -> {
                if (options.matches(member)) {
                    budget.add(member.length);
                    members.add(member);
                    scores.add(score);
                }
                return true;
            });
        }
        Reply reply = call.reply();
        reply.array(2);
        reply.bulk(Long.toUnsignedString(next));
        reply.array((withScores ? 2L : 1L) * members.size());
        for (int i = 0; i < members.size(); i++) {
            reply.bulk(members.get(i));
            double score = scores.get(i);
            if (withScores) {
                reply.bulk(isPacked ? Numbers.formatDouble(score) : Numbers.formatDouble17(score));
            }
        }
        return reply.done();
    }
}
