package io.clusterjar.engine.command.list;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ListValue;
import java.util.ArrayList;
import java.util.List;

/** Read-only list commands. */
final class ListReads {
    private ListReads() {}

    static CallOutcome llen(Call call) {
        ListValue list = call.read(1, ListValue.class);
        return call.reply().integer(list == null ? 0 : list.size());
    }

    static CallOutcome lindex(Call call) {
        ListValue list = call.read(1, ListValue.class);
        if (list == null) {
            return call.reply().nullBulk();
        }
        byte[] element = list.get(NumericArgs.parseLong(call.args(), 2));
        return element == null ? call.reply().nullBulk() : call.reply().bulk(element);
    }

    static CallOutcome lrange(Call call) {
        long start = NumericArgs.parseLong(call.args(), 2);
        long stop = NumericArgs.parseLong(call.args(), 3);
        ListValue list = call.read(1, ListValue.class);
        Reply reply = call.reply();
        if (list == null) {
            return reply.array(0);
        }
        long size = list.size();
        long from = start < 0 ? Math.max(0, start + size) : start;
        long to = Math.min(size - 1, stop < 0 ? stop + size : stop);
        if (from > to || from >= size) {
            return reply.array(0);
        }
        reply.array(to - from + 1);
        list.forRange(from, to - from + 1, false, reply::bulk);
        return reply.done();
    }

    static CallOutcome lpos(Call call) {
        LposOptions options = LposOptions.parse(call.args());
        ListValue list = call.read(1, ListValue.class);
        List<Long> found = list == null ? List.of() : positions(call.args(), list, options);
        if (options.count < 0) {
            return found.isEmpty() ? call.reply().nullBulk() : call.reply().integer(found.getFirst());
        }
        call.reply().array(found.size());
        found.forEach(call.reply()::integer);
        return call.reply().done();
    }

    private static List<Long> positions(Args args, ListValue list, LposOptions options) {
        List<Long> found = new ArrayList<>();
        boolean reverse = options.rank < 0;
        long skip = Math.abs(options.rank) - 1;
        long maxMatches = options.count < 0 ? 1 : options.count == 0 ? Long.MAX_VALUE : options.count;
        long maxComparisons = options.maxLength == 0 ? Long.MAX_VALUE : options.maxLength;
        ListValue.Cursor cursor = list.cursor(reverse ? -1 : 0, reverse);
        for (long index = 0; cursor.hasElement() && index < maxComparisons && found.size() < maxMatches; index++) {
            if (cursor.matches(args.buffer(), args.offset(2), args.length(2)) && skip-- <= 0) {
                found.add(reverse ? list.size() - 1 - index : index);
            }
            cursor.advance();
        }
        return found;
    }

    /** {@code [RANK rank] [COUNT matches] [MAXLEN length]}. */
    private static final class LposOptions {
        private long rank = 1;
        private long count = -1;
        private long maxLength;

        static LposOptions parse(Args args) {
            LposOptions options = new LposOptions();
            for (int argIndex = 3; argIndex < args.count(); argIndex += 2) {
                if (argIndex + 1 == args.count()) {
                    throw CommandError.syntax();
                }
                options.parseOption(args, argIndex);
            }
            return options;
        }

        private void parseOption(Args args, int argIndex) {
            if (args.is(argIndex, "rank")) {
                rank = NumericArgs.parseLong(args, argIndex + 1);
                if (rank == Long.MIN_VALUE) {
                    throw new CommandError("ERR value is out of range, value must between " + -Long.MAX_VALUE + " and "
                            + Long.MAX_VALUE);
                }
                if (rank == 0) {
                    throw new CommandError(
                            "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second"
                                    + " ... or use negative to start from the end of the list");
                }
            } else if (args.is(argIndex, "count")) {
                count = NumericArgs.parseLong(args, argIndex + 1, 0, Long.MAX_VALUE, "ERR COUNT can't be negative");
            } else if (args.is(argIndex, "maxlen")) {
                maxLength =
                        NumericArgs.parseLong(args, argIndex + 1, 0, Long.MAX_VALUE, "ERR MAXLEN can't be negative");
            } else {
                throw CommandError.syntax();
            }
        }
    }
}
