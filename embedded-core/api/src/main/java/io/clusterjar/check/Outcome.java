package io.clusterjar.check;

/**
 * The outcome of an operation, as known to the client.
 *
 * @since 0.1.0
 */
public enum Outcome {
    /** The operation succeeded. */
    OK,
    /** The operation was rejected and definitely had no effect. */
    FAIL,
    /** No reply arrived. The operation may have taken effect, may do so later, or may never do so. */
    UNKNOWN
}
