package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.MemoryUsage;
import io.clusterjar.engine.store.VisibleKeys;
import io.clusterjar.engine.util.Glob;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that test, list and delete keys. */
final class KeyCommands {
    /**
     * A replica keeps expired keys until its master deletes them, so {@code RANDOMKEY} accepts one after this many
     * attempts.
     */
    private static final int MAX_RANDOM_ATTEMPTS = 100;

    private KeyCommands() {}

    static CallOutcome del(Call call, boolean lazy) {
        int deleted = 0;
        for (int argIndex = 1; argIndex < call.args().count(); argIndex++) {
            KeyEntry entry = call.writeEntry(argIndex);
            boolean slow = lazy && entry != null && MemoryUsage.isSlowToFree(entry);
            if (entry != null && call.remove(argIndex)) {
                if (slow) {
                    call.countLazyFreed(1);
                }
                call.changed(argIndex, KeyEvent.GENERIC, "del");
                deleted++;
            }
        }
        return call.reply().integer(deleted);
    }

    static CallOutcome exists(Call call) {
        int found = 0;
        for (int argIndex = 1; argIndex < call.args().count(); argIndex++) {
            found += readNoTouch(call, argIndex) == null ? 0 : 1;
        }
        return call.reply().integer(found);
    }

    static CallOutcome touch(Call call) {
        int found = 0;
        for (int argIndex = 1; argIndex < call.args().count(); argIndex++) {
            found += call.readEntry(argIndex) == null ? 0 : 1;
        }
        return call.reply().integer(found);
    }

    static CallOutcome type(Call call) {
        KeyEntry entry = readNoTouch(call, 1);
        return call.reply().status(entry == null ? "none" : entry.typeName());
    }

    /** Looks up a key and counts the hit or miss, but preserves its access time ({@code LOOKUP_NOTOUCH}). */
    static @Nullable KeyEntry readNoTouch(Call call, int argIndex) {
        KeyEntry before = call.peekEntry(argIndex);
        int access = before == null ? 0 : before.access();
        KeyEntry entry = call.readEntry(argIndex);
        if (entry != null) {
            entry.access(access);
        }
        return entry;
    }

    static CallOutcome keys(Call call, VisibleKeys visible) {
        byte[] pattern = call.args().copy(1);
        boolean all = pattern.length == 1 && pattern[0] == '*';
        List<byte[]> found = new ArrayList<>();
        MemoryBudget budget = MemoryBudget.forReply(call, null);
        call.db().forEachWhile(entry -> {
            byte[] key = entry.key();
            if ((all || Glob.matches(pattern, key)) && !entry.isExpired(call.nowMs()) && !visible.isHidden(key)) {
                budget.add(key.length);
                found.add(key);
            }
            return true;
        });
        return call.reply().bulks(found);
    }

    static CallOutcome randomKey(Call call, VisibleKeys visible) {
        Database db = call.db();
        for (int attempt = 1; ; attempt++) {
            KeyEntry entry = visible.random(db, call.random());
            if (entry == null) {
                return call.reply().nullBulk();
            }
            boolean expired = entry.isExpired(call.nowMs()) && call.writeEntry(db, entry.key()) == null;
            if (!expired || (attempt >= MAX_RANDOM_ATTEMPTS && db.find(entry.key()) != null)) {
                return call.reply().bulk(entry.key());
            }
        }
    }
}
