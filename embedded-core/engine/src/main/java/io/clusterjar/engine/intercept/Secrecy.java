package io.clusterjar.engine.intercept;

/** The parts of a journalled request that reports must hide, in addition to its redacted arguments. */
public enum Secrecy {
    NONE,

    /** The reply contains a secret. */
    REPLY,

    /** Any argument may be a secret, and an error reply may quote it. */
    ARGUMENTS_AND_REPLY
}
