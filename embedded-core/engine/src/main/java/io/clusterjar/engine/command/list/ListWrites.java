package io.clusterjar.engine.command.list;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ListValue;

/** Commands that add, replace and remove list elements. */
final class ListWrites {
    private ListWrites() {}

    static CallOutcome push(Call call, boolean atHead, boolean onlyIfExists) {
        Args args = call.args();
        ListValue list = call.write(1, ListValue.class);
        if (list == null) {
            if (onlyIfExists) {
                return call.reply().integer(0);
            }
            list = ListSupport.create(call);
            call.put(1, list, false);
        }
        int count = args.count() - 2;
        long bytes = 0;
        for (int argIndex = 2; argIndex < args.count(); argIndex++) {
            bytes += args.length(argIndex);
        }
        list.beforeGrow(bytes, count, ListSupport.nodeLimit(call));
        for (int argIndex = 2; argIndex < args.count(); argIndex++) {
            list.push(atHead, args.buffer(), args.offset(argIndex), args.length(argIndex));
        }
        call.changed(1, KeyEvent.LIST, atHead ? "lpush" : "rpush");
        call.dirty(count - 1);
        return call.reply().integer(list.size());
    }

    static CallOutcome linsert(Call call) {
        Args args = call.args();
        boolean after = args.is(2, "after");
        if (!after && !args.is(2, "before")) {
            throw CommandError.syntax();
        }
        ListValue list = call.write(1, ListValue.class);
        if (list == null) {
            return call.reply().integer(0);
        }
        list.beforeGrow(args.length(4), 1, ListSupport.nodeLimit(call));
        ListValue.Cursor cursor = list.cursor(0, false);
        while (cursor.hasElement() && !cursor.matches(args.buffer(), args.offset(3), args.length(3))) {
            cursor.advance();
        }
        if (!cursor.hasElement()) {
            return call.reply().integer(-1);
        }
        cursor.insert(after, args.buffer(), args.offset(4), args.length(4));
        call.changed(1, KeyEvent.LIST, "linsert");
        return call.reply().integer(list.size());
    }

    static CallOutcome lset(Call call) {
        Args args = call.args();
        ListValue list = call.write(1, ListValue.class);
        if (list == null) {
            throw new CommandError("ERR no such key");
        }
        int index = (int) NumericArgs.parseLong(args, 2); // Redis 7.2 also parses a long and truncates it to an int.
        int nodeLimit = ListSupport.nodeLimit(call);
        list.beforeGrow(args.length(3), 1, nodeLimit);
        if (!list.set(index, args.buffer(), args.offset(3), args.length(3))) {
            throw new CommandError("ERR index out of range");
        }
        list.afterShrink(nodeLimit);
        call.changed(1, KeyEvent.LIST, "lset");
        return call.reply().ok();
    }

    static CallOutcome ltrim(Call call) {
        long start = NumericArgs.parseLong(call.args(), 2);
        long stop = NumericArgs.parseLong(call.args(), 3);
        ListValue list = call.write(1, ListValue.class);
        if (list == null) {
            return call.reply().ok();
        }
        long size = list.size();
        long from = start < 0 ? Math.max(0, start + size) : start;
        long to = Math.min(size - 1, stop < 0 ? stop + size : stop);
        if (from > to || from >= size) {
            list.removeRange(0, size);
        } else {
            list.removeRange(to + 1, size - to - 1);
            list.removeRange(0, from);
        }
        byte[] key = call.args().copy(1);
        call.signalModified(call.db(), key);
        call.notify(call.db(), key, KeyEvent.LIST, "ltrim");
        call.dirty(size - list.size());
        ListSupport.afterShrink(call, 1, list);
        return call.reply().ok();
    }

    static CallOutcome lrem(Call call) {
        Args args = call.args();
        long count = NumericArgs.parseLong(args, 2);
        if (count == Long.MIN_VALUE && call.has(KeyFeature.LREM_SYMMETRIC_RANGE)) {
            throw new CommandError(
                    "ERR value is out of range, value must between " + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        ListValue list = call.write(1, ListValue.class);
        if (list == null) {
            return call.reply().integer(0);
        }
        boolean reverse = count < 0;
        long limit = count == 0 || count == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(count);
        long removed = 0;
        ListValue.Cursor cursor = list.cursor(reverse ? -1 : 0, reverse);
        while (cursor.hasElement() && removed < limit) {
            if (cursor.matches(args.buffer(), args.offset(3), args.length(3))) {
                cursor.remove();
                removed++;
            } else {
                cursor.advance();
            }
        }
        if (removed > 0) {
            call.changed(1, KeyEvent.LIST, "lrem");
            call.dirty(removed - 1);
            ListSupport.afterShrink(call, 1, list);
        }
        return call.reply().integer(removed);
    }
}
