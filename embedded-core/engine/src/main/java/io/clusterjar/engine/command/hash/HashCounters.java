package io.clusterjar.engine.command.hash;

import static io.clusterjar.engine.util.Bytes.decimal;
import static io.clusterjar.engine.util.Bytes.latin1;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.profile.HashFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.LongDouble;
import io.clusterjar.engine.util.Numbers;
import org.jspecify.annotations.Nullable;

/** {@code HINCRBY} and {@code HINCRBYFLOAT}. */
final class HashCounters {
    private HashCounters() {}

    static CallOutcome hincrBy(Call call) {
        Args args = call.args();
        long increment = NumericArgs.parseLong(args, 3);
        HashValue hash = HashWrites.getOrCreate(call);
        boolean hadTtls = hash.hasTtls();
        if (HashWrites.hasExpiredField(call, hash)) {
            hash = HashWrites.removeExpiredField(call, hash);
        }
        long old = parseInteger(hash.get(args.buffer(), args.offset(2), args.length(2)));
        long sum = old + increment;
        if (((old ^ sum) & (increment ^ sum)) < 0) {
            throw new CommandError("ERR increment or decrement would overflow");
        }
        store(call, hash, decimal(sum), "hincrby");
        if (hadTtls && ExpiredFields.isValkey(call)) {
            propagateValue(call, hash, decimal(sum));
        }
        return call.reply().integer(sum);
    }

    private static long parseInteger(byte @Nullable [] value) {
        try {
            return value == null ? 0 : Numbers.parseLong(value, 0, value.length);
        } catch (InvalidNumberException _) {
            throw new CommandError("ERR hash value is not an integer");
        }
    }

    static CallOutcome hincrByFloat(Call call) {
        Args args = call.args();
        LongDouble increment = parseIncrement(args);
        HashValue hash = HashWrites.getOrCreate(call);
        if (HashWrites.hasExpiredField(call, hash)) {
            hash = HashWrites.removeExpiredField(call, hash);
        }
        LongDouble sum = parseFloat(hash.get(args.buffer(), args.offset(2), args.length(2)))
                .plus(increment);
        if (!sum.isFinite()) {
            throw new CommandError("ERR increment would produce NaN or Infinity");
        }
        byte[] text = latin1(sum.toString());
        store(call, hash, text, "hincrbyfloat");
        propagateValue(call, hash, text);
        return call.reply().bulk(text);
    }

    private static long expiryMs(Call call, HashValue hash) {
        return hash.hasTtls() ? hash.expiryMs(call.args().copy(2)) : KeyEntry.NEVER;
    }

    /** Propagates the result instead of the increment, in a form that keeps the field's TTL. */
    private static void propagateValue(Call call, HashValue hash, byte[] value) {
        byte[] key = call.args().copy(1);
        byte[] field = call.args().copy(2);
        long atMs = expiryMs(call, hash);
        if (call.profile().has(HashFeature.FLOAT_INCREMENT_KEEPS_TTL)) {
            call.propagateAs(latin1("HSETEX"), key, latin1("KEEPTTL"), latin1("FIELDS"), decimal(1), field, value);
        } else if (atMs != KeyEntry.NEVER && ExpiredFields.isValkey(call)) {
            call.propagateAs(
                    latin1("HSETEX"), key, latin1("PXAT"), decimal(atMs), latin1("FIELDS"), decimal(1), field, value);
        } else {
            call.propagateAs(latin1("HSET"), key, field, value);
            if (atMs != KeyEntry.NEVER) {
                call.propagateAlso(latin1("HPEXPIREAT"), key, decimal(atMs), latin1("FIELDS"), decimal(1), field);
            }
        }
    }

    private static LongDouble parseIncrement(Args args) {
        LongDouble increment;
        try {
            increment = LongDouble.parse(args.buffer(), args.offset(3), args.length(3));
        } catch (InvalidNumberException _) {
            throw CommandError.notAFloat();
        }
        if (!increment.isFinite()) {
            throw new CommandError("ERR value is NaN or Infinity");
        }
        return increment;
    }

    private static LongDouble parseFloat(byte @Nullable [] value) {
        byte[] text = value == null ? latin1("0") : value;
        try {
            return LongDouble.parse(text, 0, text.length);
        } catch (InvalidNumberException _) {
            throw new CommandError("ERR hash value is not a float");
        }
    }

    private static void store(Call call, HashValue hash, byte[] value, String event) {
        Args args = call.args();
        HashWrites.convertForArgs(call, hash, 2, 2);
        if (value.length > call.config().number(ConfigKey.HASH_MAX_LISTPACK_VALUE)) {
            hash.toTable();
        }
        hash.set(args.buffer(), args.offset(2), args.length(2), value, 0, value.length);
        HashWrites.convertIfTooLarge(call, hash);
        call.changed(1, KeyEvent.HASH, event);
        HashWrites.notifyFields(call, event, 3);
    }
}
