package io.clusterjar.engine.command.list;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.MultiPopOptions;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.Timeouts;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.store.ValueType;
import io.clusterjar.engine.util.Bytes;

/** {@code LPOP}, {@code RPOP}, {@code LMPOP} and their blocking variants. */
final class ListPops {
    private ListPops() {}

    static CallOutcome pop(Call call, boolean atHead) {
        Args args = call.args();
        if (args.count() > 3) {
            throw new CommandError("ERR wrong number of arguments for '" + (atHead ? "lpop" : "rpop") + "' command");
        }
        boolean hasCount = args.count() == 3;
        long count = hasCount
                ? NumericArgs.parseLong(args, 2, 0, Long.MAX_VALUE, "ERR value is out of range, must be positive")
                : 1;
        ListValue list = call.write(1, ListValue.class);
        Reply reply = call.reply();
        if (list == null) {
            return hasCount ? reply.nullArray() : reply.nullBulk();
        }
        if (hasCount) {
            return count == 0 ? reply.array(0) : popMany(call, 1, list, atHead, count);
        }
        popOne(list, atHead, reply);
        ListSupport.afterPop(call, 1, list, atHead, 1);
        return reply.done();
    }

    static CallOutcome blockingPop(Call call, boolean atHead) {
        Args args = call.args();
        int timeoutArg = args.count() - 1;
        long timeoutMs = Timeouts.secondsAsMs(call, timeoutArg);
        for (int key = 1; key < timeoutArg; key++) {
            ListValue list = call.write(key, ListValue.class);
            if (list != null) {
                call.reply().array(2);
                call.reply().bulk(args.buffer(), args.offset(key), args.length(key));
                popOne(list, atHead, call.reply());
                call.propagateAs(atHead ? ListSupport.LPOP : ListSupport.RPOP, args.copy(key));
                ListSupport.afterPop(call, key, list, atHead, 1);
                return call.reply().done();
            }
        }
        return call.blockForKeys(1, timeoutArg - 1, ValueType.LIST, timeoutMs);
    }

    static CallOutcome lmpop(Call call) {
        MultiPopOptions options = MultiPopOptions.parse(call.args(), 1, "left", "right");
        return popFirst(call, options, 2) ? call.reply().done() : call.reply().nullArray();
    }

    static CallOutcome blmpop(Call call) {
        MultiPopOptions options = MultiPopOptions.parse(call.args(), 2, "left", "right");
        long timeoutMs = Timeouts.secondsAsMs(call, 1);
        return popFirst(call, options, 3)
                ? call.reply().done()
                : call.blockForKeys(3, 2 + options.keys(), ValueType.LIST, timeoutMs);
    }

    private static boolean popFirst(Call call, MultiPopOptions options, int firstKey) {
        Args args = call.args();
        for (int key = firstKey; key < firstKey + options.keys(); key++) {
            ListValue list = call.write(key, ListValue.class);
            if (list != null) {
                long count = Math.min(options.count(), list.size());
                call.propagateAs(
                        options.atStart() ? ListSupport.LPOP : ListSupport.RPOP, args.copy(key), Bytes.decimal(count));
                call.reply().array(2);
                call.reply().bulk(args.buffer(), args.offset(key), args.length(key));
                popMany(call, key, list, options.atStart(), count);
                return true;
            }
        }
        return false;
    }

    private static void popOne(ListValue list, boolean atHead, Reply reply) {
        byte[] element = list.pop(atHead);
        if (element == null) {
            throw new AssertionError("The keyspace contains an empty list");
        }
        reply.bulk(element);
    }

    private static CallOutcome popMany(Call call, int key, ListValue list, boolean atHead, long limit) {
        long count = Math.min(limit, list.size());
        Reply reply = call.reply();
        reply.array(count);
        list.forRange(atHead ? 0 : -1, count, !atHead, reply::bulk);
        list.removeRange(atHead ? 0 : list.size() - count, count);
        ListSupport.afterPop(call, key, list, atHead, count);
        return reply.done();
    }
}
