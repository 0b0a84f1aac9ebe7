package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.profile.StreamFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamConsumer;
import io.clusterjar.engine.store.StreamDelivery;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code XCLAIM} and {@code XAUTOCLAIM}, which transfer pending entries to another consumer. */
final class StreamClaims {
    private static final long DEFAULT_COUNT = 100;
    /** Pending entries scanned per unit of COUNT. */
    private static final long ATTEMPTS_FACTOR = 10;

    private static final long MAX_COUNT = Long.MAX_VALUE / 16;

    private final Call call;
    private final Reply reply;
    private final byte[] key;
    private final byte[] groupName;
    private final StreamValue stream;
    private final StreamGroup group;
    private final StreamConsumer consumer;
    private final long minIdleMs;
    private final boolean justId;

    private StreamClaims(Call call, StreamValue stream, StreamGroup group, long minIdleMs, boolean justId) {
        this.call = call;
        this.reply = call.reply();
        this.key = call.args().copy(1);
        this.groupName = call.args().copy(2);
        this.stream = stream;
        this.group = group;
        this.minIdleMs = Math.max(0, minIdleMs);
        this.justId = justId;
        consumer = StreamConsumers.touch(call, 1, group, call.args().copy(3));
    }

    static CallOutcome xclaim(Call call) {
        Args args = call.args();
        StreamValue stream = call.read(1, StreamValue.class);
        StreamGroup group = StreamGroups.requireGroup(args, stream, 1, 2);
        assert stream != null;
        long minIdleMs = NumericArgs.parseLong(args, 4, "ERR Invalid min-idle-time argument for XCLAIM");
        List<StreamId> ids = parseIds(args);
        Options options = Options.parse(call, 5 + ids.size());
        call.propagateNothing(); // Claims are propagated entry by entry.
        boolean advanced = options.lastId.isAfter(group.lastId());
        if (advanced) {
            group.lastId(options.lastId);
        }
        StreamClaims claims = new StreamClaims(call, stream, group, minIdleMs, options.justId);
        int start = call.reply().out().length();
        int claimed = 0;
        boolean propagated = false;
        for (int i = 0; i < ids.size(); i++) {
            StreamId id = ids.get(i);
            byte[] text = args.copy(5 + i);
            StreamDelivery pending = group.pending().get(id);
            if (!stream.contains(id)) {
                if (pending != null) {
                    claims.removePending(id, text, pending);
                    propagated = true;
                }
            } else if ((pending != null && claims.isIdle(pending)) || (pending == null && options.force)) {
                claims.claim(id, text, pending, options.deliveredAtMs, options.retryCount);
                claimed++;
                propagated = true;
            }
        }
        if (advanced && !propagated) {
            StreamPropagation.propagateGroupId(call, claims.key, claims.groupName, group);
            call.dirty(1);
        }
        if (claimed > 0 && options.deliveredAtMs < call.nowMs() && call.has(StreamFeature.CLAIM_AND_RELEASE)) {
            call.signalKeyReady(1); // A blocked XREADGROUP CLAIM can now be served earlier.
        }
        call.reply().out().insertArrayHeader(start, claimed);
        return call.reply().done();
    }

    /** Parses IDs from argument 5 up to the first argument that is not an ID. */
    private static List<StreamId> parseIds(Args args) {
        List<StreamId> ids = new ArrayList<>();
        for (int argIndex = 5; argIndex < args.count(); argIndex++) {
            StreamId id = StreamIds.tryParseStrict(args, argIndex);
            if (id == null) {
                break;
            }
            ids.add(id);
        }
        return ids;
    }

    static CallOutcome xautoclaim(Call call) {
        Args args = call.args();
        call.readEntry(1); // Counts as a lookup even if the arguments are invalid.
        long minIdleMs = NumericArgs.parseLong(args, 4, "ERR Invalid min-idle-time argument for XAUTOCLAIM");
        StreamId start = StreamIds.parseStart(args, 5);
        long count = DEFAULT_COUNT;
        boolean justId = false;
        for (int argIndex = 6; argIndex < args.count(); argIndex++) {
            if (args.is(argIndex, "count") && argIndex + 1 < args.count()) {
                count = NumericArgs.parseLong(args, ++argIndex, 1, MAX_COUNT, "ERR COUNT must be > 0");
            } else if (args.is(argIndex, "justid")) {
                justId = true;
            } else {
                throw CommandError.syntax();
            }
        }
        StreamValue stream = Call.cast(call.peekEntry(1), StreamValue.class);
        StreamGroup group = StreamGroups.requireGroup(args, stream, 1, 2);
        assert stream != null;
        call.propagateNothing();
        return new StreamClaims(call, stream, group, minIdleMs, justId).claimFrom(start, count);
    }

