package io.clusterjar.engine.node;

import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.protocol.Args;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A server that executes commands itself: a Redis node or a sentinel, but not a proxy. */
public interface CommandServer extends ServerInstance {
    /**
     * Runs a command with all permissions and without blocking, and returns the RESP2 reply. The write may not be
     * durable yet; see {@link #durabilityCondition}.
     */
    byte[] execute(Args args);

    /** Runs {@code action} when a client would be served: immediately, unless a script is blocking the node. */
    default void whenReady(Runnable action) {
        action.run();
    }

    /**
     * Returns a condition that becomes true when all writes so far satisfy the fsync policy, or null if they already
     * do. It must be evaluated between iterations.
     *
     * @param now true to fsync before returning, which blocks the other nodes on the event loop
     */
    default @Nullable BooleanSupplier durabilityCondition(boolean now) {
        return null;
    }

    /** Returns the node's commands, with subcommands after their containers. */
    List<CommandSpec> commands();
}
