package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.ScanOptions;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.VisibleKeys;
import java.util.ArrayList;
import java.util.List;

/** {@code SCAN}. A key that exists for a whole iteration is returned exactly once. */
final class ScanCommand {
    private ScanCommand() {}

    static CallOutcome scan(Call call, VisibleKeys visible) {
        long cursor = ScanOptions.cursor(call, 1);
        ScanOptions options = ScanOptions.parse(call, ScanOptions.Target.KEYS);
        Database db = call.db();
        List<KeyEntry> visited = new ArrayList<>();
        MemoryBudget budget = MemoryBudget.forReply(call, null);
        cursor = db.scan(cursor, options.count(), entry -> {
            budget.add(entry.key().length);
            visited.add(entry);
        });
        visited.removeIf(entry -> visible.isHidden(entry.key()) || !isIncluded(call, options, entry));
        Reply reply = call.reply();
        reply.array(2);
        reply.bulk(Long.toUnsignedString(cursor));
        reply.array(visited.size());
        for (KeyEntry entry : visited) {
            reply.bulk(entry.key());
        }
        return reply.done();
    }

    private static boolean isIncluded(Call call, ScanOptions options, KeyEntry entry) {
        boolean hasType = options.type() == null || options.type().equalsIgnoreCase(entry.typeName());
        if (!options.matches(entry.key()) || (!hasType && call.has(KeyFeature.SCAN_FILTERS_TYPE_FIRST))) {
            return false;
        }
        // The lookup deletes an expired key.
        boolean expired = entry.isExpired(call.nowMs()) && call.writeEntry(call.db(), entry.key()) == null;
        return hasType && !expired;
    }
}
