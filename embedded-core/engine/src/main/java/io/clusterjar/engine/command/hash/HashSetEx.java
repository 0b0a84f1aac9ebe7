package io.clusterjar.engine.command.hash;

import static io.clusterjar.engine.util.Bytes.decimal;
import static io.clusterjar.engine.util.Bytes.latin1;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.hash.FieldRequest.Option;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One execution of {@code HSETEX}.
 *
 * <p>If {@code HSETEX} repeats its time option, Valkey propagates only the last one as {@code PXAT}. Here all become
 * {@code PXAT}.
 *
 * <p>If the key of {@code HSETEX} has the name of a condition, such as {@code NX} or {@code FXX}, Valkey propagates the
 * command without the key. Here the key is propagated.
 */
final class HashSetEx {
    private final Call call;
    private final Args args;
    private final boolean valkey;
    private final FieldRequest request;
    private final List<byte[]> fields = new ArrayList<>();

    private HashSetEx(Call call) {
        this.call = call;
        args = call.args();
        valkey = ExpiredFields.isValkey(call);
        request = valkey ? ValkeyFieldSyntax.getOrSet(args, true) : RedisFieldSyntax.getOrSet(call, true);
        for (int i = 0; i < request.count; i++) {
            fields.add(args.copy(request.firstArg + 2 * i));
        }
    }

    static CallOutcome hsetEx(Call call) {
        return call.reply().integer(new HashSetEx(call).run());
    }

    /** Returns true if the conditions were met. */
    private boolean run() {
        HashValue existing = call.write(1, HashValue.class);
        if (request.has(existing == null ? Option.XX : Option.NX)) {
            return false;
        }
        if (valkey) {
            request.parseTime(call, "hsetex");
        }
        if (!meetsFieldCondition(existing)) {
            return false;
        }
        FieldCommands.reserveTtls(call, request);
        HashValue hash = existing != null ? existing : HashWrites.create(call);
        if (valkey && request.isPast(call)) {
            deleteFields(hash);
        } else {
            setFields(hash);
        }
        HashWrites.deleteKeyIfEmpty(call, hash);
        return true;
    }

    private boolean meetsFieldCondition(@Nullable HashValue hash) {
        boolean mustExist = request.has(Option.FXX);
        if (hash == null || !(mustExist || request.has(Option.FNX))) {
            return !mustExist;
        }
        ExpiredFields expired = new ExpiredFields(call, hash);
        boolean met = true;
        for (int i = 0; met && i < fields.size(); i++) {
            met = mustExist == (!expired.check(fields.get(i)) && hash.contains(fields.get(i)));
        }
        expired.publish();
        if (!met) {
            expired.deleteKeyIfEmpty();
        }
        return met;
    }

    /** Valkey does not store fields whose time has passed, but publishes the events as if it did. */
    private void deleteFields(HashValue hash) {
        List<byte[]> deleted = new ArrayList<>();
        for (byte[] field : fields) {
            if (hash.remove(field)) {
                deleted.add(field);
            }
        }
        byte[] key = args.copy(1);
        call.signalModified(call.db(), key);
        call.dirty(deleted.size());
        for (String event : List.of("hset", "hexpire", "hexpired")) {
            call.notify(call.db(), key, KeyEvent.HASH, event);
        }
        FieldCommands.propagatePastTime(call, deleted);
        call.countExpiredFields((long) fields.size() - deleted.size()); // the fields that were never stored
    }

    private void setFields(HashValue hash) {
        boolean past = request.isPast(call);
        boolean keepsTtl = request.ttlOption == Option.KEEPTTL;
        HashWrites.convertForArgs(call, hash, request.firstArg, request.firstArg + 2 * request.count - 1);
        if (request.atMs != KeyEntry.NEVER && !valkey) {
            hash.useTtlEncoding();
        }
        ExpiredFields expired = new ExpiredFields(call, hash);
        for (int i = 0; i < fields.size(); i++) {
            byte[] field = fields.get(i);
            if (ExpiredFields.isSkipped(call, hash, field)) {
                expired.discard(field);
            }
            HashWrites.set(call, hash, request.firstArg + 2 * i);
            if (past) {
                hash.remove(field);
            } else if (request.atMs != KeyEntry.NEVER) {
                FieldCommands.setExpiry(call, hash, field, request.atMs);
            } else if (!keepsTtl) {
                hash.persist(field);
            }
        }
        if (keepsTtl && !expired.deleted().isEmpty()) { // otherwise a replica would keep the old TTL
            call.propagateFirst(FieldCommands.command(expired.deleted(), latin1("HDEL"), args.copy(1)));
        }
        expired.publish();
        FieldCommands.changed(call, "hset", fields);
        if (request.atMs != KeyEntry.NEVER) {
            call.notify(call.db(), args.copy(1), KeyEvent.HASH, past ? "hdel" : "hexpire");
            call.notifyFields(args.copy(1), past ? "hdel" : "hexpire", fields);
        }
        if (past) {
            FieldCommands.propagatePastTime(call, fields);
        } else {
            propagate();
        }
    }

    /** Propagates the request with an absolute time. Valkey omits the conditions. */
    private void propagate() {
        List<byte[]> command = new ArrayList<>(List.of(args.copy(0), args.copy(1)));
        for (int at = 2; at < args.count(); at++) {
            boolean inBlock = at >= request.firstArg - 2 && at < request.firstArg + 2 * request.count;
            Option option = inBlock ? null : Option.at(args, at);
            if (option != null && option.takesTime()) {
                command.add(option == Option.PXAT ? args.copy(at) : latin1("PXAT"));
                command.add(decimal(request.atMs));
                at++;
            } else if (!valkey || option == null || !ValkeyFieldSyntax.isCondition(option)) {
                command.add(args.copy(at));
            }
        }
        call.propagateAs(command.toArray(byte[][]::new));
    }
}
