package io.clusterjar.engine.command.hash;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.HashValue;
import org.jspecify.annotations.Nullable;

/** Read-only hash commands. */
final class HashReads {
    private HashReads() {}

    static CallOutcome hget(Call call) {
        return replyValue(call, call.read(1, HashValue.class), 2);
    }

    static CallOutcome hmget(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        int count = call.args().count();
        call.reply().array(count - 2L);
        for (int argIndex = 2; argIndex < count; argIndex++) {
            replyValue(call, hash, argIndex);
        }
        return call.reply().done();
    }

    private static CallOutcome replyValue(Call call, @Nullable HashValue hash, int argIndex) {
        Reply reply = call.reply();
        Args args = call.args();
        return hash != null && hash.writeValue(reply.out(), args.buffer(), args.offset(argIndex), args.length(argIndex))
                ? reply.done()
                : reply.nullBulk();
    }

    static CallOutcome hexists(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        Args args = call.args();
        return call.reply().integer(hash != null && hash.contains(args.buffer(), args.offset(2), args.length(2)));
    }

    static CallOutcome hlen(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        return call.reply().integer(hash == null ? 0 : hash.size());
    }

    static CallOutcome hstrlen(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        Args args = call.args();
        return call.reply().integer(hash == null ? 0 : hash.valueLength(args.buffer(), args.offset(2), args.length(2)));
    }

    static CallOutcome hgetAll(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        call.reply().map(hash == null ? 0 : hash.size());
        return replyAll(call.reply(), hash, true, true);
    }

    static CallOutcome hkeys(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        call.reply().array(hash == null ? 0 : hash.size());
        return replyAll(call.reply(), hash, true, false);
    }

    static CallOutcome hvals(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        call.reply().array(hash == null ? 0 : hash.size());
        return replyAll(call.reply(), hash, false, true);
    }

    private static CallOutcome replyAll(Reply reply, @Nullable HashValue hash, boolean fields, boolean values) {
        if (hash != null) {
            hash.writeAll(reply.out(), fields, values);
        }
        return reply.done();
    }
}
