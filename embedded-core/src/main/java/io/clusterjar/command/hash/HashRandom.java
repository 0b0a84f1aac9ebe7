package io.clusterjar.command.hash;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.Growth;
import io.clusterjar.command.Reply;
import io.clusterjar.command.Words;
import io.clusterjar.protocol.Args;
import io.clusterjar.store.HashValue;
import io.clusterjar.store.HashValue.Field;
import io.clusterjar.time.RandomSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code HRANDFIELD}. */
final class HashRandom {
    private static final String OUT_OF_RANGE = "ERR value is out of range";
    /** Limit for a negative count. Redis has no such limit and would exhaust its memory. */
    private static final long MAX_DRAWS = 1L << 24;
    /** If at least 1/3 of the fields is requested, they are selected in one pass over the hash. */
    private static final int FEW = 3;

    private HashRandom() {}

    static CallOutcome hrandField(Call call) {
        Args args = call.args();
        if (args.count() >= 3) {
            return several(call);
        }
        HashValue hash = call.read(1, HashValue.class);
        return hash == null
                ? call.reply().nullBulk()
                : call.reply().bulk(hash.random(call.random()).name());
    }

    private static CallOutcome several(Call call) {
        Args args = call.args();
        long count = Words.integer(args, 2);
        if (count == Long.MIN_VALUE) {
            throw new CommandError(
                    "ERR value is out of range, value must between -9223372036854775807 and 9223372036854775807");
        }
        boolean withValues = args.count() > 3;
        if (args.count() > 4 || (withValues && !args.is(3, "withvalues"))) {
            throw CommandError.syntax();
        }
        if (withValues && (count < -Long.MAX_VALUE / 2 || count > Long.MAX_VALUE / 2)) {
            throw new CommandError(OUT_OF_RANGE);
        }
        HashValue hash = call.read(1, HashValue.class);
        if (hash == null || count == 0) {
            return call.reply().array(0);
        }
        return count < 0
                ? replyRepeating(call, hash, -count, withValues)
                : reply(call.reply(), distinct(call, hash, count), withValues);
    }

    private static CallOutcome replyRepeating(Call call, HashValue hash, long count, boolean withValues) {
        if (count > MAX_DRAWS) {
            throw new CommandError(OUT_OF_RANGE);
        }
        Reply reply = call.reply();
        head(reply, count, withValues);
        for (long left = count; left > 0; left--) {
            entry(reply, hash.random(call.random()), withValues);
        }
        return reply.done();
    }

    private static CallOutcome reply(Reply reply, Collection<Field> fields, boolean withValues) {
        head(reply, fields.size(), withValues);
        for (Field field : fields) {
            entry(reply, field, withValues);
        }
        return reply.done();
    }

    private static void head(Reply reply, long count, boolean withValues) {
        boolean flat = withValues && reply.out().version() == 2;
        reply.array(flat ? count * 2 : count);
    }

    private static void entry(Reply reply, Field field, boolean withValues) {
        if (withValues && reply.out().version() > 2) {
            reply.array(2);
        }
        reply.bulk(field.name());
        if (withValues) {
            reply.bulk(
                    field.value().buffer(),
                    field.value().offset(),
                    field.value().length());
        }
    }

    /**
     * Returns up to {@code count} distinct fields: in random order for a small sample of a hash table, otherwise in
     * iteration order.
     */
    private static Collection<Field> distinct(Call call, HashValue hash, long count) {
        RandomSource random = call.random();
        Growth growth = Growth.toReply(call, null);
        if (hash.listpack() == null && count < hash.size() / FEW) {
            Map<ByteBuffer, Field> drawn = new LinkedHashMap<>();
            while (drawn.size() < count) {
                Field field = hash.random(random);
                if (drawn.put(ByteBuffer.wrap(field.name()), field) == null) {
                    growth.add(field.name().length);
                }
            }
            return drawn.values();
        }
        List<Field> chosen = new ArrayList<>();
        // Fields not yet visited, and fields still to select.
        long[] left = {hash.size(), Math.min(count, hash.size())};
        hash.showWhile((field, value) -> {
            if (left[0] <= left[1] || random.nextInt((int) left[0]) < left[1]) {
                growth.add(field.length());
                chosen.add(new Field(field.toBytes(), value));
                left[1]--;
            }
            left[0]--;
            return left[1] > 0;
        });
        return chosen;
    }
}
