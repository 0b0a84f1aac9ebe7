package io.clusterjar.engine.command.string;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;

/** {@code DELEX}, {@code DELIFEQ}, and {@code DIGEST}, which supplies the argument of a digest condition. */
final class ConditionalDeletes {
    private ConditionalDeletes() {}

    static CallOutcome delEx(Call call) {
        int argCount = call.args().count();
        if (argCount != 2 && argCount != 4) {
            throw new CommandError("ERR wrong number of arguments for 'delex' command");
        }
        KeyEntry entry = call.writeEntry(1);
        if (entry == null) {
            return call.reply().integer(0);
        } else if (argCount == 2) {
            return delete(call);
        }
        if (!(entry.value() instanceof StringValue value)) {
            throw new CommandError("ERR Key should be of string type if conditions are specified");
        }
        ValueCondition condition = ValueCondition.parse(call.args(), 2);
        if (condition == null) {
            throw new CommandError("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
        }
        return deleteIf(call, condition.isMet(value, call.args(), 3));
    }

    static CallOutcome delIfEq(Call call) {
        StringValue value = Call.cast(call.writeEntry(1), StringValue.class);
        return deleteIf(call, ValueCondition.IFEQ.isMet(value, call.args(), 2));
    }

    private static CallOutcome deleteIf(Call call, boolean met) {
        if (!met) {
            return call.reply().integer(0);
        }
        call.propagateAs(Bytes.latin1("DEL"), call.args().copy(1));
        return delete(call);
    }

    private static CallOutcome delete(Call call) {
        call.remove(1);
        call.changed(1, KeyEvent.GENERIC, "del");
        return call.reply().integer(1);
    }

    static CallOutcome digest(Call call) {
        StringValue value = call.read(1, StringValue.class);
        return value == null ? call.reply().nullBulk() : call.reply().bulk(ValueCondition.digest(value));
    }
}
