package io.clusterjar.durability;

import java.util.Collection;

/** What an application does with its machine through one interface. A call that returns is acknowledged. Thread-safe. */
interface Example {
    /** Adds a member to a set. */
    void write(String key, String member);

    /** Adds a member to a set, and queues an event with the member as its field {@code id}. */
    void writeWithEvent(String key, String member);

    /** Queues an event with the field {@code id}. */
    void addEvent(String id);

    Collection<String> members(String key);

    /** Returns the field {@code id} of each entry. Only the central server's example has streams. */
    default Collection<String> events(String stream) {
        throw new UnsupportedOperationException(getClass().getSimpleName() + " reads no stream");
    }
}
