package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.port.disk.TemporarySpace;

/** When and how the AOF is rewritten, beyond the parameters. The defaults are those of Redis. */
public interface RewritePolicy {
    RewritePolicy REDIS = new RewritePolicy() {};

    /** Returns true if the AOF should be rewritten, although it has not grown by the configured amount. */
    default boolean isDue() {
        return false;
    }

    /** Called at the end of each iteration. Returns true if {@link #isDue} should be asked now. */
    default boolean onFlushed() {
        return false;
    }

    /** Returns false to postpone an automatic or scheduled rewrite. */
    default boolean permitsAttempt() {
        return true;
    }

    /** Returns true if the node's thread must not wait for the fsyncs of a rewrite. */
    default boolean avoidsBlocking() {
        return false;
    }

    default long maxBackoffMs() {
        return 3_600_000;
    }

    /** Called when a rewrite starts. Returns the space for its base. */
    default TemporarySpace onStarted() {
        return TemporarySpace.UNLIMITED;
    }

    default void onSucceeded() {}

    default void onFailed(Throwable failure) {}
}
