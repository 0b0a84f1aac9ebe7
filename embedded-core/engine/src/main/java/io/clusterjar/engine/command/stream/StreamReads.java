package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;

/** {@code XLEN}, {@code XRANGE} and {@code XREVRANGE}. */
final class StreamReads {
    private StreamReads() {}

    static CallOutcome xlen(Call call) {
        StreamValue stream = call.read(1, StreamValue.class);
        return call.reply().integer(stream == null ? 0 : stream.length());
    }

    static CallOutcome xrange(Call call, boolean reverse) {
        Args args = call.args();
        StreamId start = StreamIds.parseStart(args, reverse ? 3 : 2);
        StreamId end = StreamIds.parseEnd(args, reverse ? 2 : 3);
        long count = -1;
        for (int argIndex = 4; argIndex < args.count(); argIndex += 2) {
            if (!args.is(argIndex, "count") || argIndex + 1 == args.count()) {
                throw CommandError.syntax();
            }
            count = Math.max(0, NumericArgs.parseLong(args, argIndex + 1));
        }
        StreamValue stream = call.read(1, StreamValue.class);
        if (stream == null) {
            return call.reply().array(0);
        }
        if (count == 0) {
            return call.reply().nullArray();
        }
        StreamReply.entries(call.reply(), stream.cursor(start, end, reverse), Math.max(0, count));
        return call.reply().done();
    }
}
