package io.clusterjar.engine.recording;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request read from the recording. A write inside a transaction or script has the time, position and outcome of the
 * enclosing request.
 *
 * @param atNs the time of the reply, in the deployment's base time
 * @param connection unique within the node
 * @param client the view, or else the client name, or else the network endpoint
 * @param command the lower-case name, such as {@code config|set}, or empty if the command is unknown
 * @param args the first arguments, including the command name
 * @param argCount the number of all arguments
 * @param key the first key, or null
 * @param position the node's data after a write, or null for other requests
 * @param error the start of the error reply, or an empty array
 */
public record RecordedRequest(
        long atNs,
        String node,
        int connection,
        String client,
        Nesting nesting,
        String command,
        List<Arg> args,
        int argCount,
        @Nullable Key key,
        @Nullable Position position,
        Delivery delivery,
        byte[] error) {
    /** The place of a command within its request. */
    public enum Nesting {
        NONE,
        TRANSACTION,
        SCRIPT
    }

    /** The fate of a reply. */
    public enum Delivery {
        DELIVERED,
        /** The reply is on its way, or was lost with the connection. */
        UNDELIVERED,
        /** The client had turned replies off. */
        MUTED
    }

    /**
     * An argument.
     *
     * @param start its first bytes
     * @param length its full length, or -1 if it is redacted
     */
    public record Arg(byte[] start, int length) {}

    /**
     * The first key of a request.
     *
     * @param index its index among the stored arguments, or 0 if it is not among them
     */
    public record Key(int index, int slot, long hash) {
        /** Returns true if this is the given key. A recorded key may be truncated, so its 64-bit hash is compared. */
        public boolean matches(byte[] key) {
            return hash == RecordLog.hash(key, 0, key.length);
        }
    }

    /** Returns true if the request changed data and its client received a reply other than an error. */
    public boolean isAcknowledgedWrite() {
        return position != null && delivery == Delivery.DELIVERED && error.length == 0;
    }

    RecordedRequest completedBy(RecordedRequest unit, Position after) {
        return new RecordedRequest(
                unit.atNs,
                node,
                connection,
                client,
                nesting,
                command,
                args,
                argCount,
                key,
                after,
                unit.delivery,
                unit.error);
    }
}
