package io.clusterjar.engine.command.hash;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.Listpack;
import io.clusterjar.engine.store.Slice;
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

    /** Replies with a field's value without an intermediate copy. */
    private static CallOutcome replyValue(Call call, @Nullable HashValue hash, int argIndex) {
        Reply reply = call.reply();
        Args args = call.args();
        if (hash == null) {
            return reply.nullBulk();
        }
        Listpack pack = hash.listpack();
        if (pack == null) {
            Slice value = hash.slice(args.buffer(), args.offset(argIndex), args.length(argIndex));
            return value == null ? reply.nullBulk() : reply.bulk(value.buffer(), value.offset(), value.length());
        }
        int at = hash.valueAt(args.buffer(), args.offset(argIndex), args.length(argIndex));
        return at == Listpack.NONE ? reply.nullBulk() : bulk(reply, pack, at);
    }

    private static CallOutcome bulk(Reply reply, Listpack pack, int at) {
        return pack.isInteger(at)
                ? reply.bulkInteger(pack.integer(at))
                : reply.bulk(pack.array(), pack.stringOffset(at), pack.stringLength(at));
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
        if (hash == null) {
            return call.reply().integer(0);
        }
        if (hash.listpack() == null) {
            Slice value = hash.slice(args.buffer(), args.offset(2), args.length(2));
            return call.reply().integer(value == null ? 0 : value.length());
        }
        byte[] value = hash.get(args.buffer(), args.offset(2), args.length(2));
        return call.reply().integer(value == null ? 0 : value.length);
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
        Listpack pack = hash == null ? null : hash.listpack();
        if (pack != null) {
            boolean field = true;
            for (int at = pack.first(); at != Listpack.NONE; at = pack.next(at)) {
                if (field ? fields : values) {
                    bulk(reply, pack, at);
                }
                field = !field;
            }
        } else if (hash != null) {
            hash.forEachSliceWhile((field, value) -> {
                if (fields) {
                    reply.bulk(field.buffer(), field.offset(), field.length());
                }
                if (values) {
                    reply.bulk(value.buffer(), value.offset(), value.length());
                }
                return true;
            });
        }
        return reply.done();
    }
}
