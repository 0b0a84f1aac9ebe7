package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.store.Listpack;
import io.clusterjar.engine.store.StreamCursor;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;

/** Writes stream IDs and entries to a reply. */
final class StreamReply {
    private StreamReply() {}

    static void id(Reply reply, StreamId id) {
        reply.bulk(id.text());
    }

    /** Writes the cursor's current entry: its ID, then an array of fields and values. */
    static void entry(Reply reply, StreamCursor cursor) {
        reply.array(2);
        idAndFields(reply, cursor);
    }

    /** Writes the cursor's current entry for {@code XREADGROUP CLAIM}, with its idle time and earlier deliveries. */
    static void claimedEntry(Reply reply, StreamCursor cursor, long idleMs, long deliveryCount) {
        reply.array(4);
        idAndFields(reply, cursor);
        reply.integer(idleMs);
        reply.integer(deliveryCount);
    }

    private static void idAndFields(Reply reply, StreamCursor cursor) {
        id(reply, cursor.id());
        reply.array(2L * cursor.fieldCount());
        while (cursor.nextField()) {
            element(reply, cursor.pack(), cursor.field());
            element(reply, cursor.pack(), cursor.value());
        }
    }

    private static void element(Reply reply, Listpack pack, int position) {
        if (pack.isInteger(position)) {
            reply.bulkInteger(pack.integer(position));
        } else {
            reply.bulk(pack.array(), pack.stringOffset(position), pack.stringLength(position));
        }
    }

    /** Writes an array of at most {@code count} entries, or all if it is 0. */
    static void entries(Reply reply, StreamCursor cursor, long count) {
        int start = reply.out().length();
        long found = 0;
        while ((count == 0 || found < count) && cursor.next()) {
            entry(reply, cursor);
            found++;
        }
        reply.out().insertArrayHeader(start, found);
    }

    /** Writes the entry with the given ID. Returns false and writes nothing if it does not exist. */
    static boolean entry(Reply reply, StreamValue stream, StreamId id) {
        StreamCursor cursor = stream.cursor(id, id, false);
        if (!cursor.next()) {
            return false;
        }
        entry(reply, cursor);
        return true;
    }
}
