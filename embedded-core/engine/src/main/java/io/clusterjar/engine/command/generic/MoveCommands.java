package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.config.DatabaseCount;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.KeyReferences;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.store.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** {@code RENAME}, {@code RENAMENX}, {@code MOVE} and {@code COPY}. */
final class MoveCommands {
    private MoveCommands() {}

    static CallOutcome rename(Call call, boolean onlyIfNew) {
        Args args = call.args();
        KeyEntry entry = call.writeEntry(1);
        if (entry == null) {
            throw new CommandError("ERR no such key");
        }
        byte[] target = args.copy(2);
        if (Arrays.equals(entry.key(), target)) {
            return onlyIfNew ? call.reply().integer(0) : call.reply().ok();
        }
        Database db = call.db();
        KeyEntry replaced = call.writeEntry(2);
        String replacedType = replaced == null ? null : replaced.typeName();
        if (replaced != null) {
            if (onlyIfNew) {
                return call.reply().integer(0);
            }
            call.remove(2);
        }
        Value value = entry.valueToMove();
        long expireAtMs = entry.expireAtMs();
        KeyReferences references = db.references();
        if (references != null) {
            references.beforeRename(value);
        }
        call.remove(1);
        add(call, db, target, value, expireAtMs);
        if (references != null) {
            references.afterRename(value, entry.key(), target);
        }
        call.signalRenamed(db, entry.key(), target);
        call.signalModified(db, entry.key());
        call.notify(db, entry.key(), KeyEvent.GENERIC, "rename_from");
        call.changed(2, KeyEvent.GENERIC, "rename_to");
        notifyReplaced(call, db, target, replacedType, value);
        return onlyIfNew ? call.reply().integer(1) : call.reply().ok();
    }

    static CallOutcome move(Call call) {
        if (call.clusterEnabled() && !call.profile().has(ClusterFeature.DATABASES)) {
            throw new CommandError("ERR MOVE is not allowed in cluster mode");
        }
        Database source = call.db();
        Database target = call.db(databaseIndex(call, 2));
        if (source == target) {
            throw sameObject();
        }
        KeyEntry entry = call.writeEntry(1);
        if (entry == null || call.writeEntry(target, entry.key()) != null) {
            return call.reply().integer(0);
        }
        Value value = entry.valueToMove();
        long expireAtMs = entry.expireAtMs();
        call.remove(1);
        byte[] key = entry.key();
        add(call, target, key, value, expireAtMs);
        call.signalModified(source, key);
        call.notify(source, key, KeyEvent.GENERIC, "move_from");
        call.changed(target, key, KeyEvent.GENERIC, "move_to");
        return call.reply().integer(1);
    }

    static CallOutcome copy(Call call) {
        Args args = call.args();
        boolean replace = false;
        int targetIndex = call.db().index();
        for (int argIndex = 3; argIndex < args.count(); argIndex++) {
            if (args.is(argIndex, "replace")) {
                replace = true;
            } else if (args.is(argIndex, "db") && argIndex + 1 < args.count()) {
                targetIndex = databaseIndex(call, ++argIndex);
            } else {
                throw CommandError.syntax();
            }
        }
        Database target = call.db(targetIndex);
        byte[] key = args.copy(2);
        if (target == call.db() && Arrays.equals(args.copy(1), key)) {
            throw sameObject();
        }
        KeyEntry entry = call.readEntry(1);
        if (entry == null) {
            return call.reply().integer(0);
        }
        KeyEntry replaced = call.writeEntry(target, key);
        String replacedType = replaced == null ? null : replaced.typeName();
        boolean replaces = replaced != null;
        if (replaces && !replace) {
            return call.reply().integer(0);
        }
        if (entry.value() instanceof ModuleValue module && !module.moduleType().isCopyable()) {
            throw new CommandError("ERR not supported for this module key");
        }
        call.reserveMemory(entry.value().memoryBytes());
        if (replaces) {
            call.remove(target, key);
        }
        Value value = entry.value().withoutReferences().copy();
        add(call, target, key, value, entry.expireAtMs());
        call.changed(target, key, KeyEvent.GENERIC, "copy_to");
        notifyReplaced(call, target, key, replacedType, value);
        return call.reply().integer(1);
    }

    private static void notifyReplaced(Call call, Database db, byte[] key, @Nullable String oldType, Value value) {
        if (oldType != null) {
            call.notify(db, key, KeyEvent.OVERWRITTEN, "overwritten");
            if (!oldType.equals(value.typeName())) {
                call.notify(db, key, KeyEvent.TYPE_CHANGED, "type_changed");
            }
        }
    }

    private static void add(Call call, Database db, byte[] key, Value value, long expireAtMs) {
        KeyEntry entry = call.put(db, key, value, false);
        if (expireAtMs != KeyEntry.NEVER) {
            db.setExpire(entry, expireAtMs);
        }
    }

    /** Parses a database index and checks it against the {@code databases} parameter. */
    private static int databaseIndex(Call call, int argIndex) {
        int index = NumericArgs.parseInt(call.args(), argIndex);
        if (index < 0 || index >= DatabaseCount.of(call.config())) {
            throw new CommandError("ERR DB index is out of range");
        }
        return index;
    }

    private static CommandError sameObject() {
        return new CommandError("ERR source and destination objects are the same");
    }
}
