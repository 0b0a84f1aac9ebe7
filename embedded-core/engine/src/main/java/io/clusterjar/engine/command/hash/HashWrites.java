package io.clusterjar.engine.command.hash;

import static io.clusterjar.engine.util.Bytes.latin1;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.HashValue;
import java.util.ArrayList;
import java.util.List;

/** Commands that set and delete hash fields. */
final class HashWrites {
    private HashWrites() {}

    static CallOutcome hset(Call call) {
        return call.reply().integer(setPairs(call, "hset"));
    }

    static CallOutcome hmset(Call call) {
        setPairs(call, "hmset");
        return call.reply().ok();
    }

    /** Sets all field-value pairs and returns the number of new fields. */
    private static int setPairs(Call call, String name) {
        Args args = call.args();
        int count = args.count();
        if (count % 2 != 0) {
            throw new CommandError("ERR wrong number of arguments for '" + name + "' command");
        }
        HashValue hash = getOrCreate(call);
        convertForArgs(call, hash, 2, count - 1);
        int added = 0;
        ExpiredFields expired = hash.hasTtls() ? new ExpiredFields(call, hash) : null;
        for (int argIndex = 2; argIndex < count; argIndex += 2) {
            if (expired != null) {
                clearTtl(call, hash, args.copy(argIndex), expired);
            }
            added += set(call, hash, argIndex) ? 1 : 0;
        }
        if (expired != null) {
            expired.publish();
        }
        call.changed(1, KeyEvent.HASH, "hset");
        notifyFields(call, "hset", count);
        call.dirty((count - 2) / 2 - 1L);
        return added;
    }

    /** Removes the TTL of a field that is about to be overwritten. Only Valkey counts an expired field as new. */
    private static void clearTtl(Call call, HashValue hash, byte[] field, ExpiredFields expired) {
        if (ExpiredFields.isSkipped(call, hash, field)) {
            expired.discard(field);
        } else {
            hash.persist(field);
        }
    }

    /** Publishes the subkey notification for the fields at the even arguments from 2 to before {@code endArg}. */
    static void notifyFields(Call call, String event, int endArg) {
        if (call.notifiesFields()) {
            List<byte[]> fields = new ArrayList<>();
            for (int argIndex = 2; argIndex < endArg; argIndex += 2) {
                fields.add(call.args().copy(argIndex));
            }
            call.notifyFields(call.args().copy(1), event, fields);
        }
    }

    static CallOutcome hsetNx(Call call) {
        Args args = call.args();
        HashValue hash = getOrCreate(call);
        boolean hadTtls = hash.hasTtls();
        if (hasExpiredField(call, hash)) {
            hash = removeExpiredField(call, hash);
        }
        if (hash.contains(args.buffer(), args.offset(2), args.length(2))) {
            return call.reply().integer(0);
        }
        convertForArgs(call, hash, 2, 3);
        set(call, hash, 2);
        call.changed(1, KeyEvent.HASH, "hset");
        notifyFields(call, "hset", 3);
        if (hadTtls && ExpiredFields.isValkey(call)) {
            call.propagateAs(latin1("HSET"), args.copy(1), args.copy(2), args.copy(3));
        }
        return call.reply().integer(1);
    }

    static CallOutcome hdel(Call call) {
        HashValue hash = call.write(1, HashValue.class);
        if (hash == null) {
            return call.reply().integer(0);
        }
        Args args = call.args();
        int removed = 0;
        List<byte[]> names = call.notifiesFields() ? new ArrayList<>() : null;
        for (int argIndex = 2; argIndex < args.count() && hash.size() > 0; argIndex++) {
            boolean skipped = hash.hasTtls() && ExpiredFields.isSkipped(call, hash, args.copy(argIndex));
            if (!skipped && hash.remove(args.buffer(), args.offset(argIndex), args.length(argIndex))) {
                removed++;
                if (names != null) {
                    names.add(args.copy(argIndex));
                }
            }
        }
        if (removed > 0) {
            call.changed(1, KeyEvent.HASH, "hdel");
            call.dirty(removed - 1L);
            if (names != null) {
                call.notifyFields(args.copy(1), "hdel", names);
            }
            deleteKeyIfEmpty(call, hash);
        }
        return call.reply().integer(removed);
    }

    static void deleteKeyIfEmpty(Call call, HashValue hash) {
        if (hash.size() == 0) {
            call.removeEmptied(1);
        }
    }

    /** Returns true if the field at argument 2 has expired. */
    static boolean hasExpiredField(Call call, HashValue hash) {
        return hash.hasTtls() && ExpiredFields.isExpired(call, hash, call.args().copy(2));
    }

    /** Removes the expired field at argument 2, and returns the hash to write to, which is new if it was the last. */
    static HashValue removeExpiredField(Call call, HashValue hash) {
        Args args = call.args();
        if (ExpiredFields.deletesOnAccess(call)) {
            ExpiredFields.expireOne(call, args.copy(1), hash, args.copy(2));
            return hash.size() == 0 ? create(call) : hash;
        }
        ExpiredFields expired = new ExpiredFields(call, hash);
        expired.discard(args.copy(2));
        expired.publish();
        return hash;
    }

    /** Returns the hash at argument 1, creating it if necessary. */
    static HashValue getOrCreate(Call call) {
        HashValue hash = call.write(1, HashValue.class);
        return hash == null ? create(call) : hash;
    }

    static HashValue create(Call call) {
        HashValue hash = new HashValue();
        call.put(1, hash, false);
        return hash;
    }

    /**
     * Converts a listpack to a hash table if the arguments are too long or too many, like
     * {@code hashTypeTryConversion}.
     */
    static void convertForArgs(Call call, HashValue hash, int firstArg, int lastArg) {
        if (hash.isTable()) {
            return;
        }
        if ((lastArg - firstArg + 1) / 2 > call.config().number(ConfigKey.HASH_MAX_LISTPACK_ENTRIES)) {
            hash.toTable(); // Duplicate fields are counted too.
            return;
        }
        long limitBytes = call.config().number(ConfigKey.HASH_MAX_LISTPACK_VALUE);
        long sumBytes = 0;
        for (int argIndex = firstArg; argIndex <= lastArg; argIndex++) {
            int lengthBytes = call.args().length(argIndex);
            sumBytes += lengthBytes;
            if (lengthBytes > limitBytes) {
                hash.toTable();
                return;
            }
        }
        if (hash.wouldOverflow((int) Math.min(sumBytes, Integer.MAX_VALUE))) {
            hash.toTable();
        }
    }

    /** Sets a field to the next argument and keeps its TTL. Returns true if the field is new. */
    static boolean set(Call call, HashValue hash, int fieldArg) {
        int valueArg = fieldArg + 1;
        Args args = call.args();
        boolean added = hash.set(
                args.buffer(),
                args.offset(fieldArg),
                args.length(fieldArg),
                args.buffer(),
                args.offset(valueArg),
                args.length(valueArg));
        convertIfTooLarge(call, hash);
        return added;
    }

    /** Converts a listpack to a hash table if it exceeds {@code hash-max-listpack-entries}. */
    static void convertIfTooLarge(Call call, HashValue hash) {
        if (!hash.isTable() && hash.size() > call.config().number(ConfigKey.HASH_MAX_LISTPACK_ENTRIES)) {
            hash.toTable();
        }
    }
}
