package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.Timeouts;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamConsumer;
import io.clusterjar.engine.store.StreamCursor;
import io.clusterjar.engine.store.StreamDelivery;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.store.ValueType;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code XREAD} and {@code XREADGROUP}. In a group, {@code >} reads entries that were never delivered, and any other ID
 * reads the consumer's pending entries.
 */
final class StreamReader {
    private final Call call;
    private final Args args;
    private final Reply reply;
    private final boolean grouped;
    private long timeoutMs = -1;
    private long count;
    private boolean noAck;
    private byte @Nullable [] groupName;
    private byte[] consumerName = {};
    private int firstKey;
    private int keys;
    private StreamId[] after = {};
    private @Nullable StreamGroup[] groups = {};

    private StreamReader(Call call, boolean grouped) {
        this.call = call;
        this.args = call.args();
        this.reply = call.reply();
        this.grouped = grouped;
    }

    static CallOutcome read(Call call, boolean grouped) {
        StreamReader reader = new StreamReader(call, grouped);
        call.propagateNothing(); // Deliveries are propagated entry by entry.
        reader.parseOptions();
        reader.parseIds();
        return reader.serve();
    }

    private void parseOptions() {
        for (int argIndex = 1; argIndex < args.count() && firstKey == 0; argIndex++) {
            int remaining = args.count() - argIndex - 1;
            if (remaining > 0 && args.is(argIndex, "block")) {
                if (call.isFromScript()) {
                    throw new CommandError(
                            "ERR " + args.text(0) + " command is not allowed with BLOCK option from scripts");
                }
                timeoutMs = Timeouts.ms(call, ++argIndex);
            } else if (remaining > 0 && args.is(argIndex, "count")) {
                count = Math.max(0, NumericArgs.parseLong(args, ++argIndex));
            } else if (remaining > 0 && args.is(argIndex, "streams")) {
                parseStreams(argIndex + 1);
            } else if (remaining > 1 && args.is(argIndex, "group")) {
                requireGroupMode("GROUP");
                groupName = args.copy(++argIndex);
                consumerName = args.copy(++argIndex);
            } else if (args.is(argIndex, "noack")) {
                requireGroupMode("NOACK");
                noAck = true;
            } else {
                throw CommandError.syntax();
            }
        }
        if (firstKey == 0) {
            throw CommandError.syntax();
        }
        if (grouped && groupName == null) {
            throw new CommandError("ERR Missing GROUP option for XREADGROUP");
        }
    }

    private void parseStreams(int argIndex) {
        if ((args.count() - argIndex) % 2 != 0) {
            throw new CommandError("ERR Unbalanced '" + (grouped ? "xreadgroup" : "xread")
                    + "' list of streams: for each stream key an ID or '" + (grouped ? '>' : '$')
                    + "' must be specified.");
        }
        firstKey = argIndex;
        keys = (args.count() - argIndex) / 2;
    }

    private void requireGroupMode(String option) {
        if (!grouped) {
            throw new CommandError(
                    "ERR The " + option + " option is only supported by XREADGROUP. You called XREAD instead.");
        }
    }

    private void parseIds() {
        after = new StreamId[keys];
        groups = new StreamGroup[keys];
        for (int i = 0; i < keys; i++) {
            StreamValue stream = call.read(firstKey + i, StreamValue.class);
            if (groupName != null) {
                groups[i] = group(stream, groupName, firstKey + i);
            }
            after[i] = parseId(firstKey + keys + i, stream);
        }
    }

    private StreamGroup group(@Nullable StreamValue stream, byte[] name, int key) {
        StreamGroup group = stream == null ? null : stream.group(name);
        if (group == null) {
            throw new CommandError("NOGROUP No such key '" + args.text(key) + "' or consumer group '"
                    + io.clusterjar.engine.util.Bytes.text(name) + "' in XREADGROUP with GROUP option");
        }
        return group;
    }

    private StreamId parseId(int argIndex, @Nullable StreamValue stream) {
        if (args.is(argIndex, "$")) {
            if (grouped) {
                throw new CommandError("ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the "
                        + "history of this consumer by specifying a proper ID, or use the > ID to get new messages. "
                        + "The $ ID would just return an empty result set.");
            }
            return stream == null ? StreamId.MIN : stream.lastId();
        }
        if (args.is(argIndex, ">")) {
            if (!grouped) {
                throw new CommandError("ERR The > ID can be specified only when calling XREADGROUP using the GROUP "
                        + "<group> <consumer> option.");
            }
            return StreamId.MAX;
        }
        return StreamIds.parseStrict(args, argIndex);
    }

