package io.clusterjar.engine.command.string;

import static io.clusterjar.engine.util.Bytes.decimal;
import static io.clusterjar.engine.util.Bytes.latin1;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.PastExpiry;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.LongDouble;
import org.jspecify.annotations.Nullable;

/**
 * {@code INCREX key [BYINT n | BYFLOAT x] [LBOUND l] [UBOUND u] [SATURATE] [EX | PX | EXAT | PXAT time | PERSIST]
 * [ENX]}. Replies with the value and the increment that was applied. A result outside the bounds changes nothing, unless
 * {@code SATURATE} limits it to the bound.
 */
final class IncrExCommand {
    private static final String REVERSED_BOUNDS = "ERR LBOUND can't be greater than UBOUND";

    private final Call call;
    private final Args args;
    private long increment = 1;
    private @Nullable LongDouble floatIncrement;
    private boolean hasIncrement;
    private boolean saturate;
    private boolean persist;
    /** The ENX option: an existing TTL is kept. */
    private boolean onlyNewTtl;
    // Argument indexes of the option values, or 0.
    private int lowerArg;
    private int upperArg;
    private int expiryArg;

    private IncrExCommand(Call call) {
        this.call = call;
        args = call.args();
    }

    static CallOutcome run(Call call) {
        IncrExCommand command = new IncrExCommand(call);
        int argIndex = 2;
        while (argIndex < call.args().count()) {
            argIndex += command.parseOption(argIndex);
        }
        return command.floatIncrement == null ? command.addInteger() : command.addFloat(command.floatIncrement);
    }

    /** Parses one option and returns its number of arguments. */
    private int parseOption(int at) {
        if (args.is(at, "saturate") && !saturate) {
            saturate = true;
        } else if (args.is(at, "persist") && !persist && !onlyNewTtl && expiryArg == 0) {
            persist = true;
        } else if (args.is(at, "enx") && !persist && !onlyNewTtl) {
            onlyNewTtl = true;
        } else if (at + 1 < args.count()) {
            parseValueOption(at);
            return 2;
        } else {
            throw CommandError.syntax();
        }
        return 1;
    }

    private void parseValueOption(int at) {
        boolean isExpiry = args.is(at, "ex") || args.is(at, "px") || args.is(at, "exat") || args.is(at, "pxat");
        if (args.is(at, "byint") && !hasIncrement) {
            increment = parseInteger(at + 1, "Increment");
            hasIncrement = true;
        } else if (args.is(at, "byfloat") && !hasIncrement) {
            floatIncrement = parseFloat(at + 1, "Increment");
            hasIncrement = true;
            if (!floatIncrement.isFinite()) {
                throw new CommandError("ERR BYFLOAT increment cannot be Infinity");
            }
        } else if (args.is(at, "lbound") && lowerArg == 0) {
            lowerArg = at + 1;
        } else if (args.is(at, "ubound") && upperArg == 0) {
            upperArg = at + 1;
        } else if (isExpiry && expiryArg == 0 && !persist) {
            expiryArg = at + 1;
        } else {
            throw CommandError.syntax();
        }
    }

    private long parseInteger(int argIndex, String name) {
        return NumericArgs.parseLong(args, argIndex, "ERR " + name + " is not an integer or out of range");
    }

    private LongDouble parseFloat(int argIndex, String name) {
        try {
            return LongDouble.parse(args.buffer(), args.offset(argIndex), args.length(argIndex));
        } catch (InvalidNumberException _) {
            throw new CommandError("ERR " + name + " is not a valid float");
        }
    }

    private long parseExpiry() {
        if (expiryArg == 0) {
            if (onlyNewTtl) {
                throw new CommandError("ERR ENX flag requires an expiration");
            }
            return KeyEntry.NEVER;
        }
        int option = expiryArg - 1;
        long unitMs = args.is(option, "ex") || args.is(option, "exat") ? 1000 : 1;
        long baseMs = args.is(option, "ex") || args.is(option, "px") ? call.nowMs() : 0;
        return StringOptions.expireAtMs(call, expiryArg, unitMs, baseMs, "increx");
    }

