package io.clusterjar.frameworks.recovery;

/** A client that outlives a test. {@link ClientRecovery} calls one method at a time, on varying threads. */
public interface RecoverableClient {
    /**
     * Returns when the next command will succeed and the subscriptions are active. The deployment is healthy. The
     * thread is interrupted if this takes too long.
     *
     * @throws RuntimeException if the client is not usable; the message becomes part of a warning
     */
    void recover();

    /** Called before the cleanup changes the nodes, with whether a fault has preceded it. Waits need a limit. */
    default void beforeCleanup(boolean afterFault) {}

    /** Returns true if the client needs to recover although the deployment had no fault. Must not block. */
    default boolean needsRecovery() {
        return false;
    }

    /** Returns true if the client has given up a pop or group read that is still blocked. That counts as a fault. */
    default boolean hasAbandonedPop() {
        return false;
    }

    /** Records the subscriptions with which a test begins. Must not block. */
    default void recordSubscriptions() {}
}
