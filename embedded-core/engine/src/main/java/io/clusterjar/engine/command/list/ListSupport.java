package io.clusterjar.engine.command.list;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.Encodings;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.Keywords;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.util.Bytes;

/** Helpers shared by the commands that modify lists. */
final class ListSupport {
    static final byte[] LPOP = Bytes.latin1("LPOP");
    static final byte[] RPOP = Bytes.latin1("RPOP");

    private ListSupport() {}

    static ListValue create(Call call) {
        return new ListValue(nodeLimit(call));
    }

    static int nodeLimit(Call call) {
        return Encodings.listNodeLimit(call.config());
    }

    /** Signals that elements were popped, and deletes the key if the list is empty. */
    static void afterPop(Call call, int key, ListValue list, boolean atHead, long count) {
        call.changed(key, KeyEvent.LIST, atHead ? "lpop" : "rpop");
        call.dirty(count - 1);
        afterShrink(call, key, list);
    }

    /** Deletes the key if the list is empty. Otherwise lets the list convert to a smaller encoding. */
    static void afterShrink(Call call, int key, ListValue list) {
        if (list.size() == 0) {
            call.removeEmptied(key);
        } else {
            list.afterShrink(nodeLimit(call));
        }
    }

    /** Parses {@code LEFT} (true) or {@code RIGHT} (false). */
    static boolean isLeft(Args args, int argIndex) {
        return Keywords.isFirst(args, argIndex, "left", "right");
    }
}
