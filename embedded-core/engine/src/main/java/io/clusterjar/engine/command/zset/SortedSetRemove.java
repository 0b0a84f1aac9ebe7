package io.clusterjar.engine.command.zset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.SortedSetValue;

/** {@code ZREM} and the {@code ZREMRANGEBY*} commands. */
final class SortedSetRemove {
    private SortedSetRemove() {}

    static CallOutcome zrem(Call call) {
        Args args = call.args();
        SortedSetValue set = call.write(1, SortedSetValue.class);
        if (set == null) {
            return call.reply().integer(0);
        }
        int removed = 0;
        for (int argIndex = 2; argIndex < args.count() && set.size() > 0; argIndex++) {
            if (set.remove(args.buffer(), args.offset(argIndex), args.length(argIndex))) {
                removed++;
            }
        }
        return afterRemove(call, set, removed, "zrem");
    }

    static CallOutcome removeRange(Call call, RangeKind kind, String event) {
        MemberRange range = MemberRange.parse(call, 2, 3, kind);
        SortedSetValue set = call.write(1, SortedSetValue.class);
        if (set == null) {
            return call.reply().integer(0);
        }
        int first = range.first(set);
        int count = Math.max(0, range.end(set) - first);
        if (count > 0) {
            set.removeRange(first, count);
        }
        return afterRemove(call, set, count, event);
    }

    private static CallOutcome afterRemove(Call call, SortedSetValue set, int count, String event) {
        if (count > 0) {
            call.changed(1, KeyEvent.ZSET, event);
            call.dirty(count - 1);
            removeIfEmpty(call, 1, set);
        }
        return call.reply().integer(count);
    }

    static void removeIfEmpty(Call call, int argIndex, SortedSetValue set) {
        if (set.size() == 0) {
            call.removeEmptied(argIndex);
        }
    }
}
