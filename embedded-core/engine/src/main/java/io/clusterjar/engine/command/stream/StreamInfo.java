package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.profile.StreamFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamConsumer;
import io.clusterjar.engine.store.StreamCursor;
import io.clusterjar.engine.store.StreamDelivery;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamLag;
import io.clusterjar.engine.store.StreamProducers;
import io.clusterjar.engine.store.StreamValue;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;

/** {@code XINFO}. */
final class StreamInfo {
    private static final int KEY = 2;
    private static final long DEFAULT_COUNT = 10;
    private static final int COMMON_FIELDS = 7;
    private static final int PRODUCER_FIELDS = 6;

    private StreamInfo() {}

    private static StreamValue requireStream(Call call) {
        StreamValue stream = call.read(KEY, StreamValue.class);
        if (stream == null) {
            throw new CommandError("ERR no such key");
        }
        return stream;
    }

    static CallOutcome consumers(Call call) {
        Reply reply = call.reply();
        StreamGroup group = requireStream(call).group(call.args().copy(3));
        if (group == null) {
            throw StreamGroups.noGroup(call.args(), 3, KEY);
        }
        reply.array(group.consumers().size());
        for (StreamConsumer consumer : group.consumers()) {
            boolean active = consumer.activeAtMs() != StreamConsumer.NEVER;
            reply.map(4);
            reply.field("name", consumer.name());
            reply.field("pending", consumer.pending().size());
            reply.field("idle", Math.max(0, call.nowMs() - consumer.seenAtMs()));
            reply.field("inactive", active ? call.nowMs() - consumer.activeAtMs() : StreamConsumer.NEVER);
        }
        return reply.done();
    }

    static CallOutcome groups(Call call) {
        Reply reply = call.reply();
        StreamValue stream = requireStream(call);
        reply.array(stream.groups().size());
        for (Map.Entry<byte[], StreamGroup> entry : stream.groups().entrySet()) {
            StreamGroup group = entry.getValue();
            reply.map(6);
            reply.field("name", entry.getKey());
            reply.field("consumers", group.consumers().size());
            reply.field("pending", group.pending().size());
            writeProgress(call, stream, group);
        }
        return reply.done();
    }

    private static void writeProgress(Call call, StreamValue stream, StreamGroup group) {
        Reply reply = call.reply();
        field(reply, "last-delivered-id", group.lastId());
        optionalField(reply, "entries-read", group.entriesRead(), group.entriesRead() != StreamGroup.UNKNOWN);
        OptionalLong lag = call.has(StreamFeature.LAG_IGNORES_TRIMMING)
                ? StreamLag.ignoringTrimming(stream, group)
                : stream.lag(group);
        optionalField(reply, "lag", lag.orElse(0), lag.isPresent());
    }

    static CallOutcome streamInfo(Call call) {
        StreamValue stream = requireStream(call);
        Args args = call.args();
        if (args.count() == 3) {
            return summary(call, stream);
        }
        boolean hasCount = args.count() == 6;
        if ((args.count() != 4 && !hasCount) || !args.is(3, "full") || (hasCount && !args.is(4, "count"))) {
            throw CommandError.wrongSubcommand(args);
        }
        long count = hasCount ? NumericArgs.parseLong(args, 5) : DEFAULT_COUNT;
        return full(call, stream, count < 0 ? DEFAULT_COUNT : count);
    }

    /** Starts the reply's map, to which the caller adds {@code moreFields}. */
    private static void writeCounters(Call call, StreamValue stream, int moreFields) {
        Reply reply = call.reply();
        boolean withProducers = call.has(StreamFeature.IDEMPOTENT_PRODUCERS);
        reply.map(COMMON_FIELDS + (withProducers ? PRODUCER_FIELDS : 0) + moreFields);
        reply.field("length", stream.length());
        reply.field("radix-tree-keys", stream.nodeCount());
        reply.field("radix-tree-nodes", stream.radixTreeNodes());
        field(reply, "last-generated-id", stream.lastId());
        field(reply, "max-deleted-entry-id", stream.maxDeletedId());
        reply.field("entries-added", stream.entriesAdded());
        field(reply, "recorded-first-entry-id", stream.firstId());
        if (withProducers) {
            StreamProducers producers = stream.producers();
            reply.field("idmp-duration", producers.durationSeconds());
            reply.field("idmp-maxsize", producers.maxSize());
            reply.field("pids-tracked", producers.producerCount(call.nowMs()));
            reply.field("iids-tracked", producers.recordCount(call.nowMs()));
            reply.field("iids-added", producers.added());
            reply.field("iids-duplicates", producers.duplicates());
        }
    }

    private static CallOutcome summary(Call call, StreamValue stream) {
        Reply reply = call.reply();
        writeCounters(call, stream, 3);
        reply.field("groups", stream.groups().size());
        writeEdgeEntry(reply, "first-entry", stream.cursor(StreamId.MIN, StreamId.MAX, false));
        writeEdgeEntry(reply, "last-entry", stream.cursor(StreamId.MIN, StreamId.MAX, true));
        return reply.done();
    }

    private static void writeEdgeEntry(Reply reply, String name, StreamCursor cursor) {
        reply.bulk(name);
        if (cursor.next()) {
            StreamReply.entry(reply, cursor);
        } else {
            reply.nullBulk();
        }
    }

    private static CallOutcome full(Call call, StreamValue stream, long count) {
        Reply reply = call.reply();
        boolean withReleased = call.has(StreamFeature.CLAIM_AND_RELEASE);
        writeCounters(call, stream, 2);
        reply.bulk("entries");
        StreamReply.entries(reply, stream.cursor(StreamId.MIN, StreamId.MAX, false), count);
        reply.bulk("groups");
        reply.array(stream.groups().size());
        for (Map.Entry<byte[], StreamGroup> entry : stream.groups().entrySet()) {
            StreamGroup group = entry.getValue();
            reply.map(withReleased ? 8 : 7);
            reply.field("name", entry.getKey());
            writeProgress(call, stream, group);
            reply.field("pel-count", group.pending().size());
            if (withReleased) {
                reply.field("nacked-count", group.releasedCount());
            }
            pending(reply, group.pending(), count, true);
            reply.bulk("consumers");
            reply.array(group.consumers().size());
            for (StreamConsumer consumer : group.consumers()) {
                reply.map(5);
                reply.field("name", consumer.name());
                reply.field("seen-time", consumer.seenAtMs());
                reply.field("active-time", consumer.activeAtMs());
                reply.field("pel-count", consumer.pending().size());
                pending(reply, consumer.pending(), count, false);
            }
        }
        return reply.done();
    }

    private static void pending(
            Reply reply, NavigableMap<StreamId, StreamDelivery> pending, long count, boolean withConsumer) {
        reply.bulk("pending");
        long remaining = count == 0 ? pending.size() : Math.min(count, pending.size());
        reply.array(remaining);
        for (Map.Entry<StreamId, StreamDelivery> entry : pending.entrySet()) {
            if (remaining-- == 0) {
                break;
            }
            reply.array(withConsumer ? 4 : 3);
            StreamReply.id(reply, entry.getKey());
            if (withConsumer) {
                reply.bulk(entry.getValue().consumerName());
            }
            reply.integer(entry.getValue().deliveredAtMs());
            reply.integer(entry.getValue().count());
        }
    }

    private static void field(Reply reply, String name, StreamId id) {
        reply.bulk(name);
        StreamReply.id(reply, id);
    }

    private static void optionalField(Reply reply, String name, long value, boolean present) {
        reply.bulk(name);
        if (present) {
            reply.integer(value);
        } else {
            reply.nullBulk();
        }
    }
}
