package io.clusterjar;

/**
 * Common Redis error replies, with their original text, for {@link When#answerError(RedisError)}.
 *
 * @since 0.1.0
 */
public enum RedisError {
    /** The node is loading its dataset. */
    LOADING("LOADING Redis is loading the dataset in memory"),
    /** A write was sent to a replica, such as a demoted master. */
    READONLY("READONLY You can't write against a read only replica."),
    /** The cluster is down. */
    CLUSTERDOWN("CLUSTERDOWN The cluster is down"),
    /** Only some keys of a multi-key command have been migrated. */
    TRYAGAIN("TRYAGAIN Multiple keys request during rehashing of slot"),
    /** A write was rejected because {@code maxmemory} is exceeded. */
    OOM("OOM command not allowed when used memory > 'maxmemory'."),
    /** A write was rejected because the node cannot save snapshots. */
    MISCONF("MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands "
            + "that may modify the data set are disabled, because this instance is configured to report errors during "
            + "writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for "
            + "details about the RDB error."),
    /** The replica has lost its master and does not serve stale data. */
    MASTERDOWN("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'."),
    /** Fewer replicas are available than {@code min-replicas-to-write} requires. */
    NOREPLICAS("NOREPLICAS Not enough good replicas to write."),
    /** A script has exceeded {@code busy-reply-threshold}. */
    BUSY("BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE."),
    /** The client has not authenticated. */
    NOAUTH("NOAUTH Authentication required.");

    private final String text;

    RedisError(String text) {
        this.text = text;
    }

    /** Returns the error text without the leading {@code -}. */
    public String text() {
        return text;
    }
}
