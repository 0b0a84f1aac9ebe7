package io.clusterjar.command.stream;

import io.clusterjar.command.Call;
import io.clusterjar.command.KeyEvent;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.store.StreamConsumer;
import io.clusterjar.store.StreamGroup;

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
    static StreamConsumer seen(Call call, int word, StreamGroup group, byte[] name) {
        KeyEntry entry = call.peekEntry(word);
        if (entry != null) {
            entry.willChange(); // The key was looked up for reading, and a new seen time is not signalled as a change.
        }
        StreamConsumer known = group.consumer(name);
        StreamConsumer consumer = known == null ? create(call, call.args().copy(word), group, name) : known;
        consumer.seen(call.nowMs());
        return consumer;
    }
}
