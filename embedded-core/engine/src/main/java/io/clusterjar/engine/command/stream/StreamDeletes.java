package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamReferences;
import io.clusterjar.engine.store.StreamValue;
import org.jspecify.annotations.Nullable;

/** {@code XDELEX} and {@code XACKDEL}, which delete entries with regard to consumer groups. */
final class StreamDeletes {
    private static final int NOT_FOUND = -1;
    private static final int DELETED = 1;
    private static final int REFERENCED = 2;

    private StreamReferences references = StreamReferences.KEEPREF;
    private int firstId;
    private int idCount;

    private StreamDeletes(Args args, int from) {
        boolean hasPolicy = false;
        for (int argIndex = from; argIndex < args.count(); argIndex++) {
            StreamReferences policy = hasPolicy ? null : policy(args, argIndex);
            if (policy != null) {
                references = policy;
                hasPolicy = true;
            } else if (args.is(argIndex, "ids") && argIndex + 1 < args.count()) {
                long count = NumericArgs.parseLong(
                        args, ++argIndex, 1, Long.MAX_VALUE, "ERR Number of IDs must be a positive integer");
                firstId = argIndex + 1;
                if (count > args.count() - firstId) {
                    throw new CommandError("ERR The `numids` parameter must match the number of arguments");
                }
                idCount = (int) count;
                argIndex += idCount;
            } else {
                throw CommandError.syntax();
            }
        }
        if (idCount == 0) {
            throw new CommandError("ERR IDS option is required");
        }
    }

    /** Returns the policy that an argument names, or null. */
    static @Nullable StreamReferences policy(Args args, int argIndex) {
        if (args.is(argIndex, "keepref")) {
            return StreamReferences.KEEPREF;
        } else if (args.is(argIndex, "delref")) {
            return StreamReferences.DELREF;
        }
        return args.is(argIndex, "acked") ? StreamReferences.ACKED : null;
    }

    static CallOutcome xdelex(Call call) {
        StreamValue stream = call.write(1, StreamValue.class);
        return new StreamDeletes(call.args(), 2).delete(call, stream, null);
    }

    static CallOutcome xackdel(Call call) {
        StreamValue stream = call.write(1, StreamValue.class);
        StreamGroup group = stream == null ? null : stream.group(call.args().copy(2));
        return new StreamDeletes(call.args(), 3).delete(call, group == null ? null : stream, group);
    }

    /** Deletes the entries. With a group, it deletes only those that it could acknowledge. */
    private CallOutcome delete(Call call, @Nullable StreamValue stream, @Nullable StreamGroup group) {
        Reply reply = call.reply();
        if (stream == null) {
            reply.array(idCount);
            for (int i = 0; i < idCount; i++) {
                reply.integer(NOT_FOUND);
            }
            return reply.done();
        }
        StreamId[] ids = StreamIds.parseStrict(call.args(), firstId, idCount);
        long before = stream.length();
        reply.array(idCount);
        for (StreamId id : ids) {
            if (group != null && !group.acknowledge(id)) {
                reply.integer(NOT_FOUND);
                continue;
            }
            call.dirty(group == null ? 0 : 1);
            if (references.release(stream, id)) {
                reply.integer(stream.delete(id) || group != null ? DELETED : NOT_FOUND);
            } else {
                reply.integer(REFERENCED);
            }
        }
        if (stream.length() < before) {
            call.changed(1, KeyEvent.STREAM, "xdel");
            call.dirty(before - stream.length() - 1);
        }
        return reply.done();
    }
}
