package io.clusterjar.engine.command.hash;

import static io.clusterjar.engine.util.Bytes.decimal;
import static io.clusterjar.engine.util.Bytes.latin1;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.hash.FieldRequest.Option;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** {@code HGETEX} and {@code HGETDEL}, which return fields and then change them. */
final class HashGetAndChange {
    private HashGetAndChange() {}

    static CallOutcome hgetDel(Call call) {
        Args args = call.args();
        boolean valkey = ExpiredFields.isValkey(call);
        FieldRequest early = valkey ? ValkeyFieldSyntax.fieldsOnly(args, ValkeyFieldSyntax.WRONG_COUNT) : null;
        HashValue hash = call.write(1, HashValue.class);
        FieldRequest request = early != null ? early : RedisFieldSyntax.fieldsOnly(args);
        if (hash == null) {
            return replyNulls(call, request);
        }
        List<byte[]> fields = FieldCommands.fields(args, request);
        List<byte[]> deleted = replyAndChange(call, hash, fields, hash::remove);
        FieldCommands.changed(call, "hdel", deleted);
        if (!valkey && !deleted.isEmpty()) {
            call.propagateAs(FieldCommands.command(fields, latin1("HDEL"), args.copy(1)));
        }
        HashWrites.deleteKeyIfEmpty(call, hash);
        return call.reply().done();
    }

    static CallOutcome hgetEx(Call call) {
        Args args = call.args();
        boolean valkey = ExpiredFields.isValkey(call);
        FieldRequest early = valkey ? ValkeyFieldSyntax.getOrSet(args, false) : null;
        HashValue hash = call.write(1, HashValue.class);
        FieldRequest request = early != null ? early : RedisFieldSyntax.getOrSet(call, false);
        if (valkey) {
            request.parseTime(call, "hgetex");
        }
        if (hash == null) {
            return replyNulls(call, request);
        }
        if (request.ttlOption != null) {
            FieldCommands.prepareForTtls(call, hash, request);
        }
        List<byte[]> fields = FieldCommands.fields(args, request);
        List<byte[]> changed = replyAndChange(call, hash, fields, field -> changeTtl(call, hash, request, field));
        List<byte[]> propagated = valkey ? changed : fields;
        if (request.isPast(call)) {
            FieldCommands.deletedByPastTime(call, changed);
        } else if (!changed.isEmpty() && request.ttlOption == Option.PERSIST) {
            FieldCommands.changed(call, "hpersist", changed);
            call.propagateAs(FieldCommands.withBlock(propagated, latin1("HPERSIST"), args.copy(1)));
        } else if (!changed.isEmpty()) {
            FieldCommands.changed(call, "hexpire", changed);
            call.propagateAs(
                    FieldCommands.withBlock(propagated, latin1("HPEXPIREAT"), args.copy(1), decimal(request.atMs)));
        }
        HashWrites.deleteKeyIfEmpty(call, hash);
        return call.reply().done();
    }

    /** Applies the TTL option to an existing field. Returns true if the field changed. */
    private static boolean changeTtl(Call call, HashValue hash, FieldRequest request, byte[] field) {
        if (request.atMs == KeyEntry.NEVER) {
            return request.ttlOption == Option.PERSIST && hash.persist(field);
        }
        if (request.isPast(call)) {
            return hash.remove(field);
        }
        FieldCommands.setExpiry(call, hash, field, request.atMs);
        return true;
    }

    /** Replies with each value and applies {@code change} to the fields that exist. Returns those that it changed. */
    private static List<byte[]> replyAndChange(
            Call call, HashValue hash, List<byte[]> fields, Predicate<byte[]> change) {
        Reply reply = call.reply();
        ExpiredFields expired = new ExpiredFields(call, hash);
        List<byte[]> changed = new ArrayList<>();
        reply.array(fields.size());
        for (byte[] field : fields) {
            if (expired.check(field) || !hash.writeValue(reply.out(), field, 0, field.length)) {
                reply.nullBulk();
            } else if (change.test(field)) {
                changed.add(field);
            }
        }
        expired.publish();
        return changed;
    }

    private static CallOutcome replyNulls(Call call, FieldRequest request) {
        Reply reply = call.reply();
        reply.array(request.count);
        for (int i = 0; i < request.count; i++) {
            reply.nullBulk();
        }
        return reply.done();
    }
}
