package io.clusterjar.engine.command.string;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code SET}, {@code MSETEX} and {@code GETEX}. The expiry time is parsed separately, because the
 * commands validate it at different points.
 */
final class StringOptions {
    private enum Form {
        SET("set"),
        MSETEX("msetex"),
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
    private @Nullable ValueCondition condition;
    private int conditionArg;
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
        options.parse(call, 3);
        options.expireAtMs = options.parseExpiry(call);
        return options;
    }

    /** Parses the options of {@code MSETEX}, including the expiry time. */
    static StringOptions ofMsetEx(Call call, int first) {
        StringOptions options = new StringOptions(Form.MSETEX);
        options.parse(call, first);
        options.expireAtMs = options.parseExpiry(call);
        return options;
    }

    /** Parses the options of {@code GETEX}. Call {@link #parseExpiry} once the key is found. */
    static StringOptions ofGetEx(Call call) {
        StringOptions options = new StringOptions(Form.GETEX);
        options.parse(call, 2);
        return options;
    }

    private void parse(Call call, int first) {
        Args args = call.args();
        int last = args.count() - 1;
        for (int argIndex = first; argIndex <= last; argIndex++) {
            boolean allowsExistence = form != Form.GETEX && (condition == null || call.has(KeyFeature.SET_CONDITIONS));
            if (allowsExistence && !xx && args.is(argIndex, "nx")) {
                nx = true;
            } else if (allowsExistence && !nx && args.is(argIndex, "xx")) {
                xx = true;
            } else if (form == Form.SET && args.is(argIndex, "get")) {
                get = true;
            } else if (form != Form.GETEX && expiry == ExpiryOption.NONE && args.is(argIndex, "keepttl")) {
                keepTtl = true;
            } else if (form == Form.GETEX && expiry == ExpiryOption.NONE && args.is(argIndex, "persist")) {
                persist = true;
            } else if (form == Form.SET && argIndex < last && parseCondition(call, argIndex)) {
                conditionArg = ++argIndex;
            } else {
                parseExpiryOption(args, argIndex, last);
                argIndex++;
            }
        }
    }

    /** Returns true if the argument is a value condition that is allowed here. */
    private boolean parseCondition(Call call, int argIndex) {
        if (nx || xx || !call.has(KeyFeature.SET_IF_EQUAL)) {
            return false;
        }
        ValueCondition next = ValueCondition.parse(call.args(), argIndex);
        boolean allowed = call.has(KeyFeature.SET_CONDITIONS)
                ? next != null && (condition == null || condition == next)
                : next == ValueCondition.IFEQ && condition == null;
        if (allowed) {
            condition = next;
        }
        return allowed;
    }

    /** Looks up the key at argument 1 if necessary, and evaluates NX, XX and the value condition. */
    boolean allowsWrite(Call call) {
        if (!nx && !xx && condition == null) {
            return true;
        }
        KeyEntry entry = call.writeEntry(1);
        if (entry == null ? xx : nx) {
            return false;
        }
        return condition == null || condition.isMet(Call.cast(entry, StringValue.class), call.args(), conditionArg);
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
