package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Keywords;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StringValue;

/** {@code GETBIT}, {@code BITCOUNT} and {@code BITPOS}. */
final class BitReads {
    private BitReads() {}

    static CallOutcome getBit(Call call) {
        long at = BitOffset.parseArg(call, 2);
        StringValue value = call.read(1, StringValue.class);
        if (value == null || at >>> 3 >= value.lengthBytes()) {
            return call.reply().integer(0);
        }
        return call.reply().integer(Bits.get(value, at));
    }

    // ---- BITCOUNT key [start end [BYTE | BIT]]

    static CallOutcome bitCount(Call call) {
        boolean validatesFirst = call.has(KeyFeature.BIT_RANGE_VALIDATED_FIRST);
        StringValue value = validatesFirst ? null : call.read(1, StringValue.class);
        if (value == null && !validatesFirst) {
            return call.reply().integer(0);
        }
        Args args = call.args();
        int argCount = args.count();
        if (argCount > 5 || (argCount == 3 && !call.has(KeyFeature.BITCOUNT_WITHOUT_END))) {
            throw CommandError.syntax();
        }
        long start = argCount > 2 ? NumericArgs.parseLong(args, 2) : 0;
        boolean unitFirst = call.has(KeyFeature.BITCOUNT_UNIT_BEFORE_END);
        boolean bits = argCount == 5 && unitFirst && Keywords.isFirst(args, 4, "bit", "byte");
        long end = argCount > 3 ? NumericArgs.parseLong(args, 3) : -1;
        boolean empty = start < 0 && end < 0 && start > end;
        if (argCount == 5 && !unitFirst && (validatesFirst || !empty)) {
            bits = Keywords.isFirst(args, 4, "bit", "byte");
        }
        if (validatesFirst) {
            value = call.read(1, StringValue.class);
        }
        if (value == null || empty) {
            return call.reply().integer(0);
        }
        Range range = Range.of(start, end, bits, value.lengthBytes());
        return call.reply().integer(Bits.count(value, range.from, range.end));
    }

    // ---- BITPOS key bit [start [end [BYTE | BIT]]]

    static CallOutcome bitPos(Call call) {
        Args args = call.args();
        long bit = NumericArgs.parseLong(args, 2);
        if (bit != 0 && bit != 1) {
            throw new CommandError("ERR The bit argument must be 1 or 0.");
        }
        boolean validatesFirst = call.has(KeyFeature.BIT_RANGE_VALIDATED_FIRST);
        StringValue value = validatesFirst ? null : call.read(1, StringValue.class);
        if (value == null && !validatesFirst) {
            return call.reply().integer(bit == 1 ? -1 : 0);
        }
        int argCount = args.count();
        if (argCount > 6) {
            throw CommandError.syntax();
        }
        long start = argCount > 3 ? NumericArgs.parseLong(args, 3) : 0;
        boolean bits = argCount == 6 && Keywords.isFirst(args, 5, "bit", "byte");
        long end = argCount > 4 ? NumericArgs.parseLong(args, 4) : -1;
        if (validatesFirst) {
            value = call.read(1, StringValue.class);
        }
        if (value == null) {
            return call.reply().integer(bit == 1 ? -1 : 0);
        }
        Range range = Range.of(start, end, bits, value.lengthBytes());
        if (range.from >= range.end) {
            return call.reply().integer(-1);
        }
        long found = Bits.find(value, range.from, range.end, (int) bit);
        if (found < 0 && bit == 0 && argCount <= 4) {
            found = range.end; // Without an explicit end, the string is padded with zeros.
        }
        return call.reply().integer(found);
    }

    /** The half-open bit range {@code [from, end)}. */
    private record Range(long from, long end) {
        /** Resolves inclusive indexes. Negative ones count from the end of the string. */
        static Range of(long start, long last, boolean bits, int lengthBytes) {
            long total = bits ? 8L * lengthBytes : lengthBytes;
            long from = Math.max(0, start < 0 ? start + total : start);
            long end = Math.min(total - 1, Math.max(0, last < 0 ? last + total : last)) + 1;
            if (from >= end) {
                return new Range(0, 0);
            }
            return bits ? new Range(from, end) : new Range(8 * from, 8 * end);
        }
    }
}
