package io.clusterjar.command.generic;

import io.clusterjar.base.Glob;
import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.Growth;
import io.clusterjar.command.KeyEvent;
import io.clusterjar.command.Reply;
import io.clusterjar.store.Database;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.store.MemoryUsage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that test, list and delete keys. */
final class KeyCommands {
    /**
     * A replica keeps expired keys until its master deletes them, so {@code RANDOMKEY} accepts one after this many
     * attempts.
     */
    private static final int MAX_EXPIRED_DRAWS = 100;

    private KeyCommands() {}

    static CallOutcome del(Call call, boolean lazily) {
        int deleted = 0;
        for (int word = 1; word < call.args().count(); word++) {
            KeyEntry entry = call.writeEntry(word);
            boolean slow = lazily && entry != null && MemoryUsage.isSlowToFree(entry);
            if (entry != null && call.remove(word)) {
                if (slow) {
                    call.lazilyFreed(1);
                }
                call.changed(word, KeyEvent.GENERIC, "del");
                deleted++;
            }
        }
        return call.reply().integer(deleted);
    }

    static CallOutcome exists(Call call) {
        int found = 0;
        for (int word = 1; word < call.args().count(); word++) {
            found += readUntouched(call, word) == null ? 0 : 1;
        }
        return call.reply().integer(found);
    }

    static CallOutcome touch(Call call) {
        int found = 0;
        for (int word = 1; word < call.args().count(); word++) {
            found += call.readEntry(word) == null ? 0 : 1;
        }
        return call.reply().integer(found);
    }

    static CallOutcome type(Call call) {
        KeyEntry entry = readUntouched(call, 1);
        return call.reply().status(entry == null ? "none" : entry.type().label());
    }

    /** Looks up a key and counts the hit or miss, but preserves its access time ({@code LOOKUP_NOTOUCH}). */
    static @Nullable KeyEntry readUntouched(Call call, int word) {
        KeyEntry before = call.peekEntry(word);
        int access = before == null ? 0 : before.access();
        KeyEntry entry = call.readEntry(word);
        if (entry != null) {
            entry.access(access);
        }
        return entry;
    }

    static CallOutcome keys(Call call) {
        byte[] pattern = call.args().copy(1);
        boolean all = pattern.length == 1 && pattern[0] == '*';
        List<byte[]> found = new ArrayList<>();
        Growth growth = Growth.toReply(call, null);
        call.db().forEachWhile(entry -> {
            byte[] key = entry.key();
            if ((all || Glob.matches(pattern, key)) && !entry.isExpired(call.nowMs())) {
                growth.add(key.length);
                found.add(key);
            }
            return true;
        });
        Reply reply = call.reply();
        reply.array(found.size());
        found.forEach(reply::bulk);
        return reply.done();
    }

    static CallOutcome randomKey(Call call) {
        Database db = call.db();
        for (int draw = 1; ; draw++) {
            KeyEntry entry = db.random(call.random());
            if (entry == null) {
                return call.reply().nullBulk();
            }
            boolean expired = entry.isExpired(call.nowMs()) && call.writeEntry(db, entry.key()) == null;
            if (!expired || (draw >= MAX_EXPIRED_DRAWS && db.find(entry.key()) != null)) {
                return call.reply().bulk(entry.key());
            }
        }
    }
}
