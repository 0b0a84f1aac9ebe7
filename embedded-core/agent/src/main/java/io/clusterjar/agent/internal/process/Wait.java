package io.clusterjar.agent.internal.process;

/** The kind of a task's wait, which determines what ends it. */
enum Wait {
    SIGNAL,
    UNINTERRUPTIBLE_SIGNAL,
    SLEEP,
    YIELD,
    PARK,
    JOIN,
    NOTIFICATION,
    MONITOR;

    boolean isInterruptible() {
        return this != UNINTERRUPTIBLE_SIGNAL && this != YIELD && this != MONITOR;
    }
}