    private CallOutcome serve() {
        int start = reply.out().length();
        int served = 0;
        for (int i = 0; i < keys; i++) {
            StreamValue stream = call.read(firstKey + i, StreamValue.class);
            StreamGroup group = groups[i];
            if (stream != null && (group != null ? serveGroup(i, stream, group) : servePlain(i, stream))) {
                served++;
            }
        }
        if (served > 0) {
            if (reply.out().version() == 2) {
                reply.out().insertArrayHeader(start, served);
            } else {
                reply.out().insertMapHeader(start, served);
            }
            return reply.done();
        }
        return timeoutMs < 0
                ? reply.nullArray()
                : call.blockForKeys(retryArgs(), firstKey, firstKey + keys - 1, ValueType.STREAM, timeoutMs, grouped);
    }

    /** Returns the command to retry after blocking, with {@code $} replaced by the last ID at the time of blocking. */
    private Args retryArgs() {
        byte[][] argv = args.toArray();
        for (int i = 0; i < keys; i++) {
            int argIndex = firstKey + keys + i;
            argv[argIndex] = args.is(argIndex, "$") ? after[i].text() : argv[argIndex];
        }
        return Args.of(argv);
    }

    private void writeKey(int i) {
        if (reply.out().version() == 2) {
            reply.array(2);
        }
        reply.bulk(args.buffer(), args.offset(firstKey + i), args.length(firstKey + i));
    }

    private boolean servePlain(int i, StreamValue stream) {
        StreamId last = stream.length() == 0 ? null : stream.edgeId(false);
        if (last == null || !last.isAfter(after[i])) {
            return false;
        }
        writeKey(i);
        StreamReply.entries(reply, stream.cursor(after[i].next(), StreamId.MAX, false), count);
        return true;
    }

    private boolean serveGroup(int i, StreamValue stream, StreamGroup group) {
        byte[] key = args.copy(firstKey + i);
        StreamConsumer consumer = consumer(firstKey + i, key, group);
        if (!after[i].equals(StreamId.MAX)) {
            writeKey(i);
            replyPending(stream, consumer, after[i].next());
            call.dirty(1);
            return true;
        }
        StreamId last = stream.length() == 0 ? null : stream.edgeId(false);
        if (last == null || !last.isAfter(group.lastId())) {
            return false;
        }
        writeKey(i);
        deliver(key, stream, group, consumer);
        call.dirty(1);
        return true;
    }

    private StreamConsumer consumer(int argIndex, byte[] key, StreamGroup group) {
        if (noAck && groupName != null && group.consumer(consumerName) == null) {
            StreamPropagation.propagateConsumer(call, key, groupName, consumerName);
        }
        return StreamConsumers.touch(call, argIndex, group, consumerName);
    }

    /** Delivers the entries after the group's last delivered ID. */
    private void deliver(byte[] key, StreamValue stream, StreamGroup group, StreamConsumer consumer) {
        byte[] name = groupName;
        assert name != null;
        int start = reply.out().length();
        long found = 0;
        StreamCursor cursor = stream.cursor(group.lastId().next(), StreamId.MAX, false);
        while ((count == 0 || found < count) && cursor.next()) {
            StreamId id = cursor.id();
            stream.advance(group, id);
            StreamReply.entry(reply, cursor);
            if (!noAck) {
                StreamDelivery delivery = recordDelivery(group, consumer, id);
                StreamPropagation.propagateClaim(call, key, name, group, id.text(), delivery);
            }
            found++;
        }
        if (noAck && found > 0) {
            StreamPropagation.propagateGroupId(call, key, name, group);
        }
        reply.out().insertArrayHeader(start, found);
    }

    /** Records a delivery. The entry can already be pending if the group's ID was moved back. */
    private StreamDelivery recordDelivery(StreamGroup group, StreamConsumer consumer, StreamId id) {
        consumer.setActiveAt(call.nowMs());
        StreamDelivery pending = group.pending().get(id);
        if (pending == null) {
            return group.deliver(id, consumer, call.nowMs(), 1);
        }
        group.assign(id, pending, consumer);
        pending.setDelivered(call.nowMs(), 1);
        return pending;
    }

    /** Replies with the consumer's pending entries. A deleted entry has its ID and a null body. */
    private void replyPending(StreamValue stream, StreamConsumer consumer, StreamId from) {
        int start = reply.out().length();
        long found = 0;
        for (Map.Entry<StreamId, StreamDelivery> pending :
                consumer.pending().tailMap(from, true).entrySet()) {
            if (count != 0 && found == count) {
                break;
            }
            StreamDelivery delivery = pending.getValue();
            if (StreamReply.entry(reply, stream, pending.getKey())) {
                delivery.setDelivered(call.nowMs(), delivery.count() + 1);
            } else {
                reply.array(2);
                StreamReply.id(reply, pending.getKey());
                reply.nullArray();
            }
            found++;
        }
        reply.out().insertArrayHeader(start, found);
    }
}
