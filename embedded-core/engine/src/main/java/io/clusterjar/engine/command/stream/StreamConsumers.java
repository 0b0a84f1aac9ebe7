package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StreamConsumer;
import io.clusterjar.engine.store.StreamGroup;

/** Creates consumers on first use. */
final class StreamConsumers {
    private StreamConsumers() {}

    /** Adds a consumer and publishes the keyspace notification. */
    static StreamConsumer create(Call call, byte[] key, StreamGroup group, byte[] name) {
        StreamConsumer consumer = group.addConsumer(name, call.nowMs(), StreamConsumer.NEVER);
        call.dirty(1);
        call.notify(call.db(), key, KeyEvent.STREAM, "xgroup-createconsumer");
        return consumer;
    }

    /** Returns the named consumer, creating it if necessary, and updates its seen time. */
    static StreamConsumer touch(Call call, int argIndex, StreamGroup group, byte[] name) {
        KeyEntry entry = call.peekEntry(argIndex);
        if (entry != null) {
            entry.beforeModify(); // The key was looked up for reading, and a new seen time is not signalled as a
            // change.
        }
        StreamConsumer existing = group.consumer(name);
        StreamConsumer consumer = existing == null ? create(call, call.args().copy(argIndex), group, name) : existing;
        consumer.setSeenAt(call.nowMs());
        return consumer;
    }
}
