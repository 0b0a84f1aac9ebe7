package io.clusterjar.engine.command.string;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.StringLimits;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StringValue;
import org.jspecify.annotations.Nullable;

/** {@code APPEND} and {@code SETRANGE}, which modify a string in place. */
final class StringEdits {
    private StringEdits() {}

    static CallOutcome append(Call call) {
        Args args = call.args();
        StringValue value = call.write(1, StringValue.class);
        int count = args.length(2);
        if (value == null) {
            value = StringValue.of(args.buffer(), args.offset(2), count);
            call.put(1, value, false);
        } else {
            checkLength(call, value, (long) value.lengthBytes() + count, count);
            value.append(args.buffer(), args.offset(2), count);
        }
        call.changed(1, KeyEvent.STRING, "append");
        return call.reply().integer(value.lengthBytes());
    }

    static CallOutcome setRange(Call call) {
        Args args = call.args();
        long offset = NumericArgs.parseLong(args, 2);
        if (offset < 0) {
            throw new CommandError("ERR offset is out of range");
        }
        int count = args.length(3);
        StringValue value = call.write(1, StringValue.class);
        if (count == 0) {
            return call.reply().integer(value == null ? 0 : value.lengthBytes());
        }
        checkLength(call, value, offset > Long.MAX_VALUE - count ? Long.MAX_VALUE : offset + count, count);
        if (value == null) {
            value = StringValue.zeros((int) offset + count);
            call.put(1, value, false);
        }
        value.overwrite((int) offset, args.buffer(), args.offset(3), count);
        call.changed(1, KeyEvent.STRING, "setrange");
        return call.reply().integer(value.lengthBytes());
    }

    private static void checkLength(Call call, @Nullable StringValue value, long lengthBytes, int count) {
        if (lengthBytes > StringLimits.maxLengthBytes(call)) {
            throw new CommandError("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        }
        StringLimits.reserveMemory(call, value, lengthBytes, count);
    }
}
