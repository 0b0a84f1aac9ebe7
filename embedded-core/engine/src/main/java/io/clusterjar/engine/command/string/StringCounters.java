package io.clusterjar.engine.command.string;

import static io.clusterjar.engine.util.Bytes.latin1;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.LongDouble;
import org.jspecify.annotations.Nullable;

/** The {@code INCR} and {@code DECR} family. */
final class StringCounters {
    private StringCounters() {}

    static CallOutcome incrBy(Call call) {
        return add(call, NumericArgs.parseLong(call.args(), 2));
    }

    static CallOutcome decrBy(Call call) {
        long amount = NumericArgs.parseLong(call.args(), 2);
        if (amount == Long.MIN_VALUE) {
            throw new CommandError("ERR decrement would overflow");
        }
        return add(call, -amount);
    }

    static CallOutcome add(Call call, long amount) {
        StringValue value = call.write(1, StringValue.class);
        long old = parseInteger(value);
        long sum = old + amount;
        if (((old ^ sum) & (amount ^ sum)) < 0) {
            throw new CommandError("ERR increment or decrement would overflow");
        }
        if (value == null) {
            call.put(1, StringValue.of(sum), false);
        } else {
            value.set(sum);
        }
        call.changed(1, KeyEvent.STRING, "incrby");
        return call.reply().integer(sum);
    }

    static long parseInteger(@Nullable StringValue value) {
        try {
            return value == null ? 0 : value.parseInteger();
        } catch (InvalidNumberException _) {
            throw CommandError.notAnInteger();
        }
    }

    static CallOutcome incrByFloat(Call call) {
        Args args = call.args();
        KeyEntry entry = call.writeEntry(1);
        LongDouble sum = parseFloat(Call.castForWrite(entry, StringValue.class));
        try {
            sum = sum.plus(LongDouble.parse(args.buffer(), args.offset(2), args.length(2)));
        } catch (InvalidNumberException _) {
            throw CommandError.notAFloat();
        }
        if (!sum.isFinite()) {
            throw new CommandError("ERR increment would produce NaN or Infinity");
        }
        byte[] text = latin1(sum.toString());
        update(call, entry, StringValue.text(text));
        call.changed(1, KeyEvent.STRING, "incrbyfloat");
        call.propagateAs(latin1("SET"), args.copy(1), text, latin1("KEEPTTL"));
        return call.reply().bulk(text);
    }

    static LongDouble parseFloat(@Nullable StringValue value) {
        try {
            byte[] text = value == null ? latin1("0") : text(value);
            return LongDouble.parse(text, 0, text.length);
        } catch (InvalidNumberException _) {
            throw CommandError.notAFloat();
        }
    }

    /** Stores the new value of a counter and keeps its TTL. This does not count as overwriting the key. */
    static KeyEntry update(Call call, @Nullable KeyEntry entry, StringValue value) {
        if (entry == null) {
            return call.put(1, value, true);
        }
        call.db().replace(entry, value, true);
        return entry;
    }

    /**
     * Returns the bytes of a value. Checks the length first, because a sparse string could need much more memory as an
     * array.
     */
    private static byte[] text(StringValue value) {
        if (value.lengthBytes() > LongDouble.MAX_LENGTH) {
            throw InvalidNumberException.INSTANCE;
        }
        return value.toBytes();
    }
}
