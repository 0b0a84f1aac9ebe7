package io.clusterjar.engine.command.hash;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.ScanOptions;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.Slice;
import java.util.ArrayList;
import java.util.List;

/** {@code HSCAN}. */
final class HashScan {
    private HashScan() {}

    static CallOutcome hscan(Call call) {
        long cursor = ScanOptions.cursor(call, 2);
        HashValue hash = call.read(1, HashValue.class);
        List<Slice> found = new ArrayList<>();
        long next = 0;
        if (hash != null) {
            ScanOptions options = ScanOptions.parse(call, ScanOptions.Target.HASH);
            MemoryBudget budget = MemoryBudget.forReply(call, null);
            next = hash.scan(ScanOptions.origin(call), cursor, options.count(), (field, value) -> {
                byte[] name = field.toBytes();
                if (options.matches(name) && !ExpiredFields.isExpired(call, hash, name)) {
                    budget.add(0); // Slices do not copy their bytes.
                    found.add(field);
                    if (!options.namesOnly()) {
                        found.add(value);
                    }
                }
            });
        }
        return reply(call.reply(), next, found);
    }

    private static CallOutcome reply(Reply reply, long cursor, List<Slice> found) {
        reply.array(2);
        reply.bulk(Long.toUnsignedString(cursor));
        reply.array(found.size());
        for (Slice element : found) {
            reply.bulk(element.buffer(), element.offset(), element.length());
        }
        return reply.done();
    }
}
