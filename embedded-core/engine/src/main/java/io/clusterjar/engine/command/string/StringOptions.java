package io.clusterjar.engine.command.string;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;

/**
 * The options of {@code SET} and {@code GETEX}. The expiry time is parsed separately, because the two commands validate
 * it at different points.
 */
final class StringOptions {
    private enum Form {
        SET("set"),
        GETEX("getex");

        private final String command;

        Form(String command) {
            this.command = command;
        }
    }

    private enum ExpiryOption {
        NONE,
        EX,
        PX,
        EXAT,
        PXAT
    }

    private static final StringOptions PLAIN_SET = new StringOptions(Form.SET);

    private final Form form;
    private boolean nx;
    private boolean xx;
    private boolean get;
    private boolean keepTtl;
    private boolean persist;
    private ExpiryOption expiry = ExpiryOption.NONE;
    private int expiryArg;
    private long expireAtMs = KeyEntry.NEVER;

    private StringOptions(Form form) {
        this.form = form;
    }

    /** Parses the options of {@code SET}, including the expiry time. */
    static StringOptions ofSet(Call call) {
        if (call.args().count() == 3) {
            return PLAIN_SET;
        }
        StringOptions options = new StringOptions(Form.SET);
        options.parse(call.args(), 3);
        options.expireAtMs = options.parseExpiry(call);
        return options;
    }

    /** Parses the options of {@code GETEX}. Call {@link #parseExpiry} once the key is found. */
    static StringOptions ofGetEx(Call call) {
        StringOptions options = new StringOptions(Form.GETEX);
        options.parse(call.args(), 2);
        return options;
    }

    private void parse(Args args, int first) {
        int last = args.count() - 1;
        for (int argIndex = first; argIndex <= last; argIndex++) {
            if (form == Form.SET && !xx && args.is(argIndex, "nx")) {
                nx = true;
            } else if (form == Form.SET && !nx && args.is(argIndex, "xx")) {
                xx = true;
            } else if (form == Form.SET && args.is(argIndex, "get")) {
                get = true;
            } else if (form == Form.SET && expiry == ExpiryOption.NONE && args.is(argIndex, "keepttl")) {
                keepTtl = true;
            } else if (form == Form.GETEX && expiry == ExpiryOption.NONE && args.is(argIndex, "persist")) {
                persist = true;
            } else {
                parseExpiryOption(args, argIndex, last);
                argIndex++;
            }
        }
    }

    private void parseExpiryOption(Args args, int argIndex, int last) {
        ExpiryOption option = args.is(argIndex, "ex")
                ? ExpiryOption.EX
                : args.is(argIndex, "px")
                        ? ExpiryOption.PX
                        : args.is(argIndex, "exat")
                                ? ExpiryOption.EXAT
                                : args.is(argIndex, "pxat") ? ExpiryOption.PXAT : ExpiryOption.NONE;
        boolean conflicts = expiry != ExpiryOption.NONE && expiry != option;
        if (option == ExpiryOption.NONE || conflicts || keepTtl || persist || argIndex == last) {
            throw CommandError.syntax();
        }
        expiry = option;
        expiryArg = argIndex + 1;
    }

    /** Parses the expiry time. Returns {@link KeyEntry#NEVER} if there is none. */
    long parseExpiry(Call call) {
        if (expiry == ExpiryOption.NONE) {
            return KeyEntry.NEVER;
        }
        long unitMs = expiry == ExpiryOption.EX || expiry == ExpiryOption.EXAT ? 1000 : 1;
        long baseMs = expiry == ExpiryOption.EX || expiry == ExpiryOption.PX ? call.nowMs() : 0;
        return expireAtMs(call, expiryArg, unitMs, baseMs, form.command);
    }

    /** Parses a positive number of units after {@code baseMs} as an absolute time. */
    static long expireAtMs(Call call, int argIndex, long unitMs, long baseMs, String command) {
        long value = NumericArgs.parseLong(call.args(), argIndex);
        if (value <= 0 || value > (Long.MAX_VALUE - baseMs) / unitMs) {
            throw new CommandError("ERR invalid expire time in '" + command + "' command");
        }
        return value * unitMs + baseMs;
    }

    boolean nx() {
        return nx;
    }

    boolean xx() {
        return xx;
    }

    boolean get() {
        return get;
    }

    boolean keepTtl() {
        return keepTtl;
    }

    boolean persist() {
        return persist;
    }

    boolean expires() {
        return expiry != ExpiryOption.NONE;
    }

    /** Returns true for EXAT and PXAT. */
    boolean isAbsolute() {
        return expiry == ExpiryOption.EXAT || expiry == ExpiryOption.PXAT;
    }

    /** Returns true for PXAT, which is propagated without rewriting. */
    boolean isPxAt() {
        return expiry == ExpiryOption.PXAT;
    }

    /** Returns the expiry time that {@link #ofSet} parsed. */
    long expireAtMs() {
        return expireAtMs;
    }
}
