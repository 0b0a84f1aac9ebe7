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

    /** Returns true for the waits that timers and periodic loops use. Sockets and event loops use others. */
    boolean isPause() {
        return this == SLEEP || this == PARK || this == NOTIFICATION || this == UNINTERRUPTIBLE_SIGNAL;
    }

    boolean canAwaitReply() {
        return this == SIGNAL || this == UNINTERRUPTIBLE_SIGNAL || this == PARK;
    }

    boolean isInterruptible() {
        return this != UNINTERRUPTIBLE_SIGNAL && this != YIELD && this != MONITOR;
    }
}
