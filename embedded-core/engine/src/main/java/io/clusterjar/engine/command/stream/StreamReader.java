package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.Timeouts;
import io.clusterjar.engine.profile.StreamFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StreamConsumer;
import io.clusterjar.engine.store.StreamCursor;
import io.clusterjar.engine.store.StreamDelivery;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.store.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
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
    /** The argument of {@code CLAIM}, or -1. */
    private long minIdleMs = -1;
    /** The time until a pending entry can be claimed. */
    private long nextIdleInMs = Long.MAX_VALUE;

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
                if (call.isFromScript() && !call.has(StreamFeature.BLOCK_IN_SCRIPTS)) {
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
            } else if (remaining > 0 && args.is(argIndex, "claim") && call.has(StreamFeature.CLAIM_AND_RELEASE)) {
                requireGroupMode("CLAIM");
                minIdleMs =
                        NumericArgs.parseLong(args, ++argIndex, "ERR min-idle-time is not an integer or out of range");
                if (minIdleMs < 0) {
                    throw new CommandError("ERR min-idle-time must be a positive integer");
                }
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
            String plain = call.has(StreamFeature.LAST_ENTRY_IN_ERROR) ? ", '+', or '$'" : " or '$'";
            throw new CommandError("ERR Unbalanced '" + (grouped ? "xreadgroup" : "xread")
                    + "' list of streams: for each stream key an ID" + (grouped ? " or '>'" : plain)
                    + " must be specified.");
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

    private boolean isLastEntry(int argIndex) {
        return args.is(argIndex, "+") && call.has(StreamFeature.LAST_ENTRY);
    }

    private StreamId parseId(int argIndex, @Nullable StreamValue stream) {
        boolean lastEntry = isLastEntry(argIndex);
        if (lastEntry || args.is(argIndex, "$")) {
            if (grouped) {
                String id = args.text(argIndex);
                throw new CommandError("ERR The " + id + " ID is meaningless in the context of XREADGROUP: you want to "
                        + "read the history of this consumer by specifying a proper ID, or use the > ID to get new "
                        + "messages. The " + id + " ID would just return an empty result set.");
            }
            if (lastEntry
                    && stream != null
                    && stream.lastId().isZero()
                    && call.has(StreamFeature.LAST_ENTRY_REQUIRES_ID)) {
                throw new CommandError("ERR the stream last element ID is 0-0");
            }
            if (!lastEntry || stream == null || stream.length() == 0) {
                return stream == null || lastEntry ? StreamId.MIN : stream.lastId();
            }
            StreamId last = call.has(StreamFeature.LAST_ENTRY_SKIPS_DELETED) ? stream.edgeId(false) : null;
            return (last == null ? stream.lastId() : last).previous();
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
        if (timeoutMs < 0) {
            return reply.nullArray();
        }
        byte[][] request = args.toArray();
        CallOutcome outcome = call.blockForKeys(
                retryArgs(request, i -> after[i]), firstKey, firstKey + keys - 1, ValueType.STREAM, timeoutMs, grouped);
        if (!grouped) {
            call.retryAfterResetWith(db -> retryArgs(request, i -> lastId(db.find(request[firstKey + i]))));
        }
        if (nextIdleInMs != Long.MAX_VALUE) {
            call.retryBlockedAfter(nextIdleInMs);
        }
        return outcome;
    }

    /** Returns the command to retry after blocking, with {@code $} replaced by the last ID of each stream. */
    private Args retryArgs(byte[][] request, IntFunction<StreamId> lastIds) {
        byte[][] argv = request.clone();
        for (int i = 0; i < keys; i++) {
            int argIndex = firstKey + keys + i;
            if (argv[argIndex].length == 1 && argv[argIndex][0] == '$') {
                argv[argIndex] = lastIds.apply(i).text();
            }
        }
        return Args.of(argv);
    }

    private static StreamId lastId(@Nullable KeyEntry entry) {
        return entry != null && entry.value() instanceof StreamValue stream ? stream.lastId() : StreamId.MIN;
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
        byte[] name = groupName;
        assert name != null;
        byte[] key = args.copy(firstKey + i);
        boolean created = group.consumer(consumerName) == null;
        boolean propagateLast = call.has(StreamFeature.CLAIM_AND_RELEASE);
        if (created && noAck && !propagateLast) {
            StreamPropagation.propagateConsumer(call, key, name, consumerName);
        }
        StreamConsumer consumer = StreamConsumers.touch(call, firstKey + i, group, consumerName);
        boolean served = true;
        boolean history = !after[i].equals(StreamId.MAX);
        if (!history) {
            served = serveUndelivered(i, key, name, stream, group, consumer);
        } else {
            writeKey(i);
            replyPending(stream, group, consumer, after[i].next());
        }
        if (created && propagateLast && (noAck || consumer.pending().isEmpty())) { // Otherwise XCLAIM has created it.
            StreamPropagation.propagateConsumer(call, key, name, consumerName);
        }
        call.dirty(served && !(history && call.has(StreamFeature.HISTORY_READ_IS_CLEAN)) ? 1 : 0);
        return served;
    }

    /** Serves {@code >}: idle pending entries if {@code CLAIM} was given, then new entries. */
    private boolean serveUndelivered(
            int i, byte[] key, byte[] name, StreamValue stream, StreamGroup group, StreamConsumer consumer) {
        List<StreamId> idle = minIdleMs < 0 ? List.of() : findIdle(stream, group);
        StreamId last = stream.length() == 0 ? null : stream.edgeId(false);
        if (idle.isEmpty() && (last == null || !last.isAfter(group.lastId()))) {
            return false;
        }
        writeKey(i);
        int start = reply.out().length();
        for (StreamId id : idle) {
            StreamDelivery pending = group.pending().get(id);
            StreamCursor cursor = stream.cursor(id, id, false);
            if (pending == null || !cursor.next()) {
                throw new IllegalStateException("claimed entry " + id + " is missing");
            }
            StreamReply.claimedEntry(reply, cursor, call.nowMs() - pending.deliveredAtMs(), pending.count());
            group.redeliver(id, pending, consumer, call.nowMs(), StreamClaims.nextCount(call, pending));
            consumer.setActiveAt(call.nowMs());
            StreamPropagation.propagateClaim(call, key, name, group.lastId(), id.text(), pending);
        }
        long max = count == 0 ? Long.MAX_VALUE : count - idle.size();
        long delivered = group.lastId().equals(StreamId.MAX) ? 0 : deliver(key, name, stream, group, consumer, max);
        reply.out().insertArrayHeader(start, idle.size() + delivered);
        return true;
    }

    /** Returns the existing entries that {@code CLAIM} takes, and records when the next one becomes idle. */
    private List<StreamId> findIdle(StreamValue stream, StreamGroup group) {
        List<StreamId> idle = new ArrayList<>();
        for (Map.Entry<StreamDelivery, StreamId> pending : group.claimOrder().entrySet()) {
            if (count != 0 && idle.size() == count) {
                break;
            }
            long idleMs = Math.max(0, call.nowMs() - pending.getKey().deliveredAtMs());
            if (pending.getKey().consumer() != null && idleMs < minIdleMs) {
                nextIdleInMs = Math.min(nextIdleInMs, minIdleMs - idleMs);
                break;
            }
            if (stream.contains(pending.getValue())) {
                idle.add(pending.getValue());
            }
        }
        return idle;
    }

    /** Delivers up to {@code max} entries after the group's last delivered ID, and returns their number. */
    private long deliver(
            byte[] key, byte[] name, StreamValue stream, StreamGroup group, StreamConsumer consumer, long max) {
        StreamId previous = group.lastId();
        boolean propagatePrevious = call.has(StreamFeature.CLAIM_AND_RELEASE);
        long found = 0;
        StreamCursor cursor = stream.cursor(previous.next(), StreamId.MAX, false);
        while (found < max && cursor.next()) {
            StreamId id = cursor.id();
            if (group.lastId().isBefore(stream.firstId()) && call.has(StreamFeature.READ_COUNTER_RECOMPUTED)) {
                group.entriesRead(StreamGroup.UNKNOWN);
            }
            stream.advance(group, id);
            if (minIdleMs < 0) {
                StreamReply.entry(reply, cursor);
            } else {
                StreamReply.claimedEntry(reply, cursor, 0, 0);
            }
            if (!noAck) {
                StreamDelivery delivery = recordDelivery(group, consumer, id);
                StreamId lastId = propagatePrevious ? previous : id;
                StreamPropagation.propagateClaim(call, key, name, lastId, id.text(), delivery);
            }
            found++;
        }
        if (found > 0 && (noAck || call.has(StreamFeature.READ_COUNTER_PROPAGATED))) {
            StreamPropagation.propagateGroupId(call, key, name, group);
        }
        return found;
    }

    /** Records a delivery. The entry can already be pending if the group's ID was moved back. */
    private StreamDelivery recordDelivery(StreamGroup group, StreamConsumer consumer, StreamId id) {
        consumer.setActiveAt(call.nowMs());
        StreamDelivery pending = group.pending().get(id);
        if (pending == null) {
            return group.deliver(id, consumer, call.nowMs(), 1);
        }
        group.redeliver(id, pending, consumer, call.nowMs(), 1);
        return pending;
    }

    /** Replies with the consumer's pending entries. A deleted entry has its ID and a null body. */
    private void replyPending(StreamValue stream, StreamGroup group, StreamConsumer consumer, StreamId from) {
        int start = reply.out().length();
        long found = 0;
        for (Map.Entry<StreamId, StreamDelivery> pending :
                consumer.pending().tailMap(from, true).entrySet()) {
            if (count != 0 && found == count) {
                break;
            }
            StreamDelivery delivery = pending.getValue();
            if (StreamReply.entry(reply, stream, pending.getKey())) {
                group.redeliver(
                        pending.getKey(), delivery, consumer, call.nowMs(), StreamClaims.nextCount(call, delivery));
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