    private CallOutcome claimFrom(StreamId start, long count) {
        List<StreamId> deleted = new ArrayList<>();
        int at = reply.out().length();
        int claimed = 0;
        long remaining = count;
        StreamId next = start;
        boolean more = true;
        for (long attempts = count * ATTEMPTS_FACTOR; attempts > 0 && remaining > 0; attempts--) {
            Map.Entry<StreamId, StreamDelivery> pending = group.pending().ceilingEntry(next);
            more = pending != null;
            if (pending == null) {
                break;
            }
            StreamId id = pending.getKey();
            if (!stream.contains(id)) {
                removePending(id, id.text(), pending.getValue());
                deleted.add(id);
                remaining--;
            } else if (isIdle(pending.getValue())) {
                claim(id, id.text(), pending.getValue(), call.nowMs(), -1);
                claimed++;
                remaining--;
            }
            more = !id.equals(StreamId.MAX);
            next = id.next();
        }
        StreamId cursor = more ? group.pending().ceilingKey(next) : null;
        reply.out().insertArrayHeader(at, claimed);
        int end = reply.out().length();
        StreamReply.id(reply, cursor == null ? StreamId.MIN : cursor);
        reply.out().moveBefore(at, end);
        reply.out().insertArrayHeader(at, 3);
        reply.array(deleted.size());
        for (StreamId id : deleted) {
            StreamReply.id(reply, id);
        }
        return reply.done();
    }

    /** Returns the delivery count after another delivery. The count that {@code XNACK FATAL} sets does not wrap. */
    static long nextCount(Call call, StreamDelivery pending) {
        boolean saturated = pending.count() == Long.MAX_VALUE && call.has(StreamFeature.CLAIM_AND_RELEASE);
        return saturated ? pending.count() : pending.count() + 1;
    }

    private boolean isIdle(StreamDelivery pending) {
        return minIdleMs == 0 || pending.consumer() == null || call.nowMs() - pending.deliveredAtMs() >= minIdleMs;
    }

    /** Removes a deleted entry from the pending entries list (PEL). */
    private void removePending(StreamId id, byte[] text, StreamDelivery pending) {
        if (pending.consumer() == null) {
            StreamPropagation.propagateAck(call, key, groupName, text);
        } else {
            StreamPropagation.propagateClaim(call, key, groupName, group.lastId(), text, pending);
        }
        call.dirty(1);
        group.acknowledge(id);
    }

    private void claim(
            StreamId id, byte[] text, @Nullable StreamDelivery existing, long deliveredAtMs, long retryCount) {
        StreamDelivery pending = existing == null ? group.deliver(id, consumer, deliveredAtMs, 1) : existing;
        long deliveryCount = retryCount >= 0 ? retryCount : justId ? pending.count() : nextCount(call, pending);
        group.redeliver(id, pending, consumer, deliveredAtMs, deliveryCount);
        if (justId) {
            StreamReply.id(reply, id);
        } else {
            StreamReply.entry(reply, stream, id);
        }
        consumer.setActiveAt(call.nowMs());
        StreamPropagation.propagateClaim(call, key, groupName, group.lastId(), text, pending);
        call.dirty(1);
    }

    /** {@code [IDLE ms] [TIME ms] [RETRYCOUNT count] [FORCE] [JUSTID] [LASTID id]}. */
    private static final class Options {
        private boolean force;
        private boolean justId;
        private long retryCount = -1;
        private long deliveredAtMs = -1;
        private StreamId lastId = StreamId.MIN;

        static Options parse(Call call, int from) {
            Options options = new Options();
            Args args = call.args();
            long nowMs = call.nowMs();
            for (int argIndex = from; argIndex < args.count(); argIndex++) {
                boolean more = argIndex + 1 < args.count();
                if (args.is(argIndex, "force")) {
                    options.force = true;
                } else if (args.is(argIndex, "justid")) {
                    options.justId = true;
                } else if (more && args.is(argIndex, "idle")) {
                    options.deliveredAtMs = nowMs - number(args, ++argIndex, "IDLE");
                } else if (more && args.is(argIndex, "time")) {
                    options.deliveredAtMs = number(args, ++argIndex, "TIME");
                } else if (more && args.is(argIndex, "retrycount")) {
                    options.retryCount = number(args, ++argIndex, "RETRYCOUNT");
                } else if (more && args.is(argIndex, "lastid")) {
                    options.lastId = StreamIds.parseStrict(args, ++argIndex);
                } else {
                    throw new CommandError("ERR Unrecognized XCLAIM option '" + args.text(argIndex) + "'");
                }
            }
            if (options.deliveredAtMs < 0 || options.deliveredAtMs > nowMs) {
                options.deliveredAtMs = nowMs; // The client's clock can be ahead of the node's.
            }
            return options;
        }

        private static long number(Args args, int argIndex, String option) {
            return NumericArgs.parseLong(args, argIndex, "ERR Invalid " + option + " option argument for XCLAIM");
        }
    }
}
