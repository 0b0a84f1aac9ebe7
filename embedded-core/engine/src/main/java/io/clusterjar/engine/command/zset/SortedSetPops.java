package io.clusterjar.engine.command.zset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.MultiPopOptions;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.Timeouts;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.SortedSetValue;
import io.clusterjar.engine.store.ValueType;
import io.clusterjar.engine.util.Bytes;

/** {@code ZPOPMIN}, {@code ZPOPMAX}, {@code ZMPOP} and their blocking variants. */
final class SortedSetPops {
    private static final byte[] ZPOPMIN = Bytes.latin1("ZPOPMIN");
    private static final byte[] ZPOPMAX = Bytes.latin1("ZPOPMAX");

    private SortedSetPops() {}

    static CallOutcome pop(Call call, boolean highest) {
        Args args = call.args();
        if (args.count() > 3) {
            throw CommandError.syntax();
        }
        boolean hasCount = args.count() == 3;
        long count = hasCount
                ? NumericArgs.parseLong(args, 2, 0, Long.MAX_VALUE, "ERR value is out of range, must be positive")
                : 1;
        SortedSetValue set = call.write(1, SortedSetValue.class);
        Reply reply = call.reply();
        if (set == null || count == 0) {
            return reply.array(0);
        }
        long popped = Math.min(count, set.size());
        if (hasCount) {
            ScoredReply scored = new ScoredReply(reply, true);
            scored.writeHeader(popped);
            popMembers(call, 1, set, highest, popped, scored);
        } else {
            reply.array(2);
            popMembers(call, 1, set, highest, 1, flat(reply));
        }
        return reply.done();
    }

    static CallOutcome blockingPop(Call call, boolean highest) {
        Args args = call.args();
        int timeoutArg = args.count() - 1;
        long timeoutMs = Timeouts.secondsAsMs(call, timeoutArg);
        for (int key = 1; key < timeoutArg; key++) {
            SortedSetValue set = call.write(key, SortedSetValue.class);
            if (set != null) {
                call.reply().array(3);
                call.reply().bulk(args.buffer(), args.offset(key), args.length(key));
                call.propagateAs(highest ? ZPOPMAX : ZPOPMIN, args.copy(key));
                popMembers(call, key, set, highest, 1, flat(call.reply()));
                return call.reply().done();
            }
        }
        return call.blockForKeys(1, timeoutArg - 1, ValueType.ZSET, timeoutMs);
    }

    static CallOutcome zmpop(Call call) {
        MultiPopOptions options = MultiPopOptions.parse(call.args(), 1, "min", "max");
        return popFirst(call, options, 2) ? call.reply().done() : call.reply().nullArray();
    }

    static CallOutcome bzmpop(Call call) {
        MultiPopOptions options = MultiPopOptions.parse(call.args(), 2, "min", "max");
        long timeoutMs = Timeouts.secondsAsMs(call, 1);
        return popFirst(call, options, 3)
                ? call.reply().done()
                : call.blockForKeys(3, 2 + options.keys(), ValueType.ZSET, timeoutMs);
    }

    private static boolean popFirst(Call call, MultiPopOptions options, int firstKey) {
        Args args = call.args();
        Reply reply = call.reply();
        for (int key = firstKey; key < firstKey + options.keys(); key++) {
            SortedSetValue set = call.write(key, SortedSetValue.class);
            if (set != null) {
                long count = Math.min(options.count(), set.size());
                call.propagateAs(options.atStart() ? ZPOPMIN : ZPOPMAX, args.copy(key), Bytes.decimal(count));
                reply.array(2);
                reply.bulk(args.buffer(), args.offset(key), args.length(key));
                reply.array(count);
                popMembers(call, key, set, !options.atStart(), count, (member, score) -> {
                    reply.array(2);
                    reply.bulk(member);
                    reply.dbl(score);
                    return true;
                });
                return true;
            }
        }
        return false;
    }

    private static SortedSetValue.Visitor flat(Reply reply) {
        return (member, score) -> {
            reply.bulk(member);
            reply.dbl(score);
            return true;
        };
    }

    private static void popMembers(
            Call call, int key, SortedSetValue set, boolean highest, long count, SortedSetValue.Visitor reply) {
        int size = set.size();
        set.forRange(highest ? size - 1 : 0, count, highest, reply);
        set.removeRange(highest ? size - (int) count : 0, (int) count);
        call.changed(key, KeyEvent.ZSET, highest ? "zpopmax" : "zpopmin");
        call.dirty(count - 1);
        SortedSetRemove.removeIfEmpty(call, key, set);
    }
}
