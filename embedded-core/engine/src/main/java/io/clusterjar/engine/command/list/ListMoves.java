package io.clusterjar.engine.command.list;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.Timeouts;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.store.ValueType;
import io.clusterjar.engine.util.Bytes;

/** {@code LMOVE}, {@code RPOPLPUSH} and their blocking variants. */
final class ListMoves {
    private static final byte[] LMOVE = Bytes.latin1("LMOVE");
    private static final byte[] RPOPLPUSH = Bytes.latin1("RPOPLPUSH");

    private ListMoves() {}

    static CallOutcome lmove(Call call) {
        boolean fromHead = ListSupport.isLeft(call.args(), 3);
        boolean toHead = ListSupport.isLeft(call.args(), 4);
        return move(call, fromHead, toHead);
    }

    static CallOutcome rpoplpush(Call call) {
        return move(call, false, true);
    }

    static CallOutcome blmove(Call call) {
        Args args = call.args();
        boolean fromHead = ListSupport.isLeft(args, 3);
        boolean toHead = ListSupport.isLeft(args, 4);
        long timeoutMs = Timeouts.secondsAsMs(call, 5);
        if (call.write(1, ListValue.class) == null) {
            return call.blockForKeys(1, 1, ValueType.LIST, timeoutMs);
        }
        CallOutcome outcome = move(call, fromHead, toHead);
        call.propagateAs(LMOVE, args.copy(1), args.copy(2), args.copy(3), args.copy(4));
        return outcome;
    }

    static CallOutcome brpoplpush(Call call) {
        Args args = call.args();
        long timeoutMs = Timeouts.secondsAsMs(call, 3);
        if (call.write(1, ListValue.class) == null) {
            return call.blockForKeys(1, 1, ValueType.LIST, timeoutMs);
        }
        CallOutcome outcome = move(call, false, true);
        call.propagateAs(RPOPLPUSH, args.copy(1), args.copy(2));
        return outcome;
    }

    private static CallOutcome move(Call call, boolean fromHead, boolean toHead) {
        ListValue source = call.write(1, ListValue.class);
        if (source == null) {
            return call.reply().nullBulk();
        }
        ListValue target = call.write(2, ListValue.class);
        byte[] element = source.pop(fromHead);
        if (element == null) {
            return call.reply().nullBulk();
        }
        if (target == null) {
            target = ListSupport.create(call);
            call.put(2, target, false);
        }
        target.beforeGrow(element.length, 1, ListSupport.nodeLimit(call));
        target.push(toHead, element, 0, element.length);
        byte[] targetKey = call.args().copy(2);
        call.signalModified(call.db(), targetKey);
        call.notify(call.db(), targetKey, KeyEvent.LIST, toHead ? "lpush" : "rpush");
        ListSupport.afterPop(call, 1, source, fromHead, 1);
        return call.reply().bulk(element);
    }
}
