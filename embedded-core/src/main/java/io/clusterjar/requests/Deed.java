package io.clusterjar.requests;

import io.clusterjar.net.Address;
import io.clusterjar.protocol.RespWriter;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The action that a {@link Trap} applies to a matching request. */
public sealed interface Deed {
    /** Returns the phase in which the action runs. */
    default Moment at() {
        return Moment.BEFORE_COMMAND;
    }

    /**
     * Rejects the request without running it.
     *
     * @param error the error text, starting with its code
     */
    record Refuse(String error) implements Deed {}

    /**
     * Redirects the client.
     *
     * @param code {@code MOVED} or {@code ASK}
     * @param to the client address of the target node
     */
    record Redirect(String code, Supplier<Address> to) implements Deed {}

    /** Writes a stubbed reply instead of running the command. */
    record Answer(Consumer<RespWriter> reply) implements Deed {}

    /** Delays the request before any check. Other clients are served meanwhile. */
    record Delay(long durationMs) implements Deed {}

    /** Closes the client's connection. */
    record Drop(Moment at) implements Deed {}

    /** Kills the node. */
    record Crash(Moment at) implements Deed {}

    /** Runs test code. */
    record Act(Moment at, Runnable action) implements Deed {}
}
