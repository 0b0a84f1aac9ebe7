package io.clusterjar.engine.command.set;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Encodings;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.SetValue;

/** {@code SADD}, {@code SREM} and {@code SMOVE}. */
final class SetWrites {
    private SetWrites() {}

    static CallOutcome sadd(Call call) {
        Args args = call.args();
        EncodingLimits limits = Encodings.limits(call.config());
        SetValue set = call.write(1, SetValue.class);
        int count = args.count() - 2;
        if (set == null) {
            set = SetValue.create(args.buffer(), args.offset(2), args.length(2), count, limits);
            call.put(1, set, false);
        } else {
            set.beforeGrow(count, limits);
        }
        int added = 0;
        for (int argIndex = 2; argIndex < args.count(); argIndex++) {
            if (set.add(args.buffer(), args.offset(argIndex), args.length(argIndex), limits)) {
                added++;
            }
        }
        if (added > 0) {
            call.changed(1, KeyEvent.SET, "sadd");
            call.dirty(added - 1);
        }
        return call.reply().integer(added);
    }

    static CallOutcome srem(Call call) {
        Args args = call.args();
        SetValue set = call.write(1, SetValue.class);
        if (set == null) {
            return call.reply().integer(0);
        }
        int removed = 0;
        for (int argIndex = 2; argIndex < args.count() && set.size() > 0; argIndex++) {
            if (set.remove(args.buffer(), args.offset(argIndex), args.length(argIndex))) {
                removed++;
            }
        }
        if (removed > 0) {
            call.changed(1, KeyEvent.SET, "srem");
            call.dirty(removed - 1);
            removeIfEmpty(call, 1, set);
        }
        return call.reply().integer(removed);
    }

    static CallOutcome smove(Call call) {
        Args args = call.args();
        KeyEntry from = call.writeEntry(1);
        KeyEntry to = call.writeEntry(2); // Looked up even if the source is missing, because the lookup can expire it.
        if (from == null) {
            return call.reply().integer(0);
        }
        SetValue source = Call.castForWrite(from, SetValue.class);
        SetValue target = Call.castForWrite(to, SetValue.class);
        byte[] member = args.copy(3);
        if (source == null) {
            return call.reply().integer(0);
        }
        if (source == target) {
            return call.reply().integer(source.contains(member, 0, member.length));
        }
        if (!source.remove(member, 0, member.length)) {
            return call.reply().integer(0);
        }
        call.changed(1, KeyEvent.SET, "srem");
        removeIfEmpty(call, 1, source);
        EncodingLimits limits = Encodings.limits(call.config());
        if (target == null) {
            target = SetValue.create(member, 0, member.length, 1, limits);
            call.put(2, target, false);
        }
        if (target.add(member, 0, member.length, limits)) {
            call.changed(2, KeyEvent.SET, "sadd");
        }
        return call.reply().integer(1);
    }

    static void removeIfEmpty(Call call, int argIndex, SetValue set) {
        if (set.size() == 0) {
            call.removeEmptied(argIndex);
        }
    }
}
