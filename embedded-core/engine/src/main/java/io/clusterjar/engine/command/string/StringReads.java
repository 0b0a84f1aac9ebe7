package io.clusterjar.engine.command.string;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import org.jspecify.annotations.Nullable;

/** Read-only string commands. */
final class StringReads {
    private StringReads() {}

    static CallOutcome bulk(Reply reply, @Nullable StringValue value) {
        if (value == null) {
            return reply.nullBulk();
        }
        if (value.isChunked()) {
            return reply.bulk(value);
        }
        return value.isInteger()
                ? reply.bulkInteger(value.integer())
                : reply.bulk(value.buffer(), value.offset(), value.lengthBytes());
    }

    static CallOutcome get(Call call) {
        return bulk(call.reply(), call.read(1, StringValue.class));
    }

    static CallOutcome mget(Call call) {
        Reply reply = call.reply();
        int count = call.args().count();
        reply.array(count - 1L);
        for (int argIndex = 1; argIndex < count; argIndex++) {
            KeyEntry entry = call.readEntry(argIndex);
            bulk(reply, entry != null && entry.value() instanceof StringValue value ? value : null);
        }
        return reply.done();
    }

    static CallOutcome strlen(Call call) {
        StringValue value = call.read(1, StringValue.class);
        return call.reply().integer(value == null ? 0 : value.lengthBytes());
    }

    static CallOutcome getRange(Call call) {
        long start = NumericArgs.parseLong(call.args(), 2);
        long end = NumericArgs.parseLong(call.args(), 3);
        StringValue value = call.read(1, StringValue.class);
        int length = value == null ? 0 : value.lengthBytes();
        boolean crossed = start < 0 && end < 0 && start > end;
        long first = Math.max(0, start < 0 ? start + length : start);
        long last = Math.min(length - 1L, Math.max(0, end < 0 ? end + length : end));
        if (value == null || crossed || first > last) {
            return call.reply().bulk(Bytes.EMPTY);
        }
        return call.reply().bulk(value, (int) first, (int) (last - first + 1));
    }
}
