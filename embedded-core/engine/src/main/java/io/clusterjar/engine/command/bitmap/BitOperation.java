package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code BITOP operator destkey key [key ...]}. The result is as long as the longest source. Shorter
 * sources and missing keys are padded with zeros.
 */
enum BitOperation {
    AND,
    OR,
    XOR,
    NOT,
    /** The bits of the first source that no other source has. */
    DIFF,
    /** The bits of the other sources that the first does not have. */
    DIFF1,
    /** The bits of the first source that another source also has. */
    ANDOR,
    /** The bits that exactly one source has. */
    ONE;

    private static final int FIRST_SOURCE = 3;
    private static final int CHUNK_BYTES = 1 << 16;

    static CallOutcome run(Call call) {
        Args args = call.args();
        BitOperation operation = parse(call);
        int count = args.count() - FIRST_SOURCE;
        if (operation == NOT && count != 1) {
            throw new CommandError("ERR BITOP NOT must be called with a single source key.");
        }
        if (count < 2 && (operation == DIFF || operation == DIFF1 || operation == ANDOR)) {
            throw new CommandError("ERR BITOP " + operation + " must be called with at least two source keys.");
        }
        @Nullable StringValue[] sources = new StringValue[count];
        int longest = 0;
        for (int i = 0; i < count; i++) {
            StringValue value = call.read(FIRST_SOURCE + i, StringValue.class);
            sources[i] = value;
            longest = Math.max(longest, value == null ? 0 : value.lengthBytes());
        }
        if (longest > 0) {
            call.reserveMemory(longest);
            call.put(2, operation.compute(sources, longest), false);
            call.changed(2, KeyEvent.STRING, "set");
        } else if (call.remove(2)) {
            call.changed(2, KeyEvent.GENERIC, "del");
        }
        return call.reply().integer(longest);
    }

    private static BitOperation parse(Call call) {
        Args args = call.args();
        if (args.is(1, "and")) {
            return AND;
        } else if (args.is(1, "or")) {
            return OR;
        } else if (args.is(1, "xor")) {
            return XOR;
        } else if (args.is(1, "not")) {
            return NOT;
        } else if (call.has(KeyFeature.BITOP_SET_OPERATORS)) {
            for (BitOperation operation : List.of(DIFF, DIFF1, ANDOR, ONE)) {
                if (operation.name().equalsIgnoreCase(args.text(1))) {
                    return operation;
                }
            }
        }
        throw CommandError.syntax();
    }

    /** Computes the result in chunks, so that long sparse strings are not materialised. */
    private StringValue compute(@Nullable StringValue[] sources, int longest) {
        StringValue result = StringValue.zeros(longest);
        byte[][] parts = new byte[sources.length][];
        int[] lengths = new int[sources.length];
        for (int from = 0; from < longest; from += CHUNK_BYTES) {
            for (int i = 0; i < sources.length; i++) {
                StringValue source = sources[i];
                int rest = source == null ? 0 : source.lengthBytes() - from;
                lengths[i] = Math.clamp(rest, 0, CHUNK_BYTES);
                parts[i] = source == null || rest <= 0 ? Bytes.EMPTY : source.toBytes(from, lengths[i]);
            }
            byte[] part = compute(parts, lengths, Math.min(CHUNK_BYTES, longest - from));
            result.overwrite(from, part, 0, part.length);
        }
        return result;
    }

    private byte[] compute(byte[][] sources, int[] lengths, int longest) {
        byte[] result = new byte[longest];
        if (this == ONE) {
            return exactlyOne(sources, result);
        } else if (this == DIFF || this == DIFF1 || this == ANDOR) {
            for (int i = 1; i < sources.length; i++) {
                OR.combine(result, sources[i], lengths[i]);
            }
            combine(result, Arrays.copyOf(sources[0], longest), longest);
            return result;
        }
        System.arraycopy(sources[0], 0, result, 0, lengths[0]);
        if (this == NOT) {
            invert(result);
        }
        for (int i = 1; i < sources.length; i++) {
            combine(result, sources[i], lengths[i]);
        }
        return result;
    }

    private static byte[] exactlyOne(byte[][] sources, byte[] result) {
        byte[] seen = new byte[result.length];
        for (byte[] source : sources) {
            for (int at = 0; at < source.length; at++) {
                result[at] = (byte) ((result[at] & ~source[at]) | (source[at] & ~seen[at]));
                seen[at] |= source[at];
            }
        }
        return result;
    }

    private static void invert(byte[] result) {
        int at = 0;
        for (; at <= result.length - Long.BYTES; at += Long.BYTES) {
            Bytes.putLongLe(result, at, ~Bytes.longLe(result, at));
        }
        for (; at < result.length; at++) {
            result[at] = (byte) ~result[at];
        }
    }

    private void combine(byte[] result, byte[] source, int lengthBytes) {
        int at = 0;
        for (; at <= lengthBytes - Long.BYTES; at += Long.BYTES) {
            Bytes.putLongLe(result, at, apply(Bytes.longLe(result, at), Bytes.longLe(source, at)));
        }
        for (; at < lengthBytes; at++) {
            result[at] = (byte) apply(result[at], source[at]);
        }
        if (this == AND) {
            Arrays.fill(result, lengthBytes, result.length, (byte) 0);
        }
    }

    /** For the operators that treat the first source specially, {@code b} is that source. */
    private long apply(long a, long b) {
        return switch (this) {
            case AND, ANDOR -> a & b;
            case OR -> a | b;
            case XOR -> a ^ b;
            case NOT -> ~b;
            case DIFF -> ~a & b;
            case DIFF1 -> a & ~b;
            case ONE -> throw new AssertionError(this);
        };
    }
}
