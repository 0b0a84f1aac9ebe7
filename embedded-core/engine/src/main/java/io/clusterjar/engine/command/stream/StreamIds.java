package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamId;
import org.jspecify.annotations.Nullable;

/** Parses stream entry IDs. */
final class StreamIds {
    private static final int MAX_LENGTH = 127;

    private StreamIds() {}

    private static CommandError invalid() {
        return new CommandError("ERR Invalid stream ID specified as stream command argument");
    }

    /** Parses {@code ms-seq} or {@code ms}. Rejects {@code -} and {@code +}. */
    static StreamId parseStrict(Args args, int argIndex) {
        StreamId id = tryParseStrict(args, argIndex);
        if (id == null) {
            throw invalid();
        }
        return id;
    }

    /** Parses {@code count} consecutive IDs. */
    static StreamId[] parseStrict(Args args, int from, int count) {
        StreamId[] ids = new StreamId[count];
        for (int i = 0; i < count; i++) {
            ids[i] = parseStrict(args, from + i);
        }
        return ids;
    }

    static @Nullable StreamId tryParseStrict(Args args, int argIndex) {
        return isMinOrMax(args, argIndex)
                ? null
                : parse(args.buffer(), args.offset(argIndex), args.length(argIndex), 0);
    }

    /** Parses an ID, accepting {@code -} as the minimum and {@code +} as the maximum. */
    static StreamId parseLenient(Args args, int argIndex, long missingSeq) {
        if (isMinOrMax(args, argIndex)) {
            return args.buffer()[args.offset(argIndex)] == '-' ? StreamId.MIN : StreamId.MAX;
        }
        StreamId id = parse(args.buffer(), args.offset(argIndex), args.length(argIndex), missingSeq);
        if (id == null) {
            throw invalid();
        }
        return id;
    }

    private static boolean isMinOrMax(Args args, int argIndex) {
        return args.is(argIndex, "-") || args.is(argIndex, "+");
    }

    /** Parses the start of a range. A {@code (} prefix makes it exclusive. */
    static StreamId parseStart(Args args, int argIndex) {
        StreamId id = parseBound(args, argIndex, 0);
        if (!isExclusive(args, argIndex)) {
            return id;
        }
        if (id.equals(StreamId.MAX)) {
            throw new CommandError("ERR invalid start ID for the interval");
        }
        return id.next();
    }

    /** Parses the end of a range. A {@code (} prefix makes it exclusive. */
    static StreamId parseEnd(Args args, int argIndex) {
        StreamId id = parseBound(args, argIndex, -1);
        if (!isExclusive(args, argIndex)) {
            return id;
        }
        if (id.isZero()) {
            throw new CommandError("ERR invalid end ID for the interval");
        }
        return id.previous();
    }

    private static boolean isExclusive(Args args, int argIndex) {
        return args.length(argIndex) > 1 && args.buffer()[args.offset(argIndex)] == '(';
    }

    private static StreamId parseBound(Args args, int argIndex, long missingSeq) {
        if (!isExclusive(args, argIndex)) {
            return parseLenient(args, argIndex, missingSeq);
        }
        int at = args.offset(argIndex) + 1;
        int length = args.length(argIndex) - 1;
        boolean minOrMax = length == 1 && (args.buffer()[at] == '-' || args.buffer()[at] == '+');
        StreamId id = minOrMax ? null : parse(args.buffer(), at, length, missingSeq);
        if (id == null) {
            throw invalid();
        }
        return id;
    }

    /** Returns true for {@code ms-*}, which requests an automatic sequence number. */
    static boolean hasAutoSeq(Args args, int argIndex) {
        int end = args.offset(argIndex) + args.length(argIndex);
        return args.length(argIndex) > 2
                && args.buffer()[end - 1] == '*'
                && indexOfDash(args.buffer(), args.offset(argIndex), args.length(argIndex)) == end - 2;
    }

    /** Parses {@code ms-*} as an ID with sequence number 0. */
    static StreamId parseAutoSeq(Args args, int argIndex) {
        StreamId id = parse(args.buffer(), args.offset(argIndex), args.length(argIndex) - 2, 0);
        if (id == null || args.length(argIndex) > MAX_LENGTH) {
            throw invalid();
        }
        return id;
    }

    private static int indexOfDash(byte[] bytes, int offset, int length) {
        int at = offset;
        while (at < offset + length && bytes[at] != '-') {
            at++;
        }
        return at;
    }

    private static @Nullable StreamId parse(byte[] bytes, int offset, int length, long missingSeq) {
        int end = offset + length;
        int dash = indexOfDash(bytes, offset, length);
        if (length > MAX_LENGTH || !Unsigned.isValid(bytes, offset, dash)) {
            return null;
        }
        long ms = Unsigned.value(bytes, offset, dash);
        if (dash == end) {
            return new StreamId(ms, missingSeq);
        }
        return Unsigned.isValid(bytes, dash + 1, end) ? new StreamId(ms, Unsigned.value(bytes, dash + 1, end)) : null;
    }

    /** Parses unsigned 64-bit integers like {@code strtoull}, which accepts leading whitespace, a sign and zeros. */
    private static final class Unsigned {
        private static final int MAX_SAFE_DIGITS = 18;

        static boolean isValid(byte[] bytes, int from, int to) {
            int at = skipPrefix(bytes, from, to);
            if (at == to || (bytes[from] == '-' && isCanonical(bytes, from + 1, to))) {
                return false;
            }
            for (int i = at; i < to; i++) {
                if (bytes[i] < '0' || bytes[i] > '9') {
                    return false;
                }
            }
            while (at < to - 1 && bytes[at] == '0') {
                at++;
            }
            return to - at <= MAX_SAFE_DIGITS
                    || (to - at <= 20
                            && fits(new String(bytes, at, to - at, java.nio.charset.StandardCharsets.US_ASCII)));
        }

        private static boolean fits(String digits) {
            return new java.math.BigInteger(digits).bitLength() <= Long.SIZE;
        }

        /** Returns true for canonical digits. A canonical negative number is rejected; any other wraps around. */
        private static boolean isCanonical(byte[] bytes, int from, int to) {
            return from < to && bytes[from] >= '1' && bytes[from] <= '9';
        }

        static long value(byte[] bytes, int from, int to) {
            int at = skipPrefix(bytes, from, to);
            boolean negative = at > from && bytes[at - 1] == '-';
            long value = 0;
            for (; at < to; at++) {
                value = value * 10 + bytes[at] - '0';
            }
            return negative ? -value : value;
        }

        private static int skipPrefix(byte[] bytes, int from, int to) {
            int at = from;
            while (at < to && (bytes[at] == ' ' || (bytes[at] >= '\t' && bytes[at] <= '\r'))) {
                at++;
            }
            return at < to && (bytes[at] == '+' || bytes[at] == '-') ? at + 1 : at;
        }
    }
}
