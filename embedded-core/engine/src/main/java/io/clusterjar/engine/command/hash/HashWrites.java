package io.clusterjar.engine.command.hash;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.HashValue;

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
        for (int argIndex = 2; argIndex < count; argIndex += 2) {
            added += set(call, hash, argIndex, argIndex + 1) ? 1 : 0;
        }
        call.changed(1, KeyEvent.HASH, "hset");
        call.dirty((count - 2) / 2 - 1L);
        return added;
    }

    static CallOutcome hsetNx(Call call) {
        Args args = call.args();
        HashValue hash = getOrCreate(call);
        if (hash.contains(args.buffer(), args.offset(2), args.length(2))) {
            return call.reply().integer(0);
        }
        convertForArgs(call, hash, 2, 3);
        set(call, hash, 2, 3);
        call.changed(1, KeyEvent.HASH, "hset");
        return call.reply().integer(1);
    }

    static CallOutcome hdel(Call call) {
        HashValue hash = call.write(1, HashValue.class);
        if (hash == null) {
            return call.reply().integer(0);
        }
        Args args = call.args();
        int removed = 0;
        for (int argIndex = 2; argIndex < args.count() && hash.size() > 0; argIndex++) {
            removed += hash.remove(args.buffer(), args.offset(argIndex), args.length(argIndex)) ? 1 : 0;
        }
        if (removed > 0) {
            call.changed(1, KeyEvent.HASH, "hdel");
            call.dirty(removed - 1L);
            if (hash.size() == 0) {
                byte[] key = args.copy(1);
                call.remove(1);
                call.notify(call.db(), key, KeyEvent.GENERIC, "del");
            }
        }
        return call.reply().integer(removed);
    }

    /** Returns the hash at argument 1, creating it if necessary. */
    static HashValue getOrCreate(Call call) {
        HashValue hash = call.write(1, HashValue.class);
        if (hash == null) {
            hash = new HashValue();
            call.put(1, hash, false);
        }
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

    private static boolean set(Call call, HashValue hash, int fieldArg, int valueArg) {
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
