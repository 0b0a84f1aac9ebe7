package io.clusterjar;

/**
 * The origin of a command in a {@link Journal}.
 *
 * @since 0.1.0
 */
public enum RequestSource {
    /** A client sent the command. */
    CLIENT,
    /** {@code EXEC} ran the queued command. */
    TRANSACTION,
    /** A script or function ran the command with {@code redis.call} or {@code redis.pcall}. */
    SCRIPT
}
