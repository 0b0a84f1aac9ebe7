package io.clusterjar.engine.command.zset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Encodings;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.SortedSetValue;
import org.jspecify.annotations.Nullable;

/** {@code ZRANGE}, {@code ZRANGESTORE} and the legacy range commands. */
final class SortedSetRange {
    private final Args args;
    private final int keyArg;
    private final boolean store;
    private final MemberRange range;
    private @Nullable RangeKind kind;
    private @Nullable Boolean reverse;
    private boolean withScores;
    private long offset;
    private long limit = -1;

    private SortedSetRange(Call call, int keyArg, boolean store, @Nullable RangeKind kind, @Nullable Boolean reverse) {
        args = call.args();
        this.keyArg = keyArg;
        this.store = store;
        this.kind = kind;
        this.reverse = reverse;
        parseOptions();
        range = parseRange(call);
    }

    /** Replies with a range. {@code kind} and {@code reverse} are null if the options determine them. */
    static CallOutcome reply(Call call, @Nullable RangeKind kind, @Nullable Boolean reverse) {
        return new SortedSetRange(call, 1, false, kind, reverse).reply(call);
    }

    static CallOutcome store(Call call) {
        return new SortedSetRange(call, 2, true, null, null).storeResult(call);
    }

    private void parseOptions() {
        boolean acceptsKind = kind == null;
        boolean acceptsRev = reverse == null;
        for (int argIndex = keyArg + 3; argIndex < args.count(); argIndex++) {
            if (!store && args.is(argIndex, "withscores")) {
                withScores = true;
            } else if (args.is(argIndex, "limit") && args.count() - argIndex - 1 >= 2) {
                offset = NumericArgs.parseLong(args, argIndex + 1);
                limit = NumericArgs.parseLong(args, argIndex + 2);
                argIndex += 2;
            } else if (acceptsRev && args.is(argIndex, "rev")) {
                reverse = true;
                acceptsRev = false;
            } else if (acceptsKind && args.is(argIndex, "bylex")) {
                kind = RangeKind.LEX;
                acceptsKind = false;
            } else if (acceptsKind && args.is(argIndex, "byscore")) {
                kind = RangeKind.SCORE;
                acceptsKind = false;
            } else {
                throw CommandError.syntax();
            }
        }
    }

    private MemberRange parseRange(Call call) {
        RangeKind by = kind == null ? RangeKind.RANK : kind;
        boolean backwards = isReverse();
        if (limit != -1 && by == RangeKind.RANK) {
            throw new CommandError(
                    "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
        }
        if (withScores && by == RangeKind.LEX) {
            throw new CommandError("ERR syntax error, WITHSCORES not supported in combination with BYLEX");
        }
        if (by == RangeKind.RANK) {
            return new MemberRange.ByRank(
                    NumericArgs.parseLong(args, keyArg + 1), NumericArgs.parseLong(args, keyArg + 2), backwards);
        }
        return MemberRange.parse(call, keyArg + (backwards ? 2 : 1), keyArg + (backwards ? 1 : 2), by);
    }

    private boolean isReverse() {
        return reverse != null && reverse;
    }

    private long count(SortedSetValue set, int first) {
        long count = (long) range.end(set) - first;
        boolean byRank = kind == null || kind == RangeKind.RANK;
        if (byRank) {
            return Math.max(0, count);
        }
        if (offset < 0) {
            return 0;
        }
        count -= Math.min(offset, Math.max(0, count));
        return Math.max(0, limit < 0 ? count : Math.min(count, limit));
    }

    private void forEach(SortedSetValue set, int first, long count, SortedSetValue.Visitor visitor) {
        if (count == 0) {
            return;
        }
        boolean byRank = kind == null || kind == RangeKind.RANK;
        int skip = byRank ? 0 : (int) offset;
        int from = isReverse() ? range.end(set) - 1 - skip : first + skip;
        set.forRange(from, count, isReverse(), visitor);
    }

    private CallOutcome reply(Call call) {
        SortedSetValue set = call.read(keyArg, SortedSetValue.class);
        if (set == null) {
            return call.reply().array(0);
        }
        int first = range.first(set);
        long count = count(set, first);
        ScoredReply reply = new ScoredReply(call.reply(), withScores);
        reply.writeHeader(count);
        forEach(set, first, count, reply);
        return call.reply().done();
    }

    private CallOutcome storeResult(Call call) {
        SortedSetValue set = call.read(keyArg, SortedSetValue.class);
        SortedSetValue result = new SortedSetValue();
        if (set != null) {
            EncodingLimits limits = Encodings.limits(call.config());
            MemoryBudget budget = MemoryBudget.forStore(call, result);
            int first = range.first(set);
            forEach(set, first, count(set, first), (member, score) -> {
                result.put(member, 0, member.length, score, limits);
                budget.add(member.length);
                return true;
            });
        }
        return storeAt(call, result, "zrangestore");
    }

    /** Stores the result at argument 1, or deletes that key if it is empty. Replies with the size. */
    static CallOutcome storeAt(Call call, SortedSetValue result, String event) {
        if (result.size() > 0) {
            call.put(1, result, false);
            call.changed(1, KeyEvent.ZSET, event);
        } else if (call.remove(1)) {
            call.changed(1, KeyEvent.GENERIC, "del");
        }
        return call.reply().integer(result.size());
    }
}
