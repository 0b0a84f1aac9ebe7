package io.clusterjar.engine.command;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ModuleTypes;
import io.clusterjar.engine.util.Glob;
import java.math.BigInteger;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The cursor and options of {@code SCAN}, {@code HSCAN}, {@code SSCAN} and {@code ZSCAN}. */
public final class ScanOptions {
    /** What a command iterates, which determines its options. */
    public enum Target {
        KEYS,
        HASH,
        SET,
        SORTED_SET
    }

    private static final String INVALID_CURSOR = "ERR invalid cursor";
    private static final long DEFAULT_COUNT = 10;

    private final long count;
    private final byte @Nullable [] pattern;
    private final @Nullable String type;
    private final boolean namesOnly;

    private ScanOptions(long count, byte @Nullable [] pattern, @Nullable String type, boolean namesOnly) {
        this.count = count;
        this.pattern = pattern;
        this.type = type;
        this.namesOnly = namesOnly;
    }

    /** Parses an unsigned 64-bit cursor like C's {@code strtoul}. */
    public static long cursor(Call call, int argIndex) {
        return cursor(call.args(), argIndex, call.profile());
    }

    private static long cursor(Args args, int argIndex, ServerProfile profile) {
        String text = args.text(argIndex);
        text = text.indexOf(0) < 0 ? text : text.substring(0, text.indexOf(0));
        if (profile.has(KeyFeature.STRICT_CURSOR)) {
            if (text.isBlank() || isNegativeInteger(text)) {
                throw new CommandError(INVALID_CURSOR);
            }
            text = text.stripLeading();
        }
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
        } catch (NumberFormatException _) {
            throw new CommandError(INVALID_CURSOR);
        }
    }

    private static boolean isNegativeInteger(String text) {
        return text.startsWith("-")
                && text.matches("-[1-9][0-9]{0,18}")
                && new BigInteger(text).bitLength() < Long.SIZE;
    }

    /**
     * Returns the position at which this node starts the scan of a collection. It is constant until the node restarts,
     * because a fork depends only on the seed. Edge nodes share one origin, so their scans survive a failover.
     */
    public static int origin(Call call) {
        return call.config().edge().protectsData()
                ? 0
                : (int) call.random().fork("scan").nextLong();
    }

    /** Parses the options that follow the cursor. */
    public static ScanOptions parse(Call call, Target target) {
        return parse(call.args(), target == Target.KEYS ? 2 : 3, target, call.config());
    }

    /** Parses options that start at {@code firstArg}. */
    public static ScanOptions parse(Args args, int firstArg, Target target, ServerConfig config) {
        ServerProfile profile = config.profile();
        boolean namesOnly = false;
        long count = DEFAULT_COUNT;
        byte[] pattern = null;
        String type = null;
        for (int argIndex = firstArg; argIndex < args.count(); argIndex++) {
            if (isNamesOnly(args, profile, argIndex, target)) {
                namesOnly = true;
                continue;
            }
            if (argIndex + 1 == args.count()) {
                throw CommandError.syntax();
            }
            if (args.is(argIndex, "count")) {
                count = NumericArgs.parseLong(args, ++argIndex);
                if (count < 1) {
                    throw CommandError.syntax();
                }
            } else if (args.is(argIndex, "match")) {
                byte[] glob = args.copy(++argIndex);
                pattern = glob.length == 1 && glob[0] == '*' ? null : glob;
            } else if (target == Target.KEYS && args.is(argIndex, "type")) {
                type = parseType(args, config, ++argIndex);
            } else {
                throw CommandError.syntax();
            }
        }
        return new ScanOptions(count, pattern, type, namesOnly);
    }

    private static boolean isNamesOnly(Args args, ServerProfile profile, int argIndex, Target target) {
        if (profile.has(KeyFeature.SCAN_NO_VALUES) && args.is(argIndex, "novalues")) {
            if (target != Target.HASH) {
                throw new CommandError("ERR NOVALUES option can only be used in HSCAN");
            }
            return true;
        } else if (profile.has(KeyFeature.SCAN_NO_SCORES) && args.is(argIndex, "noscores")) {
            if (target != Target.SORTED_SET) {
                throw new CommandError("ERR NOSCORES option can only be used in ZSCAN");
            }
            return true;
        }
        return false;
    }

    private static String parseType(Args args, ServerConfig config, int argIndex) {
        String name = args.text(argIndex);
        String type = name.toLowerCase(Locale.ROOT);
        if (config.profile().has(KeyFeature.SCAN_VALIDATES_TYPE)
                && !type.matches("string|list|set|zset|hash|stream")
                && !ModuleTypes.of(config).hasKeyType(type)) {
            throw new CommandError("ERR unknown type name '" + name + "'");
        }
        return type;
    }

    /** Returns true for {@code NOVALUES} and {@code NOSCORES}. */
    public boolean namesOnly() {
        return namesOnly;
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
