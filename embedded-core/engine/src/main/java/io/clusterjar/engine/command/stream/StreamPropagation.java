package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.store.StreamDelivery;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.util.Bytes;

/** Propagates consumer group changes as idempotent commands. */
final class StreamPropagation {
    private static final byte[] XCLAIM = Bytes.latin1("XCLAIM");
    private static final byte[] XACK = Bytes.latin1("XACK");
    private static final byte[] XGROUP = Bytes.latin1("XGROUP");
    private static final byte[] SETID = Bytes.latin1("SETID");
    private static final byte[] CREATECONSUMER = Bytes.latin1("CREATECONSUMER");
    private static final byte[] ENTRIESREAD = Bytes.latin1("ENTRIESREAD");
    private static final byte[] ZERO = {'0'};
    private static final byte[] TIME = Bytes.latin1("TIME");
    private static final byte[] RETRYCOUNT = Bytes.latin1("RETRYCOUNT");
    private static final byte[] FORCE = Bytes.latin1("FORCE");
    private static final byte[] JUSTID = Bytes.latin1("JUSTID");
    private static final byte[] LASTID = Bytes.latin1("LASTID");

    private StreamPropagation() {}

    /** Propagates a pending entry's owner, delivery time and delivery count. */
    static void propagateClaim(
            Call call, byte[] key, byte[] name, StreamId lastId, byte[] id, StreamDelivery delivery) {
        call.propagateAlso(
                XCLAIM,
                key,
                name,
                delivery.consumerName(),
                ZERO,
                id,
                TIME,
                Bytes.decimal(delivery.deliveredAtMs()),
                RETRYCOUNT,
                Bytes.decimal(delivery.count()),
                FORCE,
                JUSTID,
                LASTID,
                lastId.text());
    }

    /** Propagates the group's last delivered ID and read counter. */
    static void propagateGroupId(Call call, byte[] key, byte[] name, StreamGroup group) {
        call.propagateAlso(
                XGROUP, SETID, key, name, group.lastId().text(), ENTRIESREAD, Bytes.decimal(group.entriesRead()));
    }

    static void propagateAck(Call call, byte[] key, byte[] name, byte[] id) {
        call.propagateAlso(XACK, key, name, id);
    }

    static void propagateConsumer(Call call, byte[] key, byte[] name, byte[] consumer) {
        call.propagateAlso(XGROUP, CREATECONSUMER, key, name, consumer);
    }
}
