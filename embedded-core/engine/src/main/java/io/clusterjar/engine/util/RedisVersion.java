package io.clusterjar.engine.util;

/** The Redis version that a node reports in {@code INFO} and RDB files. */
public final class RedisVersion {
    /** The release against which replies are compared. */
    public static final String TEXT = "7.2.8";

    private RedisVersion() {}
}
