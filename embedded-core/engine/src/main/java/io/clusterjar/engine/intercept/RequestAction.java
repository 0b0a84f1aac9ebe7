package io.clusterjar.engine.intercept;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespWriter;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The action that a {@link RequestRule} applies to a matching request. */
public sealed interface RequestAction {
    /** Returns the phase in which the action runs. */
    default RequestPhase phase() {
        return RequestPhase.BEFORE_COMMAND;
    }

    /**
     * Rejects the request without running it.
     *
     * @param error the error text, starting with its code
     */
    record Reject(String error) implements RequestAction {}

    /**
     * Redirects the client.
     *
     * @param code {@code MOVED} or {@code ASK}
     * @param target the client address of the target node
     */
    record Redirect(String code, Supplier<Address> target) implements RequestAction {}

    /** Writes a stubbed reply instead of running the command. */
    record StubReply(Consumer<RespWriter> reply) implements RequestAction {}

    /** Delays the request before any check. Other clients are served meanwhile. */
    record Delay(long durationMs) implements RequestAction {}

    /** Closes the client's connection. */
    record Drop(RequestPhase phase) implements RequestAction {}

    /** Kills the node. */
    record Crash(RequestPhase phase) implements RequestAction {}

    /** Runs test code. */
    record Callback(RequestPhase phase, Runnable action) implements RequestAction {}
}
