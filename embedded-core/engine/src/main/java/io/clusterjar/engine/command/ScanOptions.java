package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Glob;
import org.jspecify.annotations.Nullable;

/** The cursor and options of {@code SCAN}, {@code HSCAN}, {@code SSCAN} and {@code ZSCAN}. */
public final class ScanOptions {
    private static final String INVALID_CURSOR = "ERR invalid cursor";
    private static final long DEFAULT_COUNT = 10;

    private final long count;
    private final byte @Nullable [] pattern;
    private final @Nullable String type;

    private ScanOptions(long count, byte @Nullable [] pattern, @Nullable String type) {
        this.count = count;
        this.pattern = pattern;
        this.type = type;
    }

    /** Parses an unsigned 64-bit cursor like C's {@code strtoul}. */
    public static long cursor(Args args, int argIndex) {
        String text = args.text(argIndex);
        text = text.indexOf(0) < 0 ? text : text.substring(0, text.indexOf(0));
        boolean signed = text.startsWith("-") || text.startsWith("+");
        String digits = signed ? text.substring(1) : text;
        if (text.isEmpty()) {
            return 0;
        }
        if (digits.isEmpty() || digits.charAt(0) < '0' || digits.charAt(0) > '9') {
            throw new CommandError(INVALID_CURSOR);
        }
        try {
            long cursor = Long.parseUnsignedLong(digits);
            return text.charAt(0) == '-' ? -cursor : cursor;
        } catch (NumberFormatException e) {
            throw new CommandError(INVALID_CURSOR);
        }
    }

    /** Parses the options. {@code TYPE} is accepted only if {@code withType} is set. */
    public static ScanOptions parse(Args args, int firstArg, boolean withType) {
        long count = DEFAULT_COUNT;
        byte[] pattern = null;
        String type = null;
        for (int argIndex = firstArg; argIndex < args.count(); argIndex += 2) {
            if (argIndex + 1 == args.count()) {
                throw CommandError.syntax();
            }
            if (args.is(argIndex, "count")) {
                count = NumericArgs.parseLong(args, argIndex + 1);
                if (count < 1) {
                    throw CommandError.syntax();
                }
            } else if (args.is(argIndex, "match")) {
                byte[] glob = args.copy(argIndex + 1);
                pattern = glob.length == 1 && glob[0] == '*' ? null : glob;
            } else if (withType && args.is(argIndex, "type")) {
                type = args.text(argIndex + 1).toLowerCase(java.util.Locale.ROOT);
            } else {
                throw CommandError.syntax();
            }
        }
        return new ScanOptions(count, pattern, type);
    }

    /** Returns the approximate number of elements to visit, at least 1. */
    public long count() {
        return count;
    }

    /** Returns the lower-case {@code TYPE} filter, or null. */
    public @Nullable String type() {
        return type;
    }

    public boolean matches(byte[] element) {
        return pattern == null || Glob.matches(pattern, element);
    }
}
