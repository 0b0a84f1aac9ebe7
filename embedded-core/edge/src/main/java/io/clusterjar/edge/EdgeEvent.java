package io.clusterjar.edge;

import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.Optional;

/**
 * A change in the operational state of a machine. Each event is logged to {@code io.clusterjar.edge} and passed to the
 * listeners.
 *
 * <p>Events are rate-limited per node and subject, such as the replication link. After 10 events in quick succession,
 * only the latest is delivered every 30 seconds, and its message counts the suppressed ones. The last event of a subject
 * therefore always describes its current state.
 *
 * <p>A link or role that changes and changes back between two samples of the health causes no event.
 *
 * <p>Events, reasons and the engine's warnings can quote another server. Their control characters are escaped, and a
 * text of more than 1,000 characters loses its middle.
 *
 * @param time the system time of the change
 * @param machine the name of the machine
 * @param node the name of the node, or empty if the event concerns the whole machine
 * @param type the kind of change
 * @param level {@code INFO} or {@code WARNING}
 * @param message a description for operators; its wording can change between versions
 * @since 0.1.0
 */
public record EdgeEvent(Instant time, String machine, Optional<String> node, Type type, Level level, String message) {
    /** The kinds of event. Later versions may add constants. */
    public enum Type {
        /** A node has loaded its data, at the first start or after a restart. */
        NODE_STARTED,
        /** A node has stopped. The message names the failure, if there was one. */
        NODE_STOPPED,
        /** An attempt to restart a stopped node has failed. */
        RESTART_FAILED,
        /** A node has become a replica, has changed its master, or has become a master outside a cluster. */
        ROLE_CHANGED,
        /** A replica in a cluster has become a master. */
        FAILOVER,
        /** A replica is in sync with its master. */
        LINK_UP,
        /** A replica has lost its master, or cannot connect to it. */
        LINK_DOWN,
        /** A node cannot write its AOF or an RDB file. */
        DISK_FAILED,
        /** Little disk space is left. */
        DISK_LOW,
        /** The problem of the preceding {@link #DISK_FAILED} or {@link #DISK_LOW} has ended. */
        DISK_OK,
        /** A node reports {@code cluster_state:ok}. */
        CLUSTER_UP,
        /** A node reports {@code cluster_state:fail}. */
        CLUSTER_DOWN,
        /** The members of the cluster or the placement of its nodes have changed. */
        CLUSTER_CHANGED,
        /** The state of the outbox has changed. */
        OUTBOX,
        /** A backup has finished or failed. */
        BACKUP,
        /**
         * The wall clock has been set forward or back by more than a second. That moves the expiry of keys, but no
         * timeout.
         *
         * @since 0.1.0
         */
        CLOCK_STEPPED,
        /** A node has found a damaged or missing file, has set all its files aside, and has started empty. */
        FILES_DAMAGED,
        /**
         * A reason in {@link EdgeHealth} that has no other type has begun or ended: a full heap, a limit, a long pause
         * or fsync, an invalid certificate, or a failure that makes the machine not live.
         */
        HEALTH_CHANGED
    }

    /** Returns the log line: the machine, the node and the message. */
    @Override
    public String toString() {
        return machine + node.map(name -> " " + name).orElse("") + ": " + message;
    }
}
