package io.clusterjar.node;

import io.clusterjar.client.LocalStream;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;

/**
 * Who lives at a place of a deployment: one server, put together. A state machine without threads, made listening;
 * whoever hosts it calls {@link #endTurn} after each batch of callbacks. Used on its own thread, or while it stands
 * still.
 */
public interface Resident {
    /** Where its clients connect. */
    Address address();

    /**
     * Loads some of what was saved, for a few milliseconds. Between two calls it hears its clients, and tells them that it
     * is loading.
     *
     * @return whether all is there
     * @throws RuntimeException when something is damaged: it must not start then
     */
    default boolean load() {
        return true;
    }

    /** Returns how long to wait before calling {@link #load} again. It is 0 unless {@code key-load-delay} applies. */
    default long loadDelayMs() {
        return 0;
    }

    /** Loads what {@link #load} has left, and takes part. */
    void start();

    /** The end of a batch of callbacks: what was written leaves. */
    void endTurn();

    /** Its process will end in order, as by SIGTERM: saves what is to be saved then. Its disk still works. */
    void prepareToEnd();

    /**
     * Its process ends in order and has done all else: leaves what is to last so that it is found at once. Nothing is asked of
     * its data after that.
     */
    default void leaveInOrder() {}

    /** Ends it in order: clients are told what they are owed, links are closed. */
    void close();

    /**
     * Stops listening on ports that {@code CONFIG SET} has assigned, because another server may need one of them back.
     * {@link #beginAnew} must follow.
     */
    default void releaseMovedPorts() {}

    /**
     * Forgets everything but who it is and who is connected, and what was changed of {@code first}, the parameters that
     * it began with. {@link #start} may follow.
     */
    void beginAnew(ServerConfig first);

    /**
     * Memory ran out while it did something for somebody who came without a connection. Whether it goes on: not where
     * that may have left a value half changed.
     */
    default boolean survives(OutOfMemoryError error) {
        return true;
    }

    /** It stands still from now on, as its process does that is stopped, or goes on. */
    default void standsStill(boolean still) {}

    /** It is dead, however it died: what it has outside of this world must end with it. Nothing is asked of it after that. */
    default void died() {}

    /** A client's connection without a socket. */
    LocalStream connectLocally();
}