    private CallOutcome addInteger() {
        long lower = lowerArg == 0 ? Long.MIN_VALUE : parseInteger(lowerArg, "LBOUND");
        long upper = upperArg == 0 ? Long.MAX_VALUE : parseInteger(upperArg, "UBOUND");
        if (lower > upper) {
            throw new CommandError(REVERSED_BOUNDS);
        }
        long expireAtMs = parseExpiry();
        KeyEntry entry = call.writeEntry(1);
        long old = StringCounters.parseInteger(Call.cast(entry, StringValue.class));
        long sum = old + increment;
        boolean overflows = ((old ^ sum) & (increment ^ sum)) < 0;
        long result = overflows ? (increment > 0 ? upper : lower) : Math.max(lower, Math.min(upper, sum));
        if (!saturate && (overflows || result != sum)) {
            result = old;
        } else if (((result ^ old) & (result ^ (result - old))) < 0) {
            throw new CommandError("ERR applied increment would overflow");
        } else {
            store(entry, StringValue.of(result), expireAtMs, "incrby");
        }
        call.reply().array(2);
        call.reply().integer(result);
        return call.reply().integer(result - old);
    }

    private CallOutcome addFloat(LongDouble amount) {
        LongDouble lower = lowerArg == 0 ? LongDouble.MAX_VALUE.negate() : parseBound(lowerArg, "LBOUND");
        LongDouble upper = upperArg == 0 ? LongDouble.MAX_VALUE : parseBound(upperArg, "UBOUND");
        if (lower.isGreaterThan(upper)) {
            throw new CommandError(REVERSED_BOUNDS);
        }
        long expireAtMs = parseExpiry();
        KeyEntry entry = call.writeEntry(1);
        LongDouble old = StringCounters.parseFloat(Call.cast(entry, StringValue.class));
        if (!old.isFinite()) {
            throw new CommandError("ERR value cannot be Infinity");
        }
        LongDouble sum = old.plus(amount);
        boolean above = sum.isFinite() ? sum.isGreaterThan(upper) : amount.toDouble() > 0;
        boolean below = !above && (!sum.isFinite() || lower.isGreaterThan(sum));
        boolean applies = saturate || !(above || below);
        LongDouble result = !applies ? old : above ? upper : below ? lower : sum;
        LongDouble applied = result.plus(old.negate());
        if (!applied.isFinite()) {
            throw new CommandError("ERR applied increment would be Infinity");
        }
        if (applies) {
            store(entry, StringValue.text(latin1(result.toString())), expireAtMs, "incrbyfloat");
        }
        call.reply().array(2);
        call.reply().out().dbl(result.toString());
        call.reply().out().dbl(applied.toString());
        return call.reply().done();
    }

    /** Parses a bound. A {@link LongDouble} infinity has no sign, so the sign is taken from the argument. */
    private LongDouble parseBound(int argIndex, String name) {
        LongDouble bound = parseFloat(argIndex, name);
        return !bound.isFinite() && args.buffer()[args.offset(argIndex)] == '-' ? bound.negate() : bound;
    }

    private void store(@Nullable KeyEntry old, StringValue value, long expireAtMs, String event) {
        boolean hadTtl = old != null && old.expireAtMs() != KeyEntry.NEVER;
        boolean setsTtl = expiryArg != 0 && !(onlyNewTtl && hadTtl);
        if (setsTtl && PastExpiry.applies(call, expireAtMs)) {
            PastExpiry.countSkippedWrite(call);
            if (old != null) {
                PastExpiry.delete(call);
            }
            return;
        }
        byte[] key = args.copy(1);
        byte[] text = value.toBytes();
        KeyEntry entry = StringCounters.update(call, old, value);
        call.changed(1, KeyEvent.STRING, event);
        if (setsTtl) {
            call.db().setExpire(entry, expireAtMs);
            call.notify(call.db(), key, KeyEvent.GENERIC, "expire");
            call.propagateAs(latin1("SET"), key, text, latin1("PXAT"), decimal(expireAtMs));
        } else if (persist) {
            if (call.db().clearExpire(entry)) {
                call.notify(call.db(), key, KeyEvent.GENERIC, "persist");
            }
            call.propagateAs(latin1("SET"), key, text);
        } else {
            call.propagateAs(latin1("SET"), key, text, latin1("KEEPTTL"));
        }
    }
}
