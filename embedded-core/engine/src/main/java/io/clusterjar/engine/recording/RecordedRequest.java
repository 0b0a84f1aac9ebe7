package io.clusterjar.engine.recording;

import io.clusterjar.engine.intercept.JournalRecord.Source;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request read from the recording. A write inside a transaction or script has the time, position and outcome of the
 * enclosing request.
 *
 * @param atNs the time of the reply, in the deployment's base time
 * @param inputDelayNs how long before that the client had sent a write, or 0 if it ran at once
 * @param unansweredNs for how long the client had been missing the reply to the same command, or 0
 * @param closedNs when the connection closed without delivering the reply, or {@link #OPEN}
 * @param connection unique within the node
 * @param client the view, or else the client name, or else the network endpoint
 * @param command the lower-case name, such as {@code config|set}, or empty if the command is unknown
 * @param args the first arguments, including the command name
 * @param argCount the number of all arguments
 * @param key the first key, or null
 * @param database the database of a write
 * @param keys all keys of a write
 * @param position the node's data after a write, or null for other requests
 * @param error the start of the error reply, or an empty array
 */
public record RecordedRequest(
        long atNs,
        long inputDelayNs,
        long unansweredNs,
        long closedNs,
        String node,
        int connection,
        String client,
        Source source,
        String command,
        List<Arg> args,
        int argCount,
        @Nullable Key key,
        int database,
        List<KeyChange> keys,
        @Nullable Position position,
        Delivery delivery,
        byte[] error) {
    /** The closing time of a connection that is open, or that has delivered the reply. */
    public static final long OPEN = Long.MAX_VALUE;

    /** The fate of a reply. */
    public enum Delivery {
        DELIVERED,
        /** The reply is on its way, or was lost with the connection. */
        UNDELIVERED,
        /** The connection had closed before the request ran. */
        ABANDONED,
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
    public record Key(int index, int slot, long hash) {}

    /** Returns the 62-bit hash that identifies a key, because a recorded key may be truncated or omitted. */
    public static long hashOf(byte[] key) {
        return RecordLog.hash(key, 0, key.length);
    }

    /** Returns true if the request changed data and its client received a reply other than an error. */
    public boolean isAcknowledgedWrite() {
        return position != null && delivery == Delivery.DELIVERED && error.length == 0;
    }

    RecordedRequest completedBy(RecordedRequest unit, Position after) {
        return new RecordedRequest(
                unit.atNs,
                unit.inputDelayNs,
                unansweredNs,
                unit.closedNs,
                node,
                connection,
                client,
                source,
                command,
                args,
                argCount,
                key,
                database,
                keys,
                after,
                unit.delivery,
                unit.error);
    }
}
