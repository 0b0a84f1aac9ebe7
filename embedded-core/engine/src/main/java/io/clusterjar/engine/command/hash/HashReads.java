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
        return replyValue(call, readForField(call), 2);
    }

    /** Returns the hash, or null if it is missing or the field at argument 2 has expired. */
    private static @Nullable HashValue readForField(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        Args args = call.args();
        return hash != null && hash.hasTtls() && ExpiredFields.expireOne(call, args.copy(1), hash, args.copy(2))
                ? null
                : hash;
    }

    static CallOutcome hmget(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        int count = call.args().count();
        call.reply().array(count - 2L);
        ExpiredFields expired = hash != null && hash.hasTtls() ? new ExpiredFields(call, hash) : null;
        for (int argIndex = 2; argIndex < count; argIndex++) {
            replyValue(call, expired != null && expired.check(call.args().copy(argIndex)) ? null : hash, argIndex);
        }
        if (expired != null) {
            expired.finishLookup();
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
        HashValue hash = readForField(call);
        Args args = call.args();
        return call.reply().integer(hash != null && hash.contains(args.buffer(), args.offset(2), args.length(2)));
    }

    static CallOutcome hlen(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        return call.reply().integer(hash == null ? 0 : hash.size());
    }

    static CallOutcome hstrlen(Call call) {
        HashValue hash = readForField(call);
        Args args = call.args();
        return call.reply().integer(hash == null ? 0 : hash.valueLength(args.buffer(), args.offset(2), args.length(2)));
    }

    static CallOutcome hgetAll(Call call) {
        return replyAll(call, true, true);
    }

    static CallOutcome hkeys(Call call) {
        return replyAll(call, true, false);
    }

    static CallOutcome hvals(Call call) {
        return replyAll(call, false, true);
    }

    /** Omits expired fields, but does not delete them. */
    private static CallOutcome replyAll(Call call, boolean fields, boolean values) {
        HashValue hash = call.read(1, HashValue.class);
        Reply reply = call.reply();
        int expired =
                hash != null && hash.hasTtls() ? ExpiredFields.all(call, hash).size() : 0;
        int count = hash == null ? 0 : hash.size() - expired;
        if (fields && values) {
            reply.map(count);
        } else {
            reply.array(count);
        }
        if (hash != null && expired == 0) {
            hash.writeAll(reply.out(), fields, values);
        } else if (hash != null) {
            hash.forEachSliceWhile((field, value) -> {
                boolean live = !ExpiredFields.isExpired(call, hash, field.toBytes());
                if (live && fields) {
                    reply.bulk(field.buffer(), field.offset(), field.length());
                }
                if (live && values) {
                    reply.bulk(value.buffer(), value.offset(), value.length());
                }
                return true;
            });
        }
        return reply.done();
    }
}
