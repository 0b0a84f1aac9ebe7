package io.clusterjar;

/**
 * The point in the processing of a request at which a request fault is injected.
 *
 * @see When
 * @since 0.1.0
 */
public enum Moment {
    /** The node has read the request but has not executed it. */
    BEFORE_COMMAND,
    /** The command has been executed. Nothing has been sent to the replicas or the client. */
    BEFORE_REPLICATION,
    /** The write has been sent to the replicas. The reply has not been sent. */
    BEFORE_REPLY,
    /** Half of the reply has been sent. The rest is never sent. */
    WITHIN_REPLY,
    /** The whole reply has been sent. */
    AFTER_REPLY
}
