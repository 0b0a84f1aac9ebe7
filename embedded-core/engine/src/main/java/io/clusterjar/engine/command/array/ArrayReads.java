package io.clusterjar.engine.command.array;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ArrayValue;
import java.util.Map;
import java.util.function.Predicate;

/** The commands that read array elements by position. */
final class ArrayReads {
    private static final int MAX_RANGE = 1_000_000;

    private ArrayReads() {}

    static CallOutcome arcount(Call call) {
        return call.reply().integer(ArrayArgs.readOrEmpty(call).count());
    }

    static CallOutcome arlen(Call call) {
        return ArrayArgs.unsigned(call.reply(), ArrayArgs.readOrEmpty(call).length());
    }

    static CallOutcome arnext(Call call) {
        long last = ArrayArgs.readOrEmpty(call).lastInserted();
        return last == ArrayValue.MAX_INDEX ? call.reply().nullBulk() : ArrayArgs.unsigned(call.reply(), last + 1);
    }

    static CallOutcome arget(Call call) {
        ArrayValue array = ArrayArgs.readOrEmpty(call);
        return ArrayArgs.element(call.reply(), array.get(ArrayArgs.index(call.args(), 2)));
    }

    static CallOutcome armget(Call call) {
        ArrayValue array = ArrayArgs.readOrEmpty(call);
        long[] indexes = ArrayArgs.indexes(call.args(), 1);
        call.reply().array(indexes.length);
        for (long index : indexes) {
            ArrayArgs.element(call.reply(), array.get(index));
        }
        return call.reply().done();
    }

    static CallOutcome argetrange(Call call) {
        long from = ArrayArgs.index(call.args(), 2);
        long to = ArrayArgs.index(call.args(), 3);
        ArrayValue array = ArrayArgs.readOrEmpty(call);
        int step = Long.compareUnsigned(from, to) <= 0 ? 1 : -1;
        long count = (to - from) * step + 1;
        if (Long.compareUnsigned(count, MAX_RANGE) > 0) {
            throw new CommandError("ERR range exceeds maximum of " + MAX_RANGE + " items");
        }
        call.reply().array(count);
        for (long i = 0; i < count; i++) {
            ArrayArgs.element(call.reply(), array.get(from + i * step));
        }
        return call.reply().done();
    }

    static CallOutcome arscan(Call call) {
        Args args = call.args();
        long from = ArrayArgs.index(args, 2);
        long to = ArrayArgs.index(args, 3);
        if (args.count() != 4 && args.count() != 6) {
            throw ArrayArgs.wrongArity("arscan");
        }
        if (args.count() == 6 && !args.is(4, "limit")) {
            throw CommandError.syntax();
        }
        long limit = args.count() == 6 ? ArrayArgs.limit(args, 5) : Long.MAX_VALUE;
        return list(call.reply(), ArrayArgs.readOrEmpty(call).range(from, to), _ -> true, limit, true);
    }

    /** Replies with the indexes of up to {@code limit} matching elements. Leaves no partial reply on an error. */
    static CallOutcome list(
            Reply reply, Map<Long, byte[]> elements, Predicate<byte[]> filter, long limit, boolean withValues) {
        int start = reply.out().length();
        long found = 0;
        try {
            for (Map.Entry<Long, byte[]> element : elements.entrySet()) {
                if (!filter.test(element.getValue())) {
                    continue;
                }
                if (withValues) {
                    reply.array(2);
                }
                ArrayArgs.unsigned(reply, element.getKey());
                if (withValues) {
                    reply.bulk(element.getValue());
                }
                if (++found == limit) {
                    break;
                }
            }
        } catch (CommandError e) {
            reply.out().truncate(start);
            throw e;
        }
        reply.out().insertArrayHeader(start, found);
        return reply.done();
    }

    static CallOutcome arlastitems(Call call) {
        Args args = call.args();
        long count = NumericArgs.parseLong(args, 2, "ERR invalid COUNT");
        if (count <= 0) {
            return call.reply().array(0);
        }
        if (args.count() > 4) {
            throw ArrayArgs.wrongArity("arlastitems");
        }
        if (args.count() == 4 && !args.is(3, "rev")) {
            throw CommandError.syntax();
        }
        ArrayValue array = ArrayArgs.readOrEmpty(call);
        long[] newestFirst = new long[(int) Math.min(count, array.count())];
        long index = array.lastInserted() == ArrayValue.NONE ? array.length() - 1 : array.lastInserted();
        for (int i = 0; i < newestFirst.length; i++) {
            newestFirst[i] = index;
            index = (index == 0 ? array.length() : index) - 1;
        }
        call.reply().array(newestFirst.length);
        for (int i = 0; i < newestFirst.length; i++) {
            ArrayArgs.element(call.reply(), array.get(newestFirst[args.count() == 4 ? i : newestFirst.length - 1 - i]));
        }
        return call.reply().done();
    }
}
