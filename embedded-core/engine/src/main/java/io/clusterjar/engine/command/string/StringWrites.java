package io.clusterjar.engine.command.string;

import static io.clusterjar.engine.util.Bytes.decimal;
import static io.clusterjar.engine.util.Bytes.latin1;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.PastExpiry;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;

/**
 * The {@code SET} family, {@code GETDEL} and {@code GETEX}.
 *
 * <p>{@code SET k v IFEQ get GET} is propagated as a valid command. The real servers propagate an invalid one.
 */
final class StringWrites {
    private StringWrites() {}

    static CallOutcome set(Call call) {
        StringOptions options = StringOptions.ofSet(call);
        StringValue old = options.get() ? call.read(1, StringValue.class) : null;
        boolean allowed = options.allowsWrite(call);
        if (options.get()) {
            StringReads.bulk(call.reply(), old); // Reply first: the new value can reuse the buffer.
        }
        if (!allowed) {
            return options.get() ? call.reply().done() : call.reply().nullBulk();
        }
        if (options.isAbsolute()
                && call.has(KeyFeature.SET_DELETES_WHEN_EXPIRED)
                && PastExpiry.applies(call, options.expireAtMs())) {
            PastExpiry.countSkippedWrite(call);
            if (call.writeEntry(1) != null) {
                PastExpiry.delete(
                        call,
                        call.has(KeyFeature.PAST_SET_IS_SERVER_DELETION)
                                ? ConfigKey.LAZYFREE_LAZY_SERVER_DEL
                                : ConfigKey.LAZYFREE_LAZY_EXPIRE);
            }
            return options.get() ? call.reply().done() : call.reply().ok();
        }
        store(call, 2, options.expireAtMs(), options.keepTtl());
        if (options.expires()) {
            if (!options.isPxAt()) {
                propagateExpiring(call, 2, options.expireAtMs());
            }
        } else if (options.get()) {
            call.propagateAs(withoutGet(call.args()));
        }
        return options.get() ? call.reply().done() : call.reply().ok();
    }

    static CallOutcome setNx(Call call) {
        if (call.writeEntry(1) != null) {
            return call.reply().integer(0);
        }
        store(call, 2, KeyEntry.NEVER, false);
        return call.reply().integer(1);
    }

    /** Implements {@code SETEX} and {@code PSETEX}. */
    static CallOutcome setEx(Call call, long unitMs) {
        String name = unitMs == 1 ? "psetex" : "setex";
        long expireAtMs = StringOptions.expireAtMs(call, 2, unitMs, call.nowMs(), name);
        store(call, 3, expireAtMs, false);
        propagateExpiring(call, 3, expireAtMs);
        return call.reply().ok();
    }

    static CallOutcome getSet(Call call) {
        StringReads.bulk(call.reply(), call.read(1, StringValue.class));
        store(call, 2, KeyEntry.NEVER, false);
        call.propagateAs(latin1("SET"), call.args().copy(1), call.args().copy(2));
        return call.reply().done();
    }

    /** Stores an argument under the key at argument 1 and signals the change. */
    private static void store(Call call, int argIndex, long expireAtMs, boolean keepTtl) {
        Args args = call.args();
        StringValue value = StringValue.of(args.buffer(), args.offset(argIndex), args.length(argIndex));
        KeyEntry entry = call.put(1, value, keepTtl);
        call.changed(1, KeyEvent.STRING, "set");
        if (expireAtMs == KeyEntry.NEVER) {
            return;
        }
        call.db().setExpire(entry, expireAtMs);
        call.notify(call.db(), entry.key(), KeyEvent.GENERIC, "expire");
    }

    private static void propagateExpiring(Call call, int argIndex, long expireAtMs) {
        Args args = call.args();
        call.propagateAs(latin1("SET"), args.copy(1), args.copy(argIndex), latin1("PXAT"), decimal(expireAtMs));
    }

    private static byte[][] withoutGet(Args args) {
        byte[][] argv = new byte[args.count()][];
        int count = 0;
        for (int argIndex = 0; argIndex < args.count(); argIndex++) {
            if (argIndex < 3 || !args.is(argIndex, "get")) {
                argv[count++] = args.copy(argIndex);
            }
            if (argIndex >= 3 && ValueCondition.parse(args, argIndex) != null) {
                argv[count++] = args.copy(++argIndex); // The compared value may be "get".
            }
        }
        return java.util.Arrays.copyOf(argv, count);
    }

    static CallOutcome mset(Call call) {
        checkPairs(call, "mset");
        storePairs(call);
        return call.reply().ok();
    }

    static CallOutcome msetNx(Call call) {
        checkPairs(call, "msetnx");
        for (int argIndex = 1; argIndex < call.args().count(); argIndex += 2) {
            if (call.writeEntry(argIndex) != null) {
                return call.reply().integer(0);
            }
        }
        storePairs(call);
        return call.reply().integer(1);
    }

    private static void checkPairs(Call call, String name) {
        if (call.args().count() % 2 == 0) {
            throw new CommandError("ERR wrong number of arguments for '" + name + "' command");
        }
    }

    private static void storePairs(Call call) {
        Args args = call.args();
        for (int argIndex = 1; argIndex < args.count(); argIndex += 2) {
            call.put(
                    argIndex,
                    StringValue.of(args.buffer(), args.offset(argIndex + 1), args.length(argIndex + 1)),
                    false);
            call.changed(argIndex, KeyEvent.STRING, "set");
        }
    }

    static CallOutcome getDel(Call call) {
        StringValue value = call.read(1, StringValue.class);
        StringReads.bulk(call.reply(), value);
        if (value != null && call.remove(1)) {
            call.changed(1, KeyEvent.GENERIC, "del");
            call.propagateAs(latin1("DEL"), call.args().copy(1)); // Never UNLINK: strings are freed synchronously.
        }
        return call.reply().done();
    }

    static CallOutcome getEx(Call call) {
        StringOptions options = StringOptions.ofGetEx(call);
        if (call.has(KeyFeature.GETEX_VALIDATES_FIRST)) {
            options.parseExpiry(call);
        }
        KeyEntry entry = call.readEntry(1);
        StringValue value = Call.cast(entry, StringValue.class);
        long expireAtMs = entry == null ? KeyEntry.NEVER : options.parseExpiry(call);
        StringReads.bulk(call.reply(), value);
        if (entry == null) {
            return call.reply().done();
        }
        byte[] key = entry.key();
        if (options.isAbsolute() && PastExpiry.applies(call, expireAtMs)) {
            PastExpiry.delete(call);
        } else if (options.expires()) {
            call.db().setExpire(entry, expireAtMs);
            call.changed(1, KeyEvent.GENERIC, "expire");
            call.propagateAs(latin1("PEXPIREAT"), key, decimal(expireAtMs));
        } else if (options.persist() && call.db().clearExpire(entry)) {
            call.changed(1, KeyEvent.GENERIC, "persist");
            call.propagateAs(latin1("PERSIST"), key);
        }
        return call.reply().done();
    }
}
