package io.clusterjar.engine.intercept;

/** A phase in the processing of a request. */
public enum RequestPhase {
    /** The request has arrived and has not been checked or run. */
    BEFORE_COMMAND,
    /** The command has run but has not been replicated. */
    BEFORE_REPLICATION,
    /** The command has been replicated, and no reply has been sent. */
    BEFORE_REPLY,
    /** Half of the reply has been sent. */
    WITHIN_REPLY,
    /** The complete reply has been sent. */
    AFTER_REPLY
}
