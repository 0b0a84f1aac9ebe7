package io.clusterjar.engine.replication;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.FailedCommand;
import io.clusterjar.engine.port.disk.TemporarySpace;
import io.clusterjar.engine.protocol.RespValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The replication's side of the rules of an edge machine. Other nodes have no guard. */
public interface ReplicationGuard {
    /** Runs a {@code REPLCONF} that is meant for the guard, or returns null. */
    @Nullable
    CallOutcome run(EngineCall call);

    /** Called after this node has become a master, or the replica of another master. */
    void onRoleChanged();

    /** Called when the offset that the local AOF has fsynced changes. */
    void onFsynced();

    /** Returns the queued events that this node cannot deliver, because its machine has no outbox. */
    long countStrandedEvents();

    Handshake newHandshake();

    Space space();

    /** Returns false if neither a sentinel nor {@code FAILOVER} may promote this node. */
    default boolean mayBePromoted() {
        return true;
    }

    /** Returns true if a replica may attach to a snapshot that another one has started. */
    default boolean sharesSnapshots() {
        return true;
    }

    /** Returns null in a site, where a full resync replaces only a copy. */
    default @Nullable ResyncGuard resync() {
        return null;
    }

    /** Called when a full or partial resync has succeeded. */
    default void onSynchronised() {}

    /** Loads the AOF again after a failed full resync has emptied the memory. Returns false if the node stays empty. */
    default boolean reloadData() {
        return false;
    }

    /** Called after a resync, before the first command of the master runs. */
    default void beforeStream() {}

    /** Returns the remedy for a command of the master before which the replica has stopped. */
    default String adviceFor(FailedCommand failed) {
        return "";
    }

    /** Called when a replica has stopped before a command of its master, and has closed the link. */
    default void onStopped(FailedCommand failed) {}

    default boolean mayFeed(Connection replica) {
        return true;
    }

    /** Called for {@code REPLCONF ACK}. {@code term} is what {@link Replica#ackedTerm} returned, or empty. */
    default void onAck(Connection replica, String term, long offset, long fsyncedOffset) {}

    /** Receives the {@link Space#isNearlyFull} of a replica with each acknowledgement that has a term. */
    default void onReplicaSpace(Connection replica, boolean isNearlyFull) {}

    /** Returns null if this node follows any master, as Redis does. */
    default @Nullable Replica replica() {
        return null;
    }

    /** The disk space for snapshots, and for the writes of a master. */
    interface Space {
        Space UNLIMITED = new Space() {};

        /** Called once a second on a replica. */
        default void onCron() {}

        /** Returns true if the disk has no room for the master's writes, or has had none for its last snapshot. */
        default boolean isLacking() {
            return false;
        }

        /** Returns false if the disk has no room for this much of the stream, which makes it {@linkplain #isLacking lacking}. */
        default boolean tryAdd(long bytes) {
            return true;
        }

        /** Returns true if the master should add no more data. */
        default boolean isNearlyFull() {
            return false;
        }

        default TemporarySpace forSentSnapshot() {
            return TemporarySpace.UNLIMITED;
        }

        default TemporarySpace forReceivedSnapshot() {
            return TemporarySpace.UNLIMITED;
        }

        default void onSnapshotLoaded() {}

        default void onSynchronised() {}
    }

    /** The requests that precede {@code PSYNC} on one connection. */
    interface Handshake {
        /** The prefix of the refusal of a master that is a cluster node. */
        String CLUSTER_REFUSED = "The upstream server is a cluster node";

        /**
         * What follows a reply: another request, the end of the attempt, or else {@code PSYNC}.
         *
         * @param request the next request, or empty
         * @param refusal the reason to close the link, or empty
         */
        record Step(List<String> request, String refusal) {
            public static final Step SYNCHRONISE = new Step(List.of(), "");

            public static Step ask(List<String> request) {
                return new Step(request, "");
            }

            public static Step refuse(String reason) {
                return new Step(List.of(), reason);
            }
        }

        /** Returns the text of a status, or of an error with its leading {@code -}. Empty for any other reply. */
        static String text(RespValue reply) {
            return reply instanceof RespValue.Status status
                    ? status.text()
                    : reply instanceof RespValue.ErrorReply error ? "-" + error.text() : "";
        }

        int maxReplyBytes();

        List<String> firstRequest();

        Step onReply(RespValue reply);
    }

    /** Follows the state of the data. */
    interface Replica {

        boolean mayConnect();

        /** Returns false if a snapshot as of this offset, which is -1 if unknown, must not replace the data. */
        boolean acceptsSnapshot(long offset);

        /** Called when a full resync removes the data from memory. */
        void onDataDiscarded();

        /** Called when a full resync has replaced the data, before the AOF is rewritten. */
        void onSnapshotLoaded();

        /** Called when the command stream begins. */
        void onConnected();

        /** Receives the argument of the master's {@code REPLCONF GETACK}. Returns true to acknowledge at once. */
        boolean onGetAck(String argument);

        /** Returns the term to add to {@code REPLCONF ACK}, or null. */
        @Nullable
        String ackedTerm();
    }
}
