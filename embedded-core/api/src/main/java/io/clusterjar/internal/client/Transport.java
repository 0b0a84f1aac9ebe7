package io.clusterjar.internal.client;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The blocking connections of a {@link RoutingClient}. */
public interface Transport<N> extends NodeDirectory<N> {
    /** Thrown if no node can have executed the command, so that a retry is safe. */
    final class NotSentException extends IOException {
        private static final long serialVersionUID = 1;

        public NotSentException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * Sends a command and returns its reply, which can be an error.
     *
     * @param asking true to send {@code ASKING} first, on the same connection
     * @throws NotSentException if the command was certainly not executed
     * @throws IOException if the command may have been executed
     */
    Reply call(N node, boolean asking, byte[]... command) throws IOException;

    /** Returns false if the node is known to be unreachable. */
    default boolean canReach(N node) {
        return true;
    }

    /** Returns the name of a node in error messages. */
    default String nameOf(N node) {
        return String.valueOf(node);
    }
}
