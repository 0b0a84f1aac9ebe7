package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.StringLimits;
import io.clusterjar.engine.store.StringValue;
import org.jspecify.annotations.Nullable;

/** {@code SETBIT}, and string growth for bit writes. */
final class BitWrites {
    private static final String INVALID_BIT = "ERR bit is not an integer or out of range";

    private BitWrites() {}

    static CallOutcome setBit(Call call) {
        long at = BitOffset.parseArg(call, 2);
        int bit = (int) NumericArgs.parseLong(call.args(), 3, 0, 1, INVALID_BIT);
        StringValue value = call.write(1, StringValue.class);
        boolean grows = needsGrowth(value, at);
        StringValue bits = ensureLength(call, value, at);
        int old = Bits.get(bits, at);
        if (grows || old != bit) {
            Bits.set(bits, at, bit);
            call.changed(1, KeyEvent.STRING, "setbit");
        }
        return call.reply().integer(old);
    }

    /** Returns true if the string is missing or too short for {@code bit}. */
    static boolean needsGrowth(@Nullable StringValue value, long bit) {
        return value == null || value.lengthBytes() <= bit >>> 3;
    }

    /** Creates or grows the string at argument 1 to contain {@code bit}, and converts it to {@code raw}. */
    static StringValue ensureLength(Call call, @Nullable StringValue value, long bit) {
        int minLengthBytes = Math.toIntExact((bit >>> 3) + 1);
        StringLimits.reserveMemory(call, value, minLengthBytes, 1);
        if (value != null) {
            value.ensureLength(minLengthBytes);
            return value;
        }
        StringValue zeros = StringValue.zeros(minLengthBytes);
        call.put(1, zeros, false);
        return zeros;
    }
}
