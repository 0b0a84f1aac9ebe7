package io.clusterjar.engine.command.hash;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.RandomSamples;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.HashValue.Field;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code HRANDFIELD}. */
final class HashRandom {
    private HashRandom() {}

    static CallOutcome hrandField(Call call) {
        Args args = call.args();
        if (args.count() >= 3) {
            return hrandFieldCount(call);
        }
        HashValue hash = readLiveFields(call);
        return hash == null
                ? call.reply().nullBulk()
                : call.reply().bulk(hash.random(call.random()).name());
    }

    /**
     * Returns the hash without its expired fields, or null if none remains. A Redis master deletes them. A Redis replica
     * does not even hide them.
     */
    private static @Nullable HashValue readLiveFields(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        if (hash == null || !hash.hasTtls()) {
            return hash;
        }
        List<byte[]> expiredNames = ExpiredFields.all(call, hash);
        if (ExpiredFields.deletesOnAccess(call)) {
            ExpiredFields expired = new ExpiredFields(call, hash);
            expiredNames.forEach(expired::check);
            expired.publish();
            expired.deleteKeyIfEmpty();
        } else if (ExpiredFields.isValkey(call) && !expiredNames.isEmpty()) {
            if (!call.hasMemoryFor(hash.memoryBytes())) {
                throw CommandError.outOfMemory();
            }
            hash = hash.copy();
            expiredNames.forEach(hash::remove);
        }
        return hash.size() == 0 ? null : hash;
    }

    private static CallOutcome hrandFieldCount(Call call) {
        Args args = call.args();
        long count = RandomSamples.parseCount(args);
        boolean withValues = RandomSamples.parseWithValues(args, count, "withvalues");
        HashValue hash = readLiveFields(call);
        if (hash == null || count == 0) {
            return call.reply().array(0);
        }
        return count < 0
                ? replyRepeating(call, hash, -count, withValues)
                : reply(call.reply(), distinct(call, hash, count), withValues);
    }

    private static CallOutcome replyRepeating(Call call, HashValue hash, long count, boolean withValues) {
        RandomSamples.checkRepeating(count);
        Reply reply = call.reply();
        writeHeader(reply, count, withValues);
        for (long remaining = count; remaining > 0; remaining--) {
            writeField(reply, hash.random(call.random()), withValues);
        }
        return reply.done();
    }

    private static CallOutcome reply(Reply reply, Collection<Field> fields, boolean withValues) {
        writeHeader(reply, fields.size(), withValues);
        for (Field field : fields) {
            writeField(reply, field, withValues);
        }
        return reply.done();
    }

    private static void writeHeader(Reply reply, long count, boolean withValues) {
        boolean flat = withValues && reply.out().version() == 2;
        reply.array(flat ? count * 2 : count);
    }

    private static void writeField(Reply reply, Field field, boolean withValues) {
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
        MemoryBudget budget = MemoryBudget.forReply(call, null);
        if (hash.isTable() && count < hash.size() / RandomSamples.SAMPLING_RATIO) {
            Map<ByteBuffer, Field> sampled = new LinkedHashMap<>();
            while (sampled.size() < count) {
                Field field = hash.random(random);
                if (sampled.put(ByteBuffer.wrap(field.name()), field) == null) {
                    budget.add(field.name().length);
                }
            }
            return sampled.values();
        }
        List<Field> selected = new ArrayList<>();
        // Fields not yet visited, and fields still to select.
        long[] remaining = {hash.size(), Math.min(count, hash.size())};
        hash.forEachSliceWhile((field, value) -> {
            if (remaining[0] <= remaining[1] || random.nextInt((int) remaining[0]) < remaining[1]) {
                budget.add(field.length());
                selected.add(new Field(field.toBytes(), value));
                remaining[1]--;
            }
            remaining[0]--;
            return remaining[1] > 0;
        });
        return selected;
    }
}
