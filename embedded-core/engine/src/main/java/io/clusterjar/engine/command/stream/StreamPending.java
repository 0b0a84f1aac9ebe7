package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamConsumer;
import io.clusterjar.engine.store.StreamDelivery;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/** {@code XACK} and {@code XPENDING}. */
final class StreamPending {
    private StreamPending() {}

    static CallOutcome xack(Call call) {
        Args args = call.args();
        StreamValue stream = call.read(1, StreamValue.class);
        StreamGroup group = stream == null ? null : stream.group(args.copy(2));
        if (group == null) {
            return call.reply().integer(0);
        }
        StreamId[] ids = StreamIds.parseStrict(args, 3, args.count() - 3);
        int acknowledged = 0;
        for (StreamId id : ids) {
            acknowledged += group.acknowledge(id) ? 1 : 0;
        }
        call.dirty(acknowledged);
        return call.reply().integer(acknowledged);
    }

    static CallOutcome xpending(Call call) {
        Args args = call.args();
        int argCount = args.count();
        if (argCount == 3) {
            return summary(call.reply(), group(call));
        }
        if (argCount < 6 || argCount > 9) {
            throw CommandError.syntax();
        }
        int startArg = 3;
        long minIdleMs = 0;
        if (args.is(3, "idle")) {
            minIdleMs = NumericArgs.parseLong(args, 4);
            if (argCount < 8) {
                throw CommandError.syntax();
            }
            startArg = 5;
        }
        long count = NumericArgs.parseLong(args, startArg + 2);
        StreamId start = StreamIds.parseStart(args, startArg);
        StreamId end = StreamIds.parseEnd(args, startArg + 1);
        StreamGroup group = group(call);
        NavigableMap<StreamId, StreamDelivery> pending = group.pending();
        if (startArg + 3 < argCount) {
            StreamConsumer consumer = group.consumer(args.copy(startArg + 3));
            if (consumer == null) {
                return call.reply().array(0);
            }
            pending = consumer.pending();
        }
        return start.isAfter(end)
                ? call.reply().array(0)
                : list(call, pending.subMap(start, true, end, true), minIdleMs, count);
    }

    private static StreamGroup group(Call call) {
        return StreamGroups.requireGroup(call.args(), call.read(1, StreamValue.class), 1, 2);
    }

    /** Replies with the pending count, the lowest and highest ID, and the count per consumer. */
    private static CallOutcome summary(Reply reply, StreamGroup group) {
        reply.array(4);
        reply.integer(group.pending().size());
        if (group.pending().isEmpty()) {
            reply.nullBulk();
            reply.nullBulk();
            return reply.nullArray();
        }
        StreamReply.id(reply, group.pending().firstKey());
        StreamReply.id(reply, group.pending().lastKey());
        List<StreamConsumer> withPending = group.consumers().stream()
                .filter(consumer -> !consumer.pending().isEmpty())
                .toList();
        reply.array(withPending.size());
        for (StreamConsumer consumer : withPending) {
            reply.array(2);
            reply.bulk(consumer.name());
            reply.bulkInteger(consumer.pending().size());
        }
        return reply.done();
    }

    private static CallOutcome list(
            Call call, NavigableMap<StreamId, StreamDelivery> pending, long minIdleMs, long count) {
        Reply reply = call.reply();
        int start = reply.out().length();
        long found = 0;
        for (Map.Entry<StreamId, StreamDelivery> entry : pending.entrySet()) {
            if (found >= count) {
                break;
            }
            StreamDelivery delivery = entry.getValue();
            long idleMs = call.nowMs() - delivery.deliveredAtMs();
            boolean released = delivery.consumer() == null;
            if (released || minIdleMs == 0 || idleMs >= minIdleMs) {
                reply.array(4);
                StreamReply.id(reply, entry.getKey());
                reply.bulk(delivery.consumerName());
                reply.integer(released ? -1 : Math.max(0, idleMs));
                reply.integer(delivery.count());
                found++;
            }
        }
        reply.out().insertArrayHeader(start, found);
        return reply.done();
    }
}
